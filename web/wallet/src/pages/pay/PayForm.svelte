<!-- @component Sends coins from the user's balance to a colleague. The route's field `to` selects the recipient. -->
<script lang="ts">
    import Send from '@lucide/svelte/icons/send';
    import { Action } from '../../lib/action.svelte';
    import { get } from '../../lib/api';
    import { toast } from '../../lib/feedback.svelte';
    import { coins, coinSymbol } from '../../lib/format';
    import { t } from '../../lib/i18n.svelte';
    import { Resource } from '../../lib/loading.svelte';
    import { route } from '../../lib/router.svelte';
    import type { Payment, User } from '../../lib/types';
    import ActionStatus from '../../ui/ActionStatus.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Field from '../../ui/Field.svelte';
    import UserPicker from '../../ui/UserPicker.svelte';
    import { suggestColleagues } from '../thanks/thanks.svelte';

    let { userId }: { userId: string } = $props();

    const action = new Action();
    const id = $derived(userId);
    const colleagues = new Resource(() => suggestColleagues(id));
    let form: HTMLFormElement;
    let to = $state<User[]>([]);
    let amount = $state('');
    let message = $state('');

    if (route.query('to')) {
        void action.run(async () => (to = [await get<User>('/api/profile', { person: route.query('to') })]));
    }

    async function send(event: SubmitEvent) {
        event.preventDefault();
        const [recipient] = to;
        if (!recipient) {
            action.error = t('picker.required');
            return;
        }
        const body = { to: recipient.id, amount, ...(message ? { message } : {}) };
        const payment = await action.pay<Payment>('/api/payments', body);
        if (payment) {
            toast(t('pay.sent', { amount: coins(payment.amount), name: recipient.name }));
            [to, amount, message] = [[], '', ''];
        }
    }
</script>

<Card>
    <form class="stack" onsubmit={send} bind:this={form}>
        <fieldset class="stack" inert={action.busy}>
            <UserPicker
                label={t('form.to')}
                suggestions={colleagues.value}
                onpick={() => form.querySelector('input')?.focus()}
                bind:users={to}
            />
            <Field label={t('form.amount')} inputmode="decimal" required suffix={coinSymbol()} bind:value={amount} />
            <Field label={t('pay.message')} hint={t('pay.private')} maxlength={280} bind:value={message} />
        </fieldset>
        <ActionStatus {action} />
        <Button type="submit" variant="primary" icon={Send} busy={action.busy}>{t('pay.submit')}</Button>
    </form>
</Card>
