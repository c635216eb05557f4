<script lang="ts">
    import { startAdding } from '../adding.svelte';
    import type { Decoded } from '../abi/decode';
    import { plural } from '../../../shared/numbers';
    import Copy from './Copy.svelte';
    import LongText from './LongText.svelte';
    import Values from './Values.svelte';

    let { call, input, to }: { call: Decoded | null; input: string; to: string | null } = $props();
    const bytes = $derived(input.length / 2 - 1);
</script>

{#if bytes > 0}
    <section class="panel input">
        <h2>
            Input {#if call}<span class="mono muted">{call.signature}</span>{/if}
        </h2>
        {#if call}
            {#if call.values.length > 0}<Values values={call.values} />{:else}<p class="empty">
                    This function takes no arguments.
                </p>{/if}
        {:else if to}
            <p class="empty">
                No saved ABI can decode this call.
                <button type="button" class="link" onclick={() => startAdding(to)}>Add the ABI</button> of the contract, or
                drop its file anywhere on this page.
            </p>
        {:else}<p class="empty">The input is the new contract's code and its constructor arguments.</p>{/if}
        <details>
            <summary>{plural(bytes, 'byte')} of raw input</summary>
            <p class="raw"><LongText text={input} mono /> <Copy text={input} what="input" /></p>
        </details>
    </section>
{/if}
