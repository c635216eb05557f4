<!-- @component The redemptions, which an administrator marks as fulfilled or refunds. -->
<script lang="ts">
    import PackageCheck from '@lucide/svelte/icons/package-check';
    import { toUnits } from '../../lib/amounts';
    import { coins } from '../../lib/format';
    import { paged } from '../../lib/loading.svelte';
    import type { Redemption } from '../../lib/types';
    import Amount from '../../ui/Amount.svelte';
    import Badge from '../../ui/Badge.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Choices from '../../ui/Choices.svelte';
    import Empty from '../../ui/Empty.svelte';
    import Field from '../../ui/Field.svelte';
    import List from '../../ui/List.svelte';
    import Person from '../../ui/Person.svelte';
    import Time from '../../ui/Time.svelte';
    import { reloading } from '../changes.svelte';
    import { sentence } from '../describe';
    import PlanDialog from '../parts/PlanDialog.svelte';
    import Table from '../parts/Table.svelte';
    import Toolbar from '../parts/Toolbar.svelte';
    import { approvalFor, ask, type Fact, type Plan } from '../plan.svelte';
    import { t } from '../text';

    const FILTERS = ['open', 'fulfilled', 'refunded', 'all'] as const;
    const TONES = {
        paying: 'neutral',
        failed: 'bad',
        open: 'warn',
        fulfilled: 'good',
        refunding: 'neutral',
        refunded: 'neutral',
    } as const;

    let filter = $state<(typeof FILTERS)[number]>('open');
    let refunding = $state.raw<Redemption>();
    let reason = $state('');
    const redemptions = reloading(
        paged<Redemption>('/api/admin/redemptions', () => ({ status: filter === 'all' ? '' : filter })),
    );

    const factsOf = ({ user, reward, price }: Redemption): Fact[] => [
        [t('column.user'), user],
        [t('column.reward'), reward.name],
        [t('column.amount'), coins(price)],
    ];
    const planFulfillment = (one: Redemption): Plan => ({
        summary: t('fulfill.summary'),
        facts: [...factsOf(one), [t('redemption.note'), one.note]],
        button: t('fulfill.title'),
        path: '/api/admin/redemptions/fulfill',
        body: { id: one.id },
        done: t('fulfill.done'),
    });
    const planRefund = async (one: Redemption): Promise<Plan> => ({
        summary: t('refund.summary'),
        facts: [...factsOf(one), [t('field.reason'), reason]],
        warning: one.status === 'fulfilled' ? t('refund.fulfilled') : '',
        approval: one.status === 'fulfilled' ? await approvalFor(toUnits(one.price)) : { needed: false },
        button: t('refund.button', { amount: coins(one.price) }),
        danger: true,
        path: '/api/admin/redemptions/refund',
        body: { id: one.id, reason },
        movesCoins: true,
        done: t('refund.done'),
    });
</script>

<Card flush>
    <Toolbar>
        <Choices
            label={t('column.status')}
            hideLabel
            options={FILTERS.map((value) => ({ value, label: t(`redemption.${value}`) }))}
            bind:value={filter}
        />
    </Toolbar>
    <List list={redemptions}>
        {#snippet empty()}
            <Empty icon={PackageCheck} title={t(filter === 'open' ? 'redemption.noneOpen' : 'redemption.none')} />
        {/snippet}
        {#snippet children(items)}
            <Table
                label={t('rewards.redemptions')}
                columns={[t('column.user'), t('column.reward'), { number: t('reward.price') }, t('column.status')]}
                actions
                {items}
                key={(one) => one.id}
            >
                {#snippet row(one)}
                    {const failure = $derived(one.refundFailure || (one.status === 'failed' && one.failure))}
                    <th scope="row"><Person user={one.user} /></th>
                    <td class="wide">
                        <strong>{one.reward.emoji} {one.reward.name}</strong>
                        <small><Time ms={one.atMs} />{one.note && ` · ${one.note}`}</small>
                        {#if one.reason}<small>{t('moderation.reason', { reason: one.reason })}</small>{/if}
                        {#if failure}<small class="problem">{sentence(failure)}</small>{/if}
                    </td>
                    <td class="number"><Amount value={one.price} /></td>
                    <td><Badge tone={TONES[one.status]}>{t(`redemption.${one.status}`)}</Badge></td>
                    <td class="actions">
                        <div>
                            {#if one.status === 'open' || one.status === 'fulfilled'}
                                <Button small variant="ghost" onclick={() => ([refunding, reason] = [one, ''])}>
                                    {t('refund.open')}
                                </Button>
                            {/if}
                            {#if one.status === 'open'}
                                <Button small onclick={() => ask(t('fulfill.title'), () => planFulfillment(one))}>
                                    {t('fulfill.open')}
                                </Button>
                            {/if}
                        </div>
                    </td>
                {/snippet}
            </Table>
        {/snippet}
    </List>
</Card>
{#if refunding}
    {const one = $derived(refunding)}
    <PlanDialog title={t('refund.title')} plan={() => planRefund(one)} onclose={() => (refunding = undefined)}>
        <Person user={one.user} />
        <Field
            label={t('field.reason')}
            hint={t('refund.hint')}
            rows={3}
            required
            maxlength={280}
            data-autofocus
            bind:value={reason}
        />
    </PlanDialog>
{/if}
