<script lang="ts">
    import { live } from '../node/live.svelte';
    import { request, requestAll, type Call } from '../node/rpc';
    import { minterOf } from '../node/seal';
    import { hex, type Block, type Hex, type Transaction } from '../node/types';
    import { Loaded } from '../loaded.svelte';
    import Ago from '../../../shared/Ago.svelte';
    import Id from '../parts/Id.svelte';
    import Notice from '../parts/Notice.svelte';
    import Pager from '../parts/Pager.svelte';
    import TransactionRow from '../parts/TransactionRow.svelte';
    import { plural, formatInteger } from '../../../shared/numbers';
    import { shorten } from '../../../shared/plain';
    import { timeOf } from '../../../shared/time';

    const SIZE = 25;
    let { id }: { id: string } = $props();
    let page = $state(0);

    const byHash = $derived(id.startsWith('0x'));
    const block = new Loaded(() =>
        byHash
            ? request<Block | null>('eth_getBlockByHash', id, false)
            : request<Block | null>('eth_getBlockByNumber', hex(Number(id)), false),
    );
    const transactions = new Loaded(async () => {
        const hashes: Hex[] = block.value?.transactions.slice(page * SIZE, (page + 1) * SIZE) ?? [];
        return hashes.length === 0
            ? []
            : requestAll<Transaction[]>(...hashes.map((hash): Call => ['eth_getTransactionByHash', hash]));
    });

    $effect(() => {
        void live.number; // Retry at every new block until the requested one exists.
        if (!block.value) void block.load();
    });
    $effect(() => {
        void page;
        if (block.value) void transactions.load();
    });

    const found = $derived(block.value);
    const number = $derived(found ? Number(found.number) : byHash ? null : Number(id));
    const minter = $derived(found ? minterOf(found.extraData) : null);
    const title = $derived(number === null ? `Block ${shorten(id)}` : `Block ${formatInteger(number)}`);
</script>

<svelte:head><title>{title} · Otento</title></svelte:head>

<div class="heading">
    <h1>{title}</h1>
    {#if number !== null && found}
        <nav class="steps" aria-label="Neighbours">
            {#if number > 0}<a href="#/block/{number - 1}">Previous</a>{/if}
            {#if live.number !== null && number < live.number}<a href="#/block/{number + 1}">Next</a>{/if}
        </nav>
    {/if}
</div>

{#if found}
    <dl class="facts">
        <div>
            <dt>Minted</dt>
            <dd><Ago time={timeOf(found)} full /></dd>
        </div>
        {#if minter !== null}<div>
                <dt>Minted by</dt>
                <dd>member {minter}</dd>
            </div>{/if}
        <div>
            <dt>Gas used</dt>
            <dd>{formatInteger(found.gasUsed)} <span class="muted">of {formatInteger(found.gasLimit)}</span></dd>
        </div>
        {#if found.size}<div>
                <dt>Size</dt>
                <dd>{plural(Number(found.size), 'byte')}</dd>
            </div>{/if}
        <div>
            <dt>Hash</dt>
            <dd><Id kind="block" value={found.hash} full link={false} /></dd>
        </div>
        {#if number}<div>
                <dt>Parent</dt>
                <dd><Id kind="block" value={found.parentHash} full /></dd>
            </div>{/if}
    </dl>
    <section class="panel">
        <h2>
            {found.transactions.length === 0 ? 'No transactions' : plural(found.transactions.length, 'transaction')}
        </h2>
        {#if found.transactions.length === 0}
            <p class="empty">
                {number === 0
                    ? 'The genesis block sets the first balances; it has no transactions.'
                    : 'Empty blocks are created for clients that wait for several confirmations.'}
            </p>
        {:else if transactions.value}
            <ol class="rows">
                {#each transactions.value as transaction (transaction.hash)}<TransactionRow {transaction} />{/each}
            </ol>
            <Pager bind:page size={SIZE} count={found.transactions.length} what="transactions" />
        {/if}
        {#if transactions.problem}<Notice retry={transactions.load}>{transactions.problem}</Notice>{/if}
    </section>
{:else if block.problem}
    <Notice retry={block.load}>{block.problem}</Notice>
{:else if found === null}
    <Notice>
        {#if byHash}This node has no block with the hash <span class="mono">{id}</span>.
        {:else}There is no such block yet{#if live.number !== null}: the newest is <a href="#/block/{live.number}">
                    {formatInteger(live.number)}
                </a>{/if}. It appears here as soon as it is minted.{/if}
    </Notice>
{/if}
