<script lang="ts">
    import { startAdding } from '../adding.svelte';
    import { removeAbi, savedAbis } from '../abi/saved.svelte';
    import { plural } from '../../../shared/numbers';
    import { cut, printable } from '../../../shared/plain';
</script>

<svelte:head><title>ABIs · Otento</title></svelte:head>

<div class="heading">
    <h1>ABIs</h1>
    <p><button type="button" class="main" onclick={() => startAdding(null)}>Add an ABI</button></p>
</div>
<p>
    An ABI describes a contract's functions and events. With an ABI, the explorer decodes inputs and events and lets you
    call the contract. To add one, drop its file on any page. ABIs stay in this browser: the node never sees them.
</p>

{#if savedAbis.list.length > 0}
    <section class="panel">
        <h2>{plural(savedAbis.list.length, 'ABI')} saved</h2>
        <ul class="rows">
            {#each savedAbis.list as { id, name, address, methods } (id)}
                <li class="kept">
                    <bdi class="name">{cut(printable(name), 80)}</bdi>
                    <span class="muted">{plural(Object.keys(methods).length, 'function')}</span>
                    <span>
                        {#if address}<a class="mono" href="#/address/{address}">{address}</a>{:else}every matching
                            contract{/if}
                    </span>
                    <button type="button" onclick={() => removeAbi(id)} aria-label="Remove {cut(printable(name), 80)}">
                        Remove
                    </button>
                </li>
            {/each}
        </ul>
    </section>
{:else}
    <section class="panel">
        <h2>No saved ABIs</h2>
        <p class="empty">ERC-20 tokens are decoded without an ABI.</p>
    </section>
{/if}
