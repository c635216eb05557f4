<!-- @component Shows the error of an action, or why its payment is delayed. -->
<script lang="ts">
    import type { Action } from '../lib/action.svelte';
    import Notice from './Notice.svelte';

    let { action }: { action: Action } = $props();
    const reveal = (element: HTMLElement) => element.scrollIntoView({ block: 'nearest' });

    $effect(() => {
        const shown = action;
        shown.abandoned = false;
        return () => {
            shown.abandoned = true;
        };
    });
</script>

{#if action.error}
    <div {@attach reveal}><Notice tone="bad">{action.error}</Notice></div>
{:else if action.pending}
    <div {@attach reveal}><Notice tone="warn">{action.pending}</Notice></div>
{/if}
