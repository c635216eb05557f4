<!-- @component A payment request. Its creator sees the link and the QR code, and other users can pay it. -->
<script lang="ts">
    import CircleCheck from '@lucide/svelte/icons/circle-check';
    import { Action } from '../lib/action.svelte';
    import { getIfFound, post } from '../lib/api';
    import { confirm } from '../lib/feedback.svelte';
    import { coins, formatDateTime, userDetails, userLabel } from '../lib/format';
    import { t } from '../lib/i18n.svelte';
    import { Resource } from '../lib/loading.svelte';
    import { wallet } from '../lib/state.svelte';
    import type { Me, PaymentRequest } from '../lib/types';
    import ActionStatus from '../ui/ActionStatus.svelte';
    import Amount from '../ui/Amount.svelte';
    import Avatar from '../ui/Avatar.svelte';
    import Button from '../ui/Button.svelte';
    import Card from '../ui/Card.svelte';
    import CopyField from '../ui/CopyField.svelte';
    import Empty from '../ui/Empty.svelte';
    import Loaded from '../ui/Loaded.svelte';
    import PageHeader from '../ui/PageHeader.svelte';
    import QrCode from './pay/QrCode.svelte';
    import RequestStatus from './pay/RequestStatus.svelte';

    let { id, me }: { id: string; me: Me } = $props();

    const action = new Action();
    const resource = new Resource(() => {
        void wallet.changes;
        return getIfFound<PaymentRequest>('/api/request', { id });
    });
    const isOwn = $derived(resource.value?.to.id === me.person.id);
    const link = $derived(`${location.origin}/#/pay/${id}`);
    /** The time at which the user paid on this page, or 0. */
    let paidMs = $state(0);

    async function pay() {
        if (await action.pay('/api/requests/pay', { id })) {
            paidMs = Date.now();
        }
        await resource.reload();
    }

    async function cancel() {
        const verb = isOwn ? 'cancel' : 'decline';
        const question = {
            title: t(`request.${verb}Title`),
            body: t('request.cancelText'),
            action: t(`request.${verb}`),
        };
        if (await confirm({ ...question, danger: true })) {
            await action.run(() => post('/api/requests/cancel', { id }));
            await resource.reload();
        }
    }
</script>

<div class="request stack">
    <PageHeader title={t('request.title')} back={isOwn ? '#/pay?tab=request' : '#/pay'} />
    <Card>
        <Loaded {resource} rows={2}>
            {#snippet children(request)}
                {#if request}
                    <div class="summary">
                        <Avatar user={request.to} size={56} />
                        <p><strong>{t('request.payee', { name: request.to.name })}</strong></p>
                        <p class="small muted">{userDetails(request.to)}</p>
                        <p class="figure"><Amount value={request.amount} /></p>
                        {#if request.note}<p class="user-text">{request.note}</p>{/if}
                        {#if request.payer && request.payer.id !== me.person.id}
                            <p class="small muted">{t('request.askedOf', { name: userLabel(request.payer) })}</p>
                        {/if}
                        {#if !paidMs && (isOwn || request.status !== 'open')}<RequestStatus {request} />{/if}
                    </div>
                    <ActionStatus {action} />
                    {#if paidMs}
                        <div class="receipt" role="status" tabindex="-1" {@attach (element) => element.focus()}>
                            <CircleCheck size={32} />
                            <strong>{t('request.done')}</strong>
                            <span class="small">{formatDateTime(paidMs)}</span>
                        </div>
                        <Button href="#/home">{t('request.home')}</Button>
                    {:else if request.status === 'open' && isOwn}
                        <QrCode text={link} label={t('request.qr')} />
                        <p class="help small muted">{t('request.share')}</p>
                        <CopyField text={link} />
                        <Button variant="ghost" busy={action.busy} onclick={cancel}>{t('request.cancel')}</Button>
                    {:else if action.busy || (request.status === 'open' && (request.payer ?? me.person).id === me.person.id)}
                        <Button variant="primary" busy={action.busy} onclick={pay}>
                            {t('request.pay', { amount: coins(request.amount) })}
                        </Button>
                        <p class="help small muted">{t('request.balance', { amount: coins(me.balance) })}</p>
                        {#if request.payer && !action.busy}<Button variant="ghost" onclick={cancel}>
                                {t('request.decline')}
                            </Button>{/if}
                    {/if}
                {:else}
                    <Empty title={t('request.missing')} text={t('request.missingText')} />
                {/if}
            {/snippet}
        </Loaded>
    </Card>
</div>

<style>
    .request {
        width: 100%;
        max-width: 30rem;
        margin-inline: auto;
    }
    .summary,
    .receipt {
        display: grid;
        justify-items: center;
        gap: var(--space-1);
        text-align: center;
    }
    .figure {
        margin-top: var(--space-2);
        font-size: 2.5rem;
        letter-spacing: -0.02em;
        line-height: 1.2;
    }
    .receipt {
        padding: var(--space-4);
        border-radius: var(--radius);
        background: var(--good-soft);
        color: var(--good);
    }
    .help {
        text-align: center;
    }
</style>
