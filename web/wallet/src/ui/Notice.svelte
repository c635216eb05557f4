<!-- @component A message in a colored box. Screen readers announce it when it appears. -->
<script lang="ts">
    import CircleAlert from '@lucide/svelte/icons/circle-alert';
    import CircleCheck from '@lucide/svelte/icons/circle-check';
    import Info from '@lucide/svelte/icons/info';
    import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
    import type { Snippet } from 'svelte';

    const ICONS = { neutral: Info, good: CircleCheck, warn: TriangleAlert, bad: CircleAlert };
    let { tone = 'neutral', children }: { tone?: keyof typeof ICONS; children: Snippet } = $props();
    const Icon = $derived(ICONS[tone]);
</script>

<div
    class="notice"
    role={tone === 'bad' ? 'alert' : 'status'}
    style:color="var(--{tone}, var(--text))"
    style:background="var(--{tone}-soft, var(--sunken))"
>
    <Icon size={18} />
    <div class="grow">{@render children()}</div>
</div>

<style>
    .notice {
        display: flex;
        gap: var(--space-2);
        padding: var(--space-3);
        border-radius: var(--radius);
        font-size: 0.875rem;
    }
    .notice > :global(svg) {
        height: 1lh;
    }
</style>
