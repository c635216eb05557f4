<script lang="ts">
    import { groupDigits } from '../actions.svelte';
    import { wallet } from '../api.svelte';

    let { value }: { value: string } = $props();
</script>

<span class="amount">
    {groupDigits(value)}
    <span class="muted">{wallet.start?.coin.symbol}</span>
</span>
