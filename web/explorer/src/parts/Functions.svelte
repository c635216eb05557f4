<script lang="ts">
    import { functionsOf, reads } from '../abi/functions';
    import { wallet } from '../abi/wallet';
    import { savedAbis } from '../abi/saved.svelte';
    import FunctionForm from './FunctionForm.svelte';
    import Readings from './Readings.svelte';

    let { address, code, add }: { address: string; code: string; add: () => void } = $props();

    const functions = $derived(functionsOf(address, code));
    const plain = $derived(functions.filter((f) => reads(f) && f.fragment.inputs.length === 0));
    const asked = $derived(functions.filter((f) => reads(f) && f.fragment.inputs.length > 0));
    const writing = $derived(functions.filter((f) => !reads(f)));
    const own = $derived(savedAbis.list.some((entry) => entry.address === address));
</script>

<section class="panel functions">
    <h2>Contract</h2>
    {#if !own}
        <p class="empty">
            {functions.length > 0
                ? 'These functions are known without an ABI.'
                : 'The functions of this contract are unknown.'}
            <button type="button" class="link" onclick={add}>Add its ABI</button>, or drop the file anywhere on this
            page, to see and use all of them.
        </p>
    {/if}
    {#if plain.length > 0}<Readings {address} functions={plain} />{/if}
    {#if asked.length > 0}
        <h3>Read</h3>
        {#each asked as { coder, fragment } (fragment.selector)}<FunctionForm {address} {coder} {fragment} />{/each}
    {/if}
    {#if writing.length > 0}
        <h3>Write</h3>
        {#if !wallet()}
            <p class="empty">To send transactions from this page, install a browser wallet such as MetaMask.</p>
        {/if}
        {#each writing as { coder, fragment } (fragment.selector)}<FunctionForm {address} {coder} {fragment} />{/each}
    {/if}
</section>
