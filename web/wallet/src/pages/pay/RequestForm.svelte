<!-- @component Creates a payment request and opens its page. -->
<script lang="ts">
    import QrCode from '@lucide/svelte/icons/qr-code';
    import { Action } from '../../lib/action.svelte';
    import { post } from '../../lib/api';
    import { coinSymbol } from '../../lib/format';
    import { t } from '../../lib/i18n.svelte';
    import { navigate } from '../../lib/router.svelte';
    import type { PaymentRequest, User } from '../../lib/types';
    import ActionStatus from '../../ui/ActionStatus.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Field from '../../ui/Field.svelte';
    import Switch from '../../ui/Switch.svelte';
    import UserPicker from '../../ui/UserPicker.svelte';

    const action = new Action();
    let amount = $state('');
    let note = $state('');
    let payers = $state<User[]>([]);
    let reusable = $state(false);

    async function create(event: SubmitEvent) {
        event.preventDefault();
        const body = { amount, note, reusable, payer: reusable ? undefined : payers[0]?.id };
        const request = await action.run(() => post<PaymentRequest>('/api/requests', body, crypto.randomUUID()));
        if (request) {
            navigate(`#/pay/${request.id}`);
        }
    }
</script>

<Card>
    <form class="stack" onsubmit={create}>
        <Field label={t('form.amount')} inputmode="decimal" required suffix={coinSymbol()} bind:value={amount} />
        <Field label={t('request.note')} placeholder={t('request.notePlaceholder')} maxlength={280} bind:value={note} />
        <Switch label={t('request.reusable')} hint={t('request.reusableHelp')} bind:checked={reusable} />
        {#if !reusable}<UserPicker label={t('request.payer')} bind:users={payers} />{/if}
        <ActionStatus {action} />
        <Button type="submit" variant="primary" icon={QrCode} busy={action.busy}>{t('request.create')}</Button>
    </form>
</Card>
