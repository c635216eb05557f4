<script lang="ts">
    import { live } from '../node/live.svelte';
    import { watchMembers } from '../node/members.svelte';
    import { minterOf } from '../node/seal';
    import Ago from '../../../shared/Ago.svelte';
    import Members from '../parts/Members.svelte';
    import TransactionRow from '../parts/TransactionRow.svelte';
    import { plural, formatInteger } from '../../../shared/numbers';
    import { timeOf } from '../../../shared/time';

    let pointed = $state(false);
    let paused = $state(false);
    // The lists freeze while the pointer or the keyboard focus is on them.
    const current = () => ({ blocks: live.blocks, transactions: live.transactions });
    let shown = $state.raw(current());

    $effect(() => {
        if (!pointed && !paused) shown = current();
    });
    $effect(watchMembers);

    const newest = $derived(live.blocks[0]);
    const minter = $derived(newest ? minterOf(newest.header.extraData) : null);
    const counted = (count: number) => (count === 0 ? 'no transactions' : plural(count, 'transaction'));
    const hold = {
        onpointerenter: (event: PointerEvent) => {
            pointed = event.pointerType === 'mouse';
        },
        onpointerleave: () => {
            pointed = false;
        },
        onfocusin: (event: FocusEvent) => {
            pointed = (event.target as Element).matches(':focus-visible');
        },
        onfocusout: () => {
            pointed = false;
        },
    };
</script>

<svelte:head><title>Otento</title></svelte:head>

<section class="newest">
    <h1>
        {#if newest}<span class="label">Newest block</span>
            <a href="#/block/{newest.number}">{formatInteger(newest.number)}</a>
        {:else}<span class="label">Newest block</span> …{/if}
    </h1>
    <p>
        {#if newest}
            <Ago time={timeOf(newest.header)} />, {counted(newest.count)}{#if minter !== null}, minted by member {minter}{/if}
        {:else if live.state === 'away'}The node is not responding yet.
        {:else}Connecting to the node…{/if}
    </p>
</section>

<Members />

<div class="lists-head">
    <p class="muted">
        {paused
            ? 'Paused.'
            : pointed
              ? 'The lists pause while you point at them.'
              : 'Blocks are created only when they are needed.'}
    </p>
    <button
        type="button"
        aria-pressed={paused}
        onclick={() => {
            paused = !paused;
        }}
    >
        {paused ? 'Resume' : 'Pause'}
    </button>
</div>
<div class="lists" role="group" aria-label="The newest blocks and transactions" {...hold}>
    <section class="panel">
        <h2>Blocks</h2>
        <ol class="rows">
            {#each shown.blocks as { number, header, count } (header.hash)}
                <li class="row">
                    <p>
                        <a href="#/block/{number}">{formatInteger(number)}</a><span class="muted">
                            <Ago time={timeOf(header)} />
                        </span>
                    </p>
                    <p class="muted">
                        <span>{counted(count)}</span>
                        <span>{number === 0 ? 'genesis' : `member ${minterOf(header.extraData) ?? 'unknown'}`}</span>
                    </p>
                </li>
            {/each}
        </ol>
    </section>
    <section class="panel">
        <h2>Transactions</h2>
        {#if shown.transactions.length > 0}
            <ol class="rows">
                {#each shown.transactions as transaction (transaction.hash)}
                    <TransactionRow {transaction} time={timeOf(transaction.at)} />
                {/each}
            </ol>
        {:else if live.state === 'live'}
            <p class="empty">
                No transaction in the newest blocks. Send one to this address, <code>{location.origin}</code>, with any
                Ethereum client, and it appears here.
            </p>
        {/if}
    </section>
</div>
