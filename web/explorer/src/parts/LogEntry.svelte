<script lang="ts">
    // Shows an event with all its values.
    import { decodeLog } from '../abi/decode';
    import type { Log } from '../node/types';
    import Amount from './Amount.svelte';
    import Id from './Id.svelte';
    import Values from './Values.svelte';

    let { log }: { log: Log } = $props();
    const event = $derived(decodeLog(log));
    const raw = $derived([
        ...log.topics.map((text, i) => ({ name: `topic ${i}`, type: 'bytes32', text })),
        { name: 'data', type: 'bytes', text: log.data },
    ]);
</script>

<li class="log">
    <p class="title">
        <strong>{event?.name ?? 'Unknown event'}</strong>
        <Amount {log} {event} />
        <span class="muted">by</span>
        <Id kind="address" value={log.address} />
    </p>
    <Values values={event?.values ?? raw} />
</li>
