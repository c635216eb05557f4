<script lang="ts">
    // Shows a two-line summary of an event that links to its transaction.
    import { decodeLog, movedBy } from '../abi/decode';
    import type { Log } from '../node/types';
    import { linkTo } from '../route.svelte';
    import { formatInteger } from '../../../shared/numbers';
    import { cut, printable, shorten } from '../../../shared/plain';
    import Amount from './Amount.svelte';
    import Id from './Id.svelte';

    const FEW = 4;
    let { log }: { log: Log } = $props();
    const event = $derived(decodeLog(log));
    const values = $derived(event?.values.slice(0, movedBy(log, event) ? 2 : FEW) ?? []);
</script>

<li class="row">
    <p>
        <span>
            <a class="event" href={linkTo('tx', log.transactionHash)}>{event?.name ?? 'Unknown event'}</a>
            <Amount {log} {event} />
        </span>
        <a href={linkTo('block', Number(log.blockNumber))}>block {formatInteger(log.blockNumber)}</a>
    </p>
    <p>
        <span>
            {#each values as { name, text, address, parts }}
                <span class="muted"><bdi>{cut(printable(name), 20)}</bdi></span>
                {#if address}<Id kind="address" value={address} />{:else}<bdi>
                        {parts ? '[…]' : cut(printable(text ?? ''), 40)}
                    </bdi>{/if}{' '}
            {:else}
                <span class="mono muted">{shorten(log.topics[0] ?? log.data, 18, 8)}</span>
            {/each}
        </span>
    </p>
</li>
