<!-- @component A short status or label. -->
<script lang="ts">
    import type { Snippet } from 'svelte';

    let { tone = 'neutral', children }: { tone?: 'neutral' | 'accent' | 'good' | 'warn' | 'bad'; children: Snippet } =
        $props();
</script>

<span class="badge" style:color="var(--{tone}, var(--text-muted))" style:background="var(--{tone}-soft, var(--sunken))">
    {@render children()}
</span>

<style>
    .badge {
        display: inline-flex;
        flex: none;
        align-items: center;
        gap: var(--space-1);
        max-width: 100%;
        padding: 0.125rem var(--space-2);
        border-radius: var(--radius-full);
        font-size: var(--text-xs);
        font-weight: 600;
        line-height: 1.5;
        overflow-wrap: normal;
    }
</style>
