<!-- @component A search field. It changes `value` once the user pauses. -->
<script lang="ts">
    import Search from '@lucide/svelte/icons/search';

    let { label, placeholder, value = $bindable() }: { label: string; placeholder: string; value: string } = $props();

    const TYPING_PAUSE_MS = 200;
    let typed = $state(value);

    $effect(() => {
        const text = typed.trim();
        const timer = setTimeout(() => (value = text), TYPING_PAUSE_MS);
        return () => clearTimeout(timer);
    });
</script>

<div class="muted">
    <Search size={16} />
    <input type="search" autocomplete="off" maxlength="100" aria-label={label} {placeholder} bind:value={typed} />
</div>

<style>
    div {
        position: relative;
        display: flex;
        flex: 1 1 14rem;
        align-items: center;
        max-width: 28rem;
    }
    div > :global(svg) {
        position: absolute;
        left: var(--space-3);
        pointer-events: none;
    }
    input {
        padding-left: 2.25rem;
        color: var(--text);
    }
</style>
