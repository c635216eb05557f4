<!-- @component The allowance schedule, its overrides, and the actions that apply at once. -->
<script lang="ts">
    import { toUnits } from '../../lib/amounts';
    import { formatTime } from '../../lib/format';
    import { Resource } from '../../lib/loading.svelte';
    import { wallet } from '../../lib/state.svelte';
    import type { User } from '../../lib/types';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Choices from '../../ui/Choices.svelte';
    import Loaded from '../../ui/Loaded.svelte';
    import Notice from '../../ui/Notice.svelte';
    import PageHeader from '../../ui/PageHeader.svelte';
    import UserPicker from '../../ui/UserPicker.svelte';
    import { editable } from '../amounts';
    import { pollWhile, reloading } from '../changes.svelte';
    import { sentence } from '../describe';
    import AmountField from '../parts/AmountField.svelte';
    import Figures from '../parts/Figures.svelte';
    import PlanDialog from '../parts/PlanDialog.svelte';
    import Setting from '../parts/Setting.svelte';
    import { ask } from '../plan.svelte';
    import { t } from '../text';
    import type { Schedule } from '../types';
    import Overrides from './Overrides.svelte';
    import { getSchedule, planGrant, planPeriod, planSchedule } from './plans';

    const POLL_MS = 2000;
    const GRANT_USERS_MAX = 20;
    const INTERVALS = ['monthly', 'weekly', 'off'] as const;

    const schedule = reloading(new Resource(getSchedule));
    pollWhile(() => (schedule.value?.pending ?? 0) > 0, POLL_MS, schedule.reload);
    const current = $derived(schedule.value);
    const timeZone = $derived(wallet.company?.timeZone ?? 'UTC');
    const scheduleTitle = $derived(t(current?.interval === 'off' ? 'schedule.setUp' : 'schedule.change'));

    let dialog = $state<'schedule' | 'grant'>();
    let interval = $state<Schedule['interval']>('monthly');
    let amount = $state('');
    let audience = $state<'everyone' | 'selected'>('everyone');
    let users = $state<User[]>([]);

    function editSchedule(before: Schedule) {
        interval = before.interval === 'off' ? 'monthly' : before.interval;
        [dialog, amount] = ['schedule', toUnits(before.amount) > 0n ? editable(before.amount) : ''];
    }
    function grant() {
        [dialog, amount, audience, users] = ['grant', '', 'everyone', []];
    }
    const onclose = () => (dialog = undefined);
    const dayOf = (ms: number) => formatTime(ms, { month: 'short', day: 'numeric', weekday: 'short', timeZone });
</script>

<PageHeader title={t('nav.allowances')} description={t('allowances.description')}>
    {#if current}<Button variant="primary" onclick={() => editSchedule(current)}>{scheduleTitle}</Button>{/if}
</PageHeader>
<Loaded resource={schedule} rows={1}>
    {#snippet children(shown)}
        {#if shown.failure}<Notice tone="bad">{t('schedule.failure')} {sentence(shown.failure)}</Notice>{/if}
        {#if shown.pending > 0}<Notice>{t('schedule.pending', { count: shown.pending })}</Notice>{/if}
        {#if shown.interval === 'off'}
            <Notice tone="warn">{t('schedule.off')}</Notice>
        {:else}
            <Figures
                figures={[
                    { label: t('schedule.amount'), amount: shown.amount, note: t(`interval.${shown.interval}`) },
                    {
                        label: t('schedule.total'),
                        amount: shown.total,
                        note: t('count.people', { count: shown.users }),
                    },
                    {
                        label: t('schedule.next'),
                        text: dayOf(shown.renewsMs),
                        note: t('schedule.midnight', { zone: timeZone }),
                    },
                    { label: t('schedule.last'), text: shown.lastRenewalMs ? dayOf(shown.lastRenewalMs) : '–' },
                ]}
            />
        {/if}
    {/snippet}
</Loaded>
<Overrides />
<Card flush title={t('manual.title')} description={t('manual.description')}>
    <ul class="rows">
        <Setting title={t('grant.title')} text={t('grant.text')}>
            <Button small onclick={grant}>{t('grant.button')}</Button>
        </Setting>
        <Setting title={t('period.title')} text={t('period.text')}>
            <Button small onclick={() => ask(t('period.title'), planPeriod)}>{t('period.button')}</Button>
        </Setting>
    </ul>
</Card>

{#if dialog === 'schedule' && current}
    <PlanDialog title={scheduleTitle} plan={() => planSchedule(current, interval, amount)} {onclose}>
        <Choices
            label={t('schedule.interval')}
            options={INTERVALS.map((value) => ({ value, label: t(`interval.${value}`) }))}
            bind:value={interval}
        />
        {#if interval !== 'off'}
            <AmountField label={t('schedule.amount')} hint={t('schedule.hint')} autofocus bind:value={amount} />
        {/if}
    </PlanDialog>
{:else if dialog === 'grant'}
    <PlanDialog
        title={t('grant.title')}
        plan={() => planGrant(amount, audience === 'selected' ? users : undefined)}
        {onclose}
    >
        <Choices
            label={t('override.for')}
            options={(['everyone', 'selected'] as const).map((value) => ({ value, label: t(`grant.${value}`) }))}
            bind:value={audience}
        />
        {#if audience === 'selected'}<UserPicker label={t('nav.users')} admin max={GRANT_USERS_MAX} bind:users />{/if}
        <AmountField label={t('schedule.amount')} autofocus bind:value={amount} />
    </PlanDialog>
{/if}
