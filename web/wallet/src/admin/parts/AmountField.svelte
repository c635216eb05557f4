<!-- @component A required input for an amount of coins. -->
<script lang="ts">
    import { coinSymbol } from '../../lib/format';
    import Field from '../../ui/Field.svelte';

    interface Props {
        label: string;
        value: string;
        hint?: string;
        autofocus?: boolean;
    }
    let { label, value = $bindable(), hint, autofocus }: Props = $props();
</script>

<Field
    {label}
    {hint}
    required
    inputmode="decimal"
    maxlength={80}
    suffix={coinSymbol()}
    data-autofocus={autofocus || undefined}
    bind:value
/>
