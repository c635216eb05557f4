<!-- @component The company's logo, or else Otento's sun in the accent color. -->
<script lang="ts">
    import { wallet } from '../lib/state.svelte';

    let { size = 32 }: { size?: number } = $props();
</script>

{#if wallet.company?.logo}
    <img src={wallet.company.logo} alt="" width={size} height={size} />
{:else}
    <svg viewBox="0 0 32 32" width={size} height={size} aria-hidden="true">
        <rect width="32" height="32" rx="9" />
        <path d="M8.5 18.5a7.5 7.5 0 0 1 15 0zM8 21h16a1 1 0 0 1 0 2H8a1 1 0 0 1 0-2z" />
    </svg>
{/if}

<style>
    img {
        flex: none;
        border-radius: var(--radius-sm);
        object-fit: contain;
    }
    rect {
        fill: var(--accent);
    }
    path {
        fill: var(--on-accent);
    }
</style>
