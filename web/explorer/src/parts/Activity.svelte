<script lang="ts">
    import { onMount } from 'svelte';
    import { live } from '../node/live.svelte';
    import { messageOf } from '../node/rpc';
    import { Walk } from '../node/walk';
    import { plural, whole } from '../text/numbers';
    import { timeOf } from '../../../shared/time';
    import LogRow from './LogRow.svelte';
    import Notice from './Notice.svelte';
    import Pager from './Pager.svelte';
    import TransactionRow from './TransactionRow.svelte';

    const SIZE = 10;
    let { address }: { address: string } = $props();
    let walk: Walk;
    let left = false;
    let seen = $state.raw<Pick<Walk, 'transactions' | 'logs' | 'next' | 'top'> | null>(null);
    let walking = $state(false);
    let problem = $state('');
    let page = $state(0);
    let logPage = $state(0);

    const tell = () => { seen = { transactions: [...walk.transactions], logs: [...walk.logs], next: walk.next, top: walk.top }; };

    async function goOn() {
        walking = true;
        problem = '';
        try {
            await walk.goOn(tell, () => left);
        } catch (error) {
            problem = messageOf(error);
        }
        walking = false;
    }

    function begin() {
        [page, logPage] = [0, 0];
        walk = new Walk(address, live.number!);
        tell();
        return goOn();
    }

    onMount(() => {
        void begin();
        return () => { left = true; };
    });

    const newer = $derived(seen && live.number !== null ? live.number - seen.top : 0);
    const looked = $derived(seen ? seen.top - seen.next : 0);
</script>

{#if seen}
    <section class="activity">
        <div class="looked">
            <p role="status">
                {#if walking}Scanning blocks; block {whole(Math.max(0, seen.next))} is next…
                {:else if seen.next < 0}Scanned all {plural(looked, 'block')}.
                {:else}Scanned {plural(looked, 'block')}, back to {whole(seen.next + 1)}.{/if}
            </p>
            <div class="buttons">
                {#if newer > 0}<button type="button" onclick={begin} disabled={walking}>Scan {plural(newer, 'newer block')}</button>{/if}
                {#if seen.next >= 0}<button type="button" onclick={goOn} disabled={walking}>Scan older blocks</button>{/if}
            </div>
            <progress max={seen.top + 1} value={looked} aria-label="Blocks scanned"></progress>
        </div>
        {#if problem}<Notice retry={goOn}>{problem}</Notice>{/if}
        <div class="lists">
            <section class="panel">
                <h2>Transactions <span class="muted">{seen.transactions.length || ''}</span></h2>
                {#if seen.transactions.length > 0}
                    <ol class="rows">
                        {#each seen.transactions.slice(page * SIZE, (page + 1) * SIZE) as { transaction, at } (transaction.hash)}
                            <TransactionRow {transaction} time={timeOf(at)} />
                        {/each}
                    </ol>
                    <Pager bind:page size={SIZE} count={seen.transactions.length} what="transactions" />
                {:else if !walking}<p class="empty">No transactions in the scanned blocks.</p>{/if}
            </section>
            <section class="panel">
                <h2>Events <span class="muted">{seen.logs.length || ''}</span></h2>
                {#if seen.logs.length > 0}
                    <ol class="rows">
                        {#each seen.logs.slice(logPage * SIZE, (logPage + 1) * SIZE) as log (`${log.blockNumber} ${log.logIndex}`)}
                            <LogRow {log} />
                            {/each}
                    </ol>
                    <Pager bind:page={logPage} size={SIZE} count={seen.logs.length} what="events" />
                {:else if !walking}<p class="empty">No events from or about this address in the scanned blocks.</p>{/if}
            </section>
        </div>
    </section>
{/if}
