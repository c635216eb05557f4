<!-- @component Shows a paged list with a button for the next page, or its loading, empty or error state. -->
<script lang="ts" generics="T">
    import type { Snippet } from 'svelte';
    import { t } from '../lib/i18n.svelte';
    import type { PagedList } from '../lib/loading.svelte';
    import Button from './Button.svelte';
    import ErrorState from './ErrorState.svelte';
    import Skeleton from './Skeleton.svelte';

    let { list, empty, children }: { list: PagedList<T>; empty: Snippet; children: Snippet<[T[]]> } = $props();
</script>

{#if list.items.length > 0}
    {@render children(list.items)}
{:else if list.loaded && !list.next}
    {@render empty()}
{:else if !list.loaded && !list.error}
    <Skeleton />
{/if}
{#if list.error}
    <ErrorState message={list.error} onretry={list.reload} />
{:else if list.next}
    <div class="more"><Button small busy={list.busy} onclick={list.more}>{t('action.more')}</Button></div>
{/if}

<style>
    .more {
        padding: var(--space-3);
        text-align: center;
    }
</style>
