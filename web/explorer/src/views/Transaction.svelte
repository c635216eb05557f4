<script lang="ts">
    import { decodeInput } from '../abi/decode';
    import { findReason, type Reason } from '../abi/revert';
    import { live } from '../node/live.svelte';
    import { request, requestAll } from '../node/rpc';
    import type { Header, Receipt, Transaction } from '../node/types';
    import { Loaded } from '../loaded.svelte';
    import Ago from '../../../shared/Ago.svelte';
    import Id from '../parts/Id.svelte';
    import Input from '../parts/Input.svelte';
    import LogEntry from '../parts/LogEntry.svelte';
    import LongText from '../parts/LongText.svelte';
    import Notice from '../parts/Notice.svelte';
    import Pager from '../parts/Pager.svelte';
    import Proof from '../parts/Proof.svelte';
    import Values from '../parts/Values.svelte';
    import { amount, ether, plural, formatInteger } from '../../../shared/numbers';
    import { shorten } from '../../../shared/plain';
    import { timeOf } from '../../../shared/time';

    const SIZE = 25;
    const POLL_INTERVAL_MS = 2_000;
    interface Found {
        transaction: Transaction | null;
        receipt: Receipt | null;
        header: Header | null;
    }

    let { hash }: { hash: string } = $props();
    let page = $state(0);
    let reason = $state.raw<Reason | null>(null);

    const found = new Loaded<Found>(async () => {
        const [transaction, receipt] = await requestAll<[Transaction | null, Receipt | null]>(
            ['eth_getTransactionByHash', hash],
            ['eth_getTransactionReceipt', hash],
        );
        const header =
            transaction?.blockNumber && receipt
                ? await request<Header>('eth_getHeaderByNumber', transaction.blockNumber)
                : null;
        return { transaction, receipt, header };
    });

    const t = $derived(found.value?.transaction);
    const receipt = $derived(found.value?.receipt);
    const header = $derived(found.value?.header);
    const failed = $derived(receipt?.status === '0x0');
    const status = $derived(!header ? 'Waiting for a block' : failed ? 'Failed' : 'Succeeded');
    const price = $derived(BigInt(t?.gasPrice ?? 0) === 0n ? 'free of charge' : `at ${amount(t!.gasPrice!, 9)} gwei`);
    const call = $derived(t ? decodeInput(t.to, t.input) : null);

    $effect(() => {
        if (header) return undefined;
        void live.number;
        void found.load();
        // Poll, because a pending transaction can be dropped without a new block.
        const timer = setInterval(found.load, POLL_INTERVAL_MS);
        return () => clearInterval(timer);
    });
    $effect(() => {
        if (failed && t)
            findReason(t).then((known) => {
                reason = known;
            });
    });
</script>

<svelte:head><title>Transaction {shorten(hash)} · Otento</title></svelte:head>

<div class="heading">
    <h1>Transaction <span class="whole">{shorten(hash)}</span></h1>
    <p role="status">
        {#if t}<span class={['badge', { good: header && !failed, bad: failed }]}>{status}</span>{/if}
    </p>
</div>

{#if t}
    {#if failed}
        <div class="notice alarm">
            <p>
                <strong>Why it failed:</strong>
                {#if reason}<LongText text={reason.text} />{:else}replaying the transaction…{/if}
            </p>
            {#if reason?.values}<Values values={reason.values} />{/if}
        </div>
    {/if}
    <dl class="facts">
        <div>
            <dt>Hash</dt>
            <dd><Id kind="tx" value={t.hash} full link={false} /></dd>
        </div>
        <div>
            <dt>Block</dt>
            <dd>
                {#if header}<a href="#/block/{Number(header.number)}">{formatInteger(header.number)}</a>
                {:else}<span class="muted">none yet; this page updates automatically</span>{/if}
            </dd>
        </div>
        {#if header}<div>
                <dt>Time</dt>
                <dd><Ago time={timeOf(header)} full /></dd>
            </div>{/if}
        <div>
            <dt>From</dt>
            <dd><Id kind="address" value={t.from} full /></dd>
        </div>
        <div>
            <dt>To</dt>
            <dd>
                {#if t.to}<Id kind="address" value={t.to} full />
                {:else if receipt?.contractAddress}<Id kind="address" value={receipt.contractAddress} full />
                    <span class="muted">the new contract</span>
                {:else}a new contract{/if}
            </dd>
        </div>
        <div>
            <dt>Value</dt>
            <dd>{ether(t.value)}</dd>
        </div>
        <div>
            <dt>Gas used</dt>
            <dd>
                {#if receipt}{formatInteger(receipt.gasUsed)}
                    <span class="muted">of {formatInteger(t.gas)}, {price}</span>
                {:else}<span class="muted">none yet, at most {formatInteger(t.gas)}, {price}</span>{/if}
            </dd>
        </div>
        <div>
            <dt>Nonce</dt>
            <dd>{formatInteger(t.nonce)}</dd>
        </div>
    </dl>
    <Input {call} input={t.input} to={t.to} />
    {#if receipt}
        <section class="panel">
            <h2>{receipt.logs.length === 0 ? 'No events' : plural(receipt.logs.length, 'event')}</h2>
            {#if receipt.logs.length > 0}
                <ol class="logs">
                    {#each receipt.logs.slice(page * SIZE, (page + 1) * SIZE) as log (log.logIndex)}<LogEntry
                            {log}
                        />{/each}
                </ol>
                <Pager bind:page size={SIZE} count={receipt.logs.length} what="events" />
            {:else}
                <p class="empty">
                    {failed ? 'A failed transaction emits no events.' : 'This transaction emitted no events.'}
                </p>
            {/if}
        </section>
    {/if}
    {#if header}<Proof subject={{ transaction: t.hash, block: Number(header.number) }} />{/if}
{:else if found.problem}
    <Notice retry={found.load}>{found.problem}</Notice>
{:else if t === null}
    <Notice>
        This node has no transaction with the hash <span class="mono">{hash}</span>. A transaction that was just sent
        may take a moment to appear. This page updates automatically.
    </Notice>
{/if}
