<script lang="ts">
    import { clock } from './clock.svelte';
    import { ago, fullTime, type Language } from './time';

    let {
        time,
        full = false,
        language = 'en',
    }: { time: number | null; full?: boolean; language?: Language } = $props();
</script>

{#if time === null}
    <span class="muted">{full ? 'The genesis block has no timestamp' : 'at genesis'}</span>
{:else if full}
    <time datetime={new Date(time).toISOString()}>{fullTime(time)}</time>
    <span class="muted whole">({ago(time, clock.now, language)})</span>
{:else}
    <time class="ago" datetime={new Date(time).toISOString()} title={fullTime(time)}>
        {ago(time, clock.now, language)}
    </time>
{/if}
