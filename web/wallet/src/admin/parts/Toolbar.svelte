<!-- @component The search field, filters and buttons above a table. -->
<script lang="ts">
    import type { Snippet } from 'svelte';

    let { children }: { children: Snippet } = $props();
</script>

<div class="toolbar row wrap between">{@render children()}</div>

<style>
    .toolbar {
        padding: var(--space-3) var(--space-4);
        border-bottom: 1px solid var(--border);
    }
</style>
