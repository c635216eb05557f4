<script lang="ts">
    import { live } from '../node/live.svelte';
    import { clockTime } from '../../../shared/time';
</script>

<div class="gone" role="status">
    {#if live.state === 'away'}
        <p>
            <strong>The node has been unreachable</strong> since {clockTime(live.since ?? Date.now())}. This page
            reconnects automatically.
        </p>
        <p class="muted">{live.problem}</p>
    {/if}
</div>
