<script lang="ts">
    // Shows the results of a contract's read-only functions that take no arguments, refreshed at every block.
    import { decodeResult, type Value } from '../abi/decode';
    import type { ContractFunction } from '../abi/functions';
    import { reasonOf } from '../abi/revert';
    import { Loaded } from '../loaded.svelte';
    import { live } from '../node/live.svelte';
    import { requestEach, type Call } from '../node/rpc';
    import Notice from './Notice.svelte';
    import Values from './Values.svelte';

    let { address, functions }: { address: string; functions: ContractFunction[] } = $props();

    function read({ coder, fragment }: ContractFunction, response: unknown): Value {
        const { name } = fragment;
        try {
            if (response instanceof Error) throw response;
            const values = decodeResult(coder, fragment, String(response));
            return values.length === 1
                ? { ...values[0]!, name }
                : { name, type: `${values.length} values`, parts: values };
        } catch (error) {
            return { name, type: 'error', text: reasonOf(error, address).text };
        }
    }

    const readings = new Loaded(async () => {
        const asked = functions;
        const responses = await requestEach(
            asked.map(({ fragment }): Call => ['eth_call', { to: address, data: fragment.selector }, 'latest']),
        );
        return asked.map((f, i) => read(f, responses[i]));
    });
    $effect(() => {
        void [live.number, functions];
        void readings.load();
    });
</script>

{#if readings.value}<Values values={readings.value} />
{:else if readings.problem}<Notice retry={readings.load}>{readings.problem}</Notice>{/if}
