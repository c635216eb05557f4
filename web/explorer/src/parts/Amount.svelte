<script lang="ts">
    // Shows the amount of a token event in the token's unit.
    import { movedBy, type Decoded } from '../abi/decode';
    import { tokenAt, type Token } from '../node/token';
    import type { Log } from '../node/types';
    import { amount } from '../../../shared/numbers';

    let { log, event }: { log: Log; event: Decoded | null } = $props();
    const moved = $derived(movedBy(log, event));
    let token = $state.raw<Token | null>(null);

    $effect(() => {
        if (moved)
            tokenAt(log.address).then(
                (found) => {
                    token = found;
                },
                () => {
                    /* The raw amount is shown anyway. */
                },
            );
    });
</script>

{#if moved && token}<span class="amount">{amount(moved, token.decimals)} <bdi>{token.symbol}</bdi></span>{/if}
