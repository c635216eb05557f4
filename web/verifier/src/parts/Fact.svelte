<script lang="ts">
    import type { Snippet } from 'svelte';

    let { label, mono = false, children }: { label: string; mono?: boolean; children: Snippet } = $props();
</script>

<div>
    <dt>{label}</dt>
    <dd class={{ mono }}>{@render children()}</dd>
</div>
