<script lang="ts">
    import { startAdding } from '../adding.svelte';
    import { nameOf } from '../abi/saved.svelte';
    import { live } from '../node/live.svelte';
    import { requestAll } from '../node/rpc';
    import { tokenAt } from '../node/token';
    import type { Hex } from '../node/types';
    import { Loaded } from '../loaded.svelte';
    import Activity from '../parts/Activity.svelte';
    import Functions from '../parts/Functions.svelte';
    import Id from '../parts/Id.svelte';
    import Notice from '../parts/Notice.svelte';
    import Proof from '../parts/Proof.svelte';
    import { amount, ether, plural, formatInteger } from '../../../shared/numbers';
    import { cut, printable, shorten } from '../../../shared/plain';

    let { address }: { address: string } = $props();

    const account = new Loaded(async () => {
        const [balance, nonce, code] = await requestAll<[Hex, Hex, Hex]>(
            ['eth_getBalance', address, 'latest'],
            ['eth_getTransactionCount', address, 'latest'],
            ['eth_getCode', address, 'latest'],
        );
        return { balance, nonce, code, token: code === '0x' ? null : await tokenAt(address) };
    });
    $effect(() => {
        void live.number;
        void account.load();
    });

    const found = $derived(account.value);
    const name = $derived(nameOf(address) ?? found?.token?.name);
    const title = $derived(
        name
            ? cut(printable(name), 60)
            : `${found && found.code !== '0x' ? 'Contract' : 'Address'} ${shorten(address)}`,
    );
    const delegate = $derived(found?.code.startsWith('0xef0100') ? `0x${found.code.slice(8)}` : null);
</script>

<svelte:head><title>{title} · Otento</title></svelte:head>

<div class="heading">
    <h1><bdi>{title}</bdi></h1>
    {#if found}<p>
            <span class="badge">{delegate ? 'Account with code' : found.code === '0x' ? 'Account' : 'Contract'}</span>
        </p>{/if}
</div>

{#if found}
    <dl class="facts">
        <div>
            <dt>Address</dt>
            <dd><Id kind="address" value={address} full link={false} /></dd>
        </div>
        <div>
            <dt>Balance</dt>
            <dd>{ether(found.balance)}</dd>
        </div>
        {#if found.code === '0x' || delegate}
            <div>
                <dt>Nonce</dt>
                <dd>
                    {formatInteger(found.nonce)}
                    <span class="muted">{Number(found.nonce) === 1 ? 'transaction' : 'transactions'} sent</span>
                </dd>
            </div>{/if}
        {#if delegate}<div>
                <dt>Delegates to</dt>
                <dd><Id kind="address" value={delegate} full /></dd>
            </div>
        {:else if found.code !== '0x'}<div>
                <dt>Code</dt>
                <dd>{plural(found.code.length / 2 - 1, 'byte')}</dd>
            </div>{/if}
        {#if found.token}
            <div>
                <dt>Token</dt>
                <dd>
                    {amount(found.token.supply, found.token.decimals)} <bdi>{found.token.symbol}</bdi>
                    <span class="muted">total supply, with {plural(found.token.decimals, 'decimal')}</span>
                </dd>
            </div>{/if}
    </dl>
    {#if found.code !== '0x'}<Functions {address} code={found.code} add={() => startAdding(address)} />{/if}
{:else if account.problem}
    <Notice retry={account.load}>{account.problem}</Notice>
{/if}
{#if live.number !== null}<Activity {address} />{/if}
{#if found}<Proof subject={{ account: address, isToken: found.token !== null }} />{/if}
