<!-- @component The lines of a payroll file, each with its result. -->
<script lang="ts">
    import { coins } from '../../lib/format';
    import Amount from '../../ui/Amount.svelte';
    import Badge from '../../ui/Badge.svelte';
    import { sentence, toneOf } from '../describe';
    import Table from '../parts/Table.svelte';
    import { t } from '../text';
    import type { Line } from '../types';

    let { items }: { items: Line[] } = $props();
</script>

<Table
    label={t('payroll.lines')}
    columns={[t('column.user'), t('payroll.line'), { number: t('column.amount') }, t('column.result')]}
    {items}
>
    {#snippet row(line)}
        <th scope="row">
            <strong><bdi>{line.name || line.email || '–'}</bdi></strong>
            {#if line.name}<small>{line.email}</small>{/if}
        </th>
        <td data-label={t('payroll.line')}>{line.line || '–'}</td>
        <td class="number">
            {#if line.state !== 'invalid' && line.line}<Amount value={line.amount} />{/if}
            {#if line.summed > 1}<small>{t('line.summed', { count: line.summed })}</small>{/if}
            {#if line.change}<small>{t(`change.${line.change}`, { amount: coins(line.previous || '0') })}</small>{/if}
        </td>
        <td class={{ wide: line.problem || line.failure }}>
            <Badge tone={toneOf(line.state)}>{t(`line.${line.state}`)}</Badge>
            {#if line.conflict}<small class="problem">{t('line.alreadyPaid', { amount: coins(line.paid) })}</small>{/if}
            {#if line.duplicate}<small class="problem">{t('line.duplicates')}</small>{/if}
            {#if line.problem || line.failure}<small>{sentence(line.problem || line.failure)}</small>{/if}
        </td>
    {/snippet}
</Table>
