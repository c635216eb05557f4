<!-- @component Adds a reward to the catalog, or changes one. -->
<script lang="ts">
    import { untrack } from 'svelte';
    import { post } from '../../lib/api';
    import { toast } from '../../lib/feedback.svelte';
    import type { Reward } from '../../lib/types';
    import Field from '../../ui/Field.svelte';
    import PictureInput from '../../ui/PictureInput.svelte';
    import Switch from '../../ui/Switch.svelte';
    import { editable, readAmount, toAmount } from '../amounts';
    import AmountField from '../parts/AmountField.svelte';
    import FormDialog from '../parts/FormDialog.svelte';
    import { sharedText, t } from '../text';

    let { reward, onclose }: { reward: Reward | null; onclose: () => void } = $props();

    const before = untrack(() => reward);
    const stockBefore = String(before?.stock ?? '');
    const idempotencyKey = before ? '' : crypto.randomUUID();
    const form = $state({
        name: before?.name ?? '',
        description: before?.description ?? '',
        emoji: before?.emoji ?? '🎁',
        price: editable(before?.price ?? ''),
        stock: stockBefore,
        active: before?.active ?? true,
        picture: undefined as string | undefined,
    });

    async function save() {
        const price = toAmount(readAmount(form.price));
        // Users may have redeemed the reward meanwhile, so an unchanged stock is not sent.
        const stock = before && form.stock === stockBefore ? undefined : form.stock.normalize('NFKC').trim();
        await post('/api/admin/rewards', { ...form, id: before?.id, price, stock }, idempotencyKey);
        toast(sharedText('state.saved'));
    }
</script>

<FormDialog title={t(before ? 'reward.edit' : 'reward.add')} {save} {onclose}>
    <div class="name">
        <Field label={t('reward.name')} required maxlength={100} data-autofocus bind:value={form.name} />
        <Field label={t('reward.emoji')} maxlength={16} bind:value={form.emoji} />
    </div>
    <Field label={t('reward.description')} rows={2} maxlength={1000} bind:value={form.description} />
    <div class="columns" style:--column-width="8rem">
        <AmountField label={t('reward.price')} bind:value={form.price} />
        <Field
            label={t('reward.stock')}
            inputmode="numeric"
            placeholder={t('reward.unlimited')}
            bind:value={form.stock}
        />
    </div>
    <PictureInput label={t('reward.picture')} current={before?.picture ?? ''} size={640} bind:value={form.picture} />
    <Switch label={t('reward.active')} hint={t('reward.activeHint')} bind:checked={form.active} />
</FormDialog>

<style>
    .name {
        display: grid;
        grid-template-columns: minmax(0, 1fr) 4.5rem;
        gap: var(--space-4);
    }
</style>
