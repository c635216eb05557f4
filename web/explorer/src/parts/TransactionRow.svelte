<script lang="ts">
    import { methodOf } from '../abi/saved.svelte';
    import type { Transaction } from '../node/types';
    import { ether } from '../../../shared/numbers';
    import { cut } from '../../../shared/plain';
    import Ago from '../../../shared/Ago.svelte';
    import Id from './Id.svelte';

    let { transaction: t, time }: { transaction: Transaction; time?: number | null } = $props();
    const method = $derived(methodOf(t.to, t.input));
</script>

<li class="row">
    <p>
        <span><Id kind="tx" value={t.hash} /></span><span class="muted">
            {#if time !== undefined}<Ago {time} />{/if}
        </span>
    </p>
    <p>
        <span>
            <Id kind="address" value={t.from} />
            {#if t.to}
                <span class="muted"><span aria-hidden="true">→</span><span class="sr">to</span></span>
                <Id kind="address" value={t.to} />
            {/if}
        </span>
        <span>
            {#if BigInt(t.value) > 0n || !method}{ether(t.value)}{:else}<span class="method">
                    {cut(method, 22)}
                </span>{/if}
        </span>
    </p>
</li>
