<script lang="ts">
    import { t } from '../messages.svelte';

    // `cursors` leads from the first page to the current one. `next` is empty on the last page.
    let { cursors = $bindable(), next }: { cursors: string[]; next: string } = $props();
</script>

{#if cursors.length > 0 || next}
    <p class="actions">
        <button
            type="button"
            disabled={cursors.length === 0}
            onclick={() => {
                cursors = cursors.slice(0, -1);
            }}
        >
            {t('previousPage')}
        </button>
        <button
            type="button"
            disabled={!next || next === cursors.at(-1)}
            onclick={() => {
                cursors = [...cursors, next];
            }}
        >
            {t('nextPage')}
        </button>
    </p>
{/if}
