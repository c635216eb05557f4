<!-- @component Gray rows in the place of content that is loading. -->
<script lang="ts">
    import { t } from '../lib/i18n.svelte';

    let { rows = 3 }: { rows?: number } = $props();
</script>

<div class="skeleton" role="status" aria-busy="true">
    <span class="visually-hidden">{t('state.loading')}</span>
    {#each { length: rows }}
        <div class="row">
            <span class="circle"></span>
            <div class="stack tight grow"><span class="line short"></span><span class="line"></span></div>
        </div>
    {/each}
</div>

<style>
    .skeleton {
        display: grid;
        gap: var(--space-5);
        padding: var(--space-4);
        animation: pulse 1s ease-in-out infinite alternate;
    }
    .circle,
    .line {
        border-radius: var(--radius-full);
        background: var(--border);
    }
    .circle {
        width: 2.5rem;
        height: 2.5rem;
    }
    .line {
        width: 80%;
        height: 0.625rem;
    }
    .short {
        width: 35%;
    }
    @keyframes pulse {
        to {
            opacity: 0.5;
        }
    }
</style>
