<script lang="ts">
    import { wallet } from '../api.svelte';

    let { value }: { value: string } = $props();

    // Format the amount as a string, because a JavaScript number would lose digits.
    const [whole = '', fraction] = $derived(value.split('.'));
</script>

<span class="amount">
    {whole.replace(/\B(?=(\d{3})+$)/g, ',')}{fraction ? `.${fraction}` : ''}
    <span class="muted">{wallet.start?.coin.symbol}</span>
</span>
