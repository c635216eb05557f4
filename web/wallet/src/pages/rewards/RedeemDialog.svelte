<!-- @component Shows what a reward costs, and redeems it at that price. -->
<script lang="ts">
    import { untrack } from 'svelte';
    import { Action } from '../../lib/action.svelte';
    import { fromUnits, toUnits } from '../../lib/amounts';
    import { toast } from '../../lib/feedback.svelte';
    import { t } from '../../lib/i18n.svelte';
    import type { Reward } from '../../lib/types';
    import ActionStatus from '../../ui/ActionStatus.svelte';
    import Amount from '../../ui/Amount.svelte';
    import Button from '../../ui/Button.svelte';
    import Dialog from '../../ui/Dialog.svelte';
    import Field from '../../ui/Field.svelte';
    import RewardImage from './RewardImage.svelte';

    interface Props {
        reward: Reward;
        balance: string;
        onredeemed: () => void;
        onclose: () => void;
    }
    let { reward, balance, onredeemed, onclose }: Props = $props();

    const action = new Action();
    // The balance falls before the dialog closes, so this is calculated only once.
    const remaining = untrack(() => fromUnits(toUnits(balance) - toUnits(reward.price)));
    let note = $state('');

    async function redeem() {
        const { id, name, price } = reward;
        if (await action.pay('/api/redemptions', { reward: id, price, note })) {
            toast(t('rewards.redeemed', { name }));
            if (!action.abandoned) {
                onredeemed();
            }
        }
    }
</script>

<Dialog title={t('rewards.confirm')} {onclose} onsubmit={redeem}>
    <div class="row">
        <div class="image"><RewardImage {reward} /></div>
        <div class="grow">
            <strong>{reward.name}</strong>
            <p class="small muted user-text">{reward.description}</p>
        </div>
    </div>
    <dl class="facts">
        <dt>{t('rewards.price')}</dt>
        <dd class="number"><Amount value={reward.price} /></dd>
        <dt>{t('rewards.remaining')}</dt>
        <dd class="number"><Amount value={remaining} /></dd>
    </dl>
    <Field
        label={t('rewards.note')}
        hint={t('rewards.noteHelp')}
        maxlength={280}
        readonly={action.busy}
        bind:value={note}
    />
    <ActionStatus {action} />
    {#snippet footer()}
        <Button onclick={onclose}>{t(action.busy ? 'action.close' : 'action.cancel')}</Button>
        <Button type="submit" variant="primary" busy={action.busy}>{t('rewards.redeem')}</Button>
    {/snippet}
</Dialog>

<style>
    .image {
        width: 4rem;
        height: 4rem;
        font-size: 2rem;
    }
    dl {
        padding-block: var(--space-3);
        border-block: 1px solid var(--border);
    }
</style>
