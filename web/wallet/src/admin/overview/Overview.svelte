<!-- @component The key figures, what needs attention, and the charts. -->
<script lang="ts">
    import { get } from '../../lib/api';
    import { coins, coinSymbol, formatNumber, valueName } from '../../lib/format';
    import { Resource } from '../../lib/loading.svelte';
    import Field from '../../ui/Field.svelte';
    import Loaded from '../../ui/Loaded.svelte';
    import Notice from '../../ui/Notice.svelte';
    import PageHeader from '../../ui/PageHeader.svelte';
    import { pollWhile } from '../changes.svelte';
    import { formatMonth } from '../months';
    import Figures from '../parts/Figures.svelte';
    import { sharedText, t } from '../text';
    import type { Overview } from '../types';
    import type { Waiting } from '../waiting';
    import Attention from './Attention.svelte';
    import ChartCard from './ChartCard.svelte';

    let { waiting }: { waiting: Resource<Waiting | undefined> } = $props();

    const PERIODS = [3, 6, 12, 24];
    /** A chart shows the largest values or departments, and its table shows all. */
    const BARS_MAX = 8;
    const POLL_MS = 3000;
    let period = $state('6');

    const overview = new Resource(() => get<Overview>('/api/admin/overview', { months: period }));
    pollWhile(() => overview.value?.catchingUp === true, POLL_MS, overview.reload);

    // Users who have left still count as givers, so the share could otherwise exceed 100%.
    const percent = (part: number, whole: number) => `${whole ? Math.min(100, Math.round((100 * part) / whole)) : 0}%`;
    const monthLabels = ({ months }: Overview) => months.map(({ month }) => formatMonth(month, { month: 'short' }));
    const largestFirst = <T extends { count: number }>(all: T[]) =>
        all.filter(({ count }) => count > 0).sort((one, other) => other.count - one.count);

    function figuresOf({ users, circulation, months }: Overview) {
        const { givers = 0, bonuses = 0, amount = '0' } = months.at(-1) ?? {};
        return [
            {
                label: t('overview.participation'),
                text: percent(givers, users),
                note: t('overview.givers', { count: givers }),
            },
            { label: t('overview.thanks'), text: formatNumber(bonuses), note: coins(amount) },
            { label: t('chart.circulation'), amount: circulation },
            { label: t('overview.users'), text: formatNumber(users) },
        ];
    }

    function barsOf(all: { name: string; count: number }[]) {
        const shown = all.slice(0, BARS_MAX);
        const series = [{ label: t('chart.thanks'), values: shown.map(({ count }) => count) }];
        return { kind: 'bars' as const, labels: shown.map(({ name }) => name), series };
    }
</script>

<PageHeader title={t('nav.overview')} description={t('overview.description')} />
<Loaded resource={overview} rows={1}>
    {#snippet children(data)}
        {#if data.catchingUp}<Notice tone="warn">{sharedText('state.behind')}</Notice>{/if}
        <Figures figures={figuresOf(data)} />
    {/snippet}
</Loaded>
<Attention {waiting} />
{#if overview.value}
    {const data = $derived(overview.value)}
    {const values = $derived(
        largestFirst(data.values).map((one) => ({
            ...one,
            name: valueName(one.value) || t('chart.noValue'),
        })),
    )}
    {const departments = $derived(
        largestFirst(data.departments).map((one) => ({
            ...one,
            name: one.department || t('department.none'),
        })),
    )}
    <div class="stack">
        <div class="row between">
            <h2>{t('overview.trends')}</h2>
            <Field
                label={t('overview.period')}
                hideLabel
                options={PERIODS.map((count) => ({ value: String(count), label: t('overview.months', { count }) }))}
                bind:value={period}
            />
        </div>
        <div class="columns" style:--column-width="22rem">
            <ChartCard
                title={t('chart.participation')}
                description={t('chart.participationText')}
                chart={{
                    kind: 'columns',
                    labels: monthLabels(data),
                    series: [
                        { label: t('chart.givers'), values: data.months.map(({ givers }) => givers) },
                        { label: t('chart.receivers'), values: data.months.map(({ receivers }) => receivers) },
                    ],
                }}
                columns={[t('column.month'), t('chart.givers'), t('chart.receivers'), t('chart.thanks')]}
                rows={data.months.map(({ month, givers, receivers, bonuses }) => [
                    formatMonth(month),
                    ...[givers, receivers, bonuses].map(formatNumber),
                ])}
            />
            <ChartCard
                title={t('chart.circulation')}
                description={t('chart.circulationText', { symbol: coinSymbol() })}
                chart={{
                    kind: 'line',
                    labels: monthLabels(data),
                    series: [
                        { label: coinSymbol(), values: data.months.map(({ circulation }) => Number(circulation)) },
                    ],
                }}
                columns={[t('column.month'), t('chart.given'), t('chart.circulation')]}
                rows={data.months.map(({ month, amount, circulation }) => [
                    formatMonth(month),
                    coins(amount),
                    coins(circulation),
                ])}
            />
            <ChartCard
                title={t('chart.values')}
                description={t('chart.valuesText')}
                chart={barsOf(values)}
                columns={[t('chart.value'), t('chart.thanks'), t('column.amount')]}
                rows={values.map(({ name, count, amount }) => [name, formatNumber(count), coins(amount)])}
            />
            <ChartCard
                title={t('chart.departments')}
                description={t('chart.departmentsText')}
                chart={barsOf(departments)}
                columns={[t('column.department'), t('chart.rate'), t('chart.thanks'), t('column.amount')]}
                rows={departments.map(({ name, users, givers, count, amount }) => [
                    name,
                    percent(givers, users),
                    formatNumber(count),
                    coins(amount),
                ])}
            />
        </div>
    </div>
{/if}
