<script lang="ts">
    import { ParamType, type FunctionFragment, type Interface } from 'ethers/abi';
    import { hintOf, parseArgument } from '../abi/arguments';
    import { decodeResult, type Value } from '../abi/decode';
    import { reasonOf, type Reason } from '../abi/revert';
    import { sendByWallet, wallet } from '../abi/wallet';
    import { request } from '../node/rpc';
    import type { Hex } from '../node/types';
    import { cut, printable } from '../../../shared/plain';
    import Id from './Id.svelte';
    import LongText from './LongText.svelte';
    import Values from './Values.svelte';

    let { address, coder, fragment }: { address: string; coder: Interface; fragment: FunctionFragment } = $props();
    const uid = $props.id();

    const writes = $derived(!fragment.constant);
    const ETHER_VALUE = ParamType.from('uint256 wei');
    const fields = $derived([...fragment.inputs, ...(fragment.payable ? [ETHER_VALUE] : [])]);
    const takes = $derived(fragment.inputs.map((input) => printable(input.name || input.type)).join(', '));
    let typed = $state<string[]>([]);
    let problems = $state<string[]>([]);
    let busy = $state(false);
    let result = $state.raw<Value[] | null>(null);
    let sent = $state<Hex | null>(null);
    let failure = $state.raw<Reason | null>(null);

    const labelOf = (param: ParamType, i: number) =>
        param === ETHER_VALUE ? 'Ether to send with it, in wei' : cut(printable(param.name), 100) || `value ${i + 1}`;

    function parse(): unknown[] | null {
        const values = fields.map((param, i) => {
            problems[i] = '';
            try {
                return parseArgument(param, param === ETHER_VALUE && !typed[i] ? '0' : (typed[i] ?? ''));
            } catch (error) {
                problems[i] = (error as Error).message;
                return null;
            }
        });
        const wrong = problems.findIndex((problem) => problem !== '');
        if (wrong >= 0) document.getElementById(`${uid}-${wrong}`)?.focus();
        return wrong < 0 ? values : null;
    }

    async function submit(event: SubmitEvent) {
        event.preventDefault();
        [result, sent, failure] = [null, null, null];
        const values = parse();
        if (!values) return;
        busy = true;
        try {
            const wei = fragment.payable ? (values.pop() as bigint) : 0n;
            const data = coder.encodeFunctionData(fragment, values);
            if (writes) sent = await sendByWallet(address, data, wei);
            else
                result = decodeResult(coder, fragment, await request<Hex>('eth_call', { to: address, data }, 'latest'));
        } catch (error) {
            failure = reasonOf(error, address);
        }
        busy = false;
    }
</script>

<details class="function">
    <summary><span class="mono">{fragment.name}</span> <span class="muted">{cut(takes, 100)}</span></summary>
    <form onsubmit={submit} novalidate>
        {#each fields as param, i}
            <div class="field">
                <label for="{uid}-{i}"><bdi>{labelOf(param, i)}</bdi> <span class="type">{param.type}</span></label>
                <input
                    id="{uid}-{i}"
                    type="text"
                    bind:value={typed[i]}
                    placeholder={hintOf(param)}
                    autocomplete="off"
                    autocapitalize="off"
                    spellcheck="false"
                    aria-invalid={Boolean(problems[i])}
                    aria-describedby="{uid}-{i}-problem"
                />
                <p class="problem" id="{uid}-{i}-problem">{problems[i] ?? ''}</p>
            </div>
        {/each}
        {#if !writes}<button type="submit" disabled={busy}>Call</button>
        {:else if wallet()}<button type="submit" disabled={busy}>
                {busy ? 'Waiting for the wallet…' : 'Send with the wallet'}
            </button>
        {:else}<button type="submit" disabled>No wallet in this browser</button>{/if}
    </form>
    <div class="outcome" role="status">
        {#if result}{#if result.length > 0}<Values values={result} />{:else}<p>
                    The call succeeded and returned no value.
                </p>{/if}{/if}
        {#if sent}<p>Sent: <Id kind="tx" value={sent} full /></p>{/if}
        {#if failure}<p class="problem"><LongText text={failure.text} /></p>
            {#if failure.values}<Values values={failure.values} />{/if}{/if}
    </div>
</details>
