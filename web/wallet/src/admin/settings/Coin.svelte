<!-- @component Decides about leavers' coins, and pauses or resumes all payments. -->
<script lang="ts">
    import { wallet } from '../../lib/state.svelte';
    import type { Company } from '../../lib/types';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Setting from '../parts/Setting.svelte';
    import { ask } from '../plan.svelte';
    import { sharedText, t } from '../text';

    let { company }: { company: Company } = $props();

    const other = $derived(company.leaverBalance === 'keep' ? 'burn' : 'keep');
    const control = $derived(wallet.me?.paused ? 'resume' : 'pause');

    const changeLeavers = (leaverBalance: Company['leaverBalance']) =>
        ask(t('leavers.title'), () => ({
            summary: t(`leavers.${leaverBalance}.summary`, { days: company.leaverGraceDays }),
            button: t(`leavers.${leaverBalance}.button`),
            danger: leaverBalance === 'burn',
            path: '/api/admin/company',
            body: { leaverBalance },
            done: sharedText('state.saved'),
            ondone: () => (wallet.company = { ...company, leaverBalance }),
        }));

    const changePause = (action: 'pause' | 'resume') =>
        ask(t(`${action}.button`), () => ({
            summary: t(`${action}.summary`),
            approval: { needed: false },
            button: t(`${action}.button`),
            danger: action === 'pause',
            path: `/api/admin/${action}`,
            body: {},
            movesCoins: true,
            done: t(`${action}.done`),
        }));
</script>

<Card flush>
    <h2 class="visually-hidden">{t('settings.coin')}</h2>
    <ul class="rows">
        <Setting
            title={t('leavers.title')}
            text={t(`leavers.${company.leaverBalance}`, { days: company.leaverGraceDays })}
        >
            <Button small onclick={() => changeLeavers(other)}>{t(`leavers.${other}.button`)}</Button>
        </Setting>
        <Setting title={t(`${control}.title`)} text={t(`${control}.text`)}>
            <Button small variant={control === 'pause' ? 'secondary' : 'primary'} onclick={() => changePause(control)}>
                {t(`${control}.button`)}
            </Button>
        </Setting>
    </ul>
</Card>
