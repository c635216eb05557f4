<!-- @component Asks for a reason, shows what reversing some transactions will do, and reverses them. -->
<script lang="ts">
    import { toUnits } from '../../lib/amounts';
    import { get } from '../../lib/api';
    import { coins } from '../../lib/format';
    import Field from '../../ui/Field.svelte';
    import { formatUnits } from '../amounts';
    import { sentence } from '../describe';
    import { approvalFor, type Fact, type Plan } from '../plan.svelte';
    import { t } from '../text';
    import type { ReversalPreview } from '../types';
    import PlanDialog from './PlanDialog.svelte';

    let { transactions, onclose }: { transactions: string[]; onclose: () => void } = $props();

    let reason = $state('');

    const preview = async (transaction: string) => ({
        transaction,
        ...(await get<ReversalPreview>('/api/admin/reversal', { transaction })),
    });
    const problemOf = ({ to, problem }: ReversalPreview) => (to ? `${to.name}: ` : '') + sentence(problem);

    async function plan(): Promise<Plan> {
        const all = await Promise.all(transactions.map(preview));
        const possible = all.filter((one) => one.possible);
        const problems = all.filter((one) => !one.possible).map(problemOf);
        const [first] = possible;
        if (!first) {
            throw new Error(problems.join(' '));
        }
        const total = possible.reduce((sum, one) => sum + toUnits(one.amount), 0n);
        const approval = await approvalFor(total);
        const isBonus = first.kind === 'bonus';
        return {
            summary: t(isBonus ? 'reverse.bonus' : 'reverse.transfer'),
            facts: [
                ...possible.map(({ to }): Fact => [t('reverse.from'), to ?? '']),
                [t('reverse.to'), (!isBonus && first.from) || ''],
                [t('reverse.each'), possible.length > 1 ? coins(first.amount) : ''],
                [t('column.amount'), formatUnits(total)],
                [t('field.reason'), reason],
            ],
            warning: problems.length > 0 ? `${t('reverse.skipped')} ${problems.join(' ')}` : '',
            approval: { ...approval, needed: approval.needed || possible.some((one) => one.needsApproval) },
            button: t('reverse.button', { amount: formatUnits(total) }),
            danger: true,
            path: '/api/admin/reversals',
            body: { transactions: possible.map((one) => one.transaction), reason },
            movesCoins: true,
            done: t('reverse.done'),
        };
    }
</script>

<PlanDialog title={t('reverse.title')} {plan} {onclose}>
    <Field
        label={t('field.reason')}
        hint={t('reverse.hint')}
        rows={3}
        required
        maxlength={280}
        data-autofocus
        bind:value={reason}
    />
</PlanDialog>
