<!-- @component An amount with the coin's symbol. -->
<script lang="ts">
    import { coinSymbol, formatNumber } from '../lib/format';

    let { value, sign = '' }: { value: string; sign?: '' | '+' | '−' } = $props();
</script>

<span class="amount">{sign}{formatNumber(value)}&nbsp;<span class="symbol">{coinSymbol()}</span></span>

<style>
    .amount {
        font-weight: 650;
        font-variant-numeric: tabular-nums;
    }
    .symbol {
        font-size: max(0.5em, var(--text-xs));
        font-weight: 600;
        letter-spacing: 0.01em;
    }
</style>
