<script lang="ts">
    // Shows a hash or an address as a link, in full or shortened. An address with a saved ABI shows that ABI's name.
    import { nameOf } from '../abi/saved.svelte';
    import { linkTo } from '../route.svelte';
    import { cut, printable, shorten } from '../../../shared/plain';
    import Copy from './Copy.svelte';

    interface Props {
        kind: 'block' | 'tx' | 'address';
        value: string;
        full?: boolean;
        link?: boolean;
    }
    let { kind, value, full = false, link = true }: Props = $props();
    const name = $derived(kind === 'address' && link ? nameOf(value) : null);
    const WHAT = { block: 'hash of the block', tx: 'hash of the transaction', address: 'address' };
</script>

{#snippet text()}
    {#if name}<bdi class="name">{cut(printable(name), full ? 60 : 16)}</bdi>{/if}
    {#if full || !name}<span class="mono">{full ? value : shorten(value)}</span>{/if}
{/snippet}

<span class={['id', { full }]}>
    {#if link}<a href={linkTo(kind, value)} title={full ? undefined : value}>
            {@render text()}
        </a>{:else}{@render text()}{/if}
    {#if full}<Copy text={value} what={WHAT[kind]} />{/if}
</span>
