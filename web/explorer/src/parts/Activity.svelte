<script lang="ts">
    import { onMount } from 'svelte';
    import { live } from '../node/live.svelte';
    import { messageOf } from '../node/rpc';
    import { AddressScan } from '../node/scan';
    import { plural, formatInteger } from '../../../shared/numbers';
    import { timeOf } from '../../../shared/time';
    import LogRow from './LogRow.svelte';
    import Notice from './Notice.svelte';
    import Pager from './Pager.svelte';
    import TransactionRow from './TransactionRow.svelte';

    const SIZE = 10;
    let { address }: { address: string } = $props();
    let scan: AddressScan;
    let left = false;
    let seen = $state.raw<Pick<AddressScan, 'transactions' | 'logs' | 'next' | 'top'> | null>(null);
    let scanning = $state(false);
    let problem = $state('');
    let page = $state(0);
    let logPage = $state(0);

    const report = () => {
        seen = { transactions: [...scan.transactions], logs: [...scan.logs], next: scan.next, top: scan.top };
    };

    async function scanMore() {
        scanning = true;
        problem = '';
        try {
            await scan.scanMore(report, () => left);
        } catch (error) {
            problem = messageOf(error);
        }
        scanning = false;
    }

    function begin() {
        [page, logPage] = [0, 0];
        scan = new AddressScan(address, live.number!);
        report();
        return scanMore();
    }

    onMount(() => {
        void begin();
        return () => {
            left = true;
        };
    });

    const newer = $derived(seen && live.number !== null ? live.number - seen.top : 0);
    const scanned = $derived(seen ? seen.top - seen.next : 0);
</script>

{#if seen}
    <section class="activity">
        <div class="looked">
            <p role="status">
                {#if scanning}Scanning blocks; block {formatInteger(Math.max(0, seen.next))} is next…
                {:else if seen.next < 0}Scanned all {plural(scanned, 'block')}.
                {:else}Scanned {plural(scanned, 'block')}, back to {formatInteger(seen.next + 1)}.{/if}
            </p>
            <div class="buttons">
                {#if newer > 0}<button type="button" onclick={begin} disabled={scanning}>
                        Scan {plural(newer, 'newer block')}
                    </button>{/if}
                {#if seen.next >= 0}<button type="button" onclick={scanMore} disabled={scanning}>
                        Scan older blocks
                    </button>{/if}
            </div>
            <progress max={seen.top + 1} value={scanned} aria-label="Blocks scanned"></progress>
        </div>
        {#if problem}<Notice retry={scanMore}>{problem}</Notice>{/if}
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
                {:else if !scanning}<p class="empty">No transactions in the scanned blocks.</p>{/if}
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
                {:else if !scanning}<p class="empty">
                        No events from or about this address in the scanned blocks.
                    </p>{/if}
            </section>
        </div>
    </section>
{/if}
