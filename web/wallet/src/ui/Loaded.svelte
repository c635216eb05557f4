<!-- @component Shows a resource's value, or its loading or error state. -->
<script lang="ts" generics="T">
    import type { Snippet } from 'svelte';
    import type { Resource } from '../lib/loading.svelte';
    import ErrorState from './ErrorState.svelte';
    import Notice from './Notice.svelte';
    import Skeleton from './Skeleton.svelte';

    let { resource, rows, children }: { resource: Resource<T>; rows?: number; children: Snippet<[T]> } = $props();
</script>

{#if resource.value !== undefined}
    {#if resource.error}<Notice tone="bad">{resource.error}</Notice>{/if}
    {@render children(resource.value)}
{:else if resource.error}
    <ErrorState message={resource.error} onretry={resource.reload} />
{:else}
    <Skeleton {rows} />
{/if}
