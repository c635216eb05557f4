<script lang="ts">
    import { formatInteger } from '../../../shared/numbers';

    let {
        page = $bindable(),
        size,
        count,
        what,
    }: { page: number; size: number; count: number; what: string } = $props();
    const pages = $derived(Math.ceil(count / size));
</script>

{#if pages > 1}
    <nav class="pager" aria-label="Pages of {what}">
        <button
            type="button"
            disabled={page === 0}
            onclick={() => {
                page -= 1;
            }}
        >
            Previous
        </button>
        <span>
            {formatInteger(page * size + 1)} to {formatInteger(Math.min(count, (page + 1) * size))} of {formatInteger(
                count,
            )}
        </span>
        <button
            type="button"
            disabled={page >= pages - 1}
            onclick={() => {
                page += 1;
            }}
        >
            Next
        </button>
    </nav>
{/if}
