<!-- @component A chart, and a button that shows its numbers as a table instead. -->
<script lang="ts">
    import ChartColumn from '@lucide/svelte/icons/chart-column';
    import TableIcon from '@lucide/svelte/icons/table-2';
    import { theme } from '../../lib/theme.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Empty from '../../ui/Empty.svelte';
    import { t } from '../text';
    import type { ChartData } from './chart';

    interface Props {
        title: string;
        description: string;
        chart: ChartData;
        /** The table's headings and rows. The first cell of a row is its heading. */
        columns: string[];
        rows: string[][];
    }
    let { title, description, chart, columns, rows }: Props = $props();

    let isTable = $state(false);
    let library = $state.raw<typeof import('./chart')>();
    import('./chart').then(
        (loaded) => (library = loaded),
        () => (isTable = true),
    );

    function draw(canvas: HTMLCanvasElement) {
        void [theme.dark, theme.accent];
        return library?.drawChart(canvas, chart);
    }
</script>

<Card {title} {description}>
    {#snippet actions()}
        {#if rows.length > 0}
            <Button
                small
                variant="ghost"
                icon={isTable ? ChartColumn : TableIcon}
                label={t(isTable ? 'chart.showChart' : 'chart.showTable', { title })}
                onclick={() => (isTable = !isTable)}
            />
        {/if}
    {/snippet}
    {#if rows.length === 0}
        <Empty icon={ChartColumn} title={t('chart.none')} />
    {:else if isTable}
        <table aria-label={title}>
            <thead>
                <tr>
                    {#each columns as column, index (index)}<th scope="col" class={{ number: index }}>
                            {column}
                        </th>{/each}
                </tr>
            </thead>
            <tbody>
                {#each rows as [heading, ...cells], index (index)}
                    <tr>
                        <th scope="row">{heading}</th>
                        {#each cells as cell, at (at)}<td class="number">{cell}</td>{/each}
                    </tr>
                {/each}
            </tbody>
        </table>
    {:else}
        <div class="chart" role="img" aria-label={t('chart.label', { title })}><canvas {@attach draw}></canvas></div>
    {/if}
</Card>

<style>
    .chart {
        position: relative;
        height: 13rem;
    }
    canvas {
        position: absolute;
    }
    th,
    td {
        padding: var(--space-2) var(--space-1);
        font-size: var(--text-sm);
    }
    thead th {
        white-space: normal;
    }
    tbody th {
        font-weight: 500;
        overflow-wrap: anywhere;
    }
</style>
