<!--
    @component A table that becomes a list of rows where it is narrow. There, the row's heading and a cell with the class
    `wide` take a line each, and a cell shows its `data-label`. A cell with the class `actions` holds buttons.
-->
<script lang="ts" generics="T">
    import type { Snippet } from 'svelte';
    import { t } from '../text';

    interface Props {
        label: string;
        /** The headings. A column of numbers has the form {number: heading}. */
        columns: (string | { number: string })[];
        /** Adds a column for buttons. */
        actions?: boolean;
        items: T[];
        key?: (item: T) => string;
        row: Snippet<[T]>;
    }
    let { label, columns, actions = false, items, key, row }: Props = $props();
</script>

<div class="table">
    <table aria-label={label}>
        <thead>
            <tr>
                {#each columns as column, index (index)}
                    {#if typeof column === 'string'}<th scope="col">{column}</th>
                    {:else}<th scope="col" class="number">{column.number}</th>{/if}
                {/each}
                {#if actions}<th scope="col"><span class="visually-hidden">{t('column.actions')}</span></th>{/if}
            </tr>
        </thead>
        <tbody>
            {#each items as item, index (key?.(item) ?? index)}<tr>{@render row(item)}</tr>{/each}
        </tbody>
    </table>
</div>

<style>
    .table {
        position: relative;
        container-type: inline-size;
    }
    tbody :global {
        th,
        .wide {
            font-weight: 400;
            overflow-wrap: anywhere;
        }
        small {
            display: block;
            color: var(--text-muted);
            font-size: var(--text-sm);
        }
        small.problem {
            color: var(--bad);
        }
        .actions > div {
            display: flex;
            justify-content: flex-end;
            gap: var(--space-2);
        }
        :is(.nowrap, .actions, time),
        td > .badge {
            white-space: nowrap;
        }
    }
    @container (max-width: 44rem) {
        table,
        tbody {
            display: block;
        }
        thead {
            position: absolute;
            width: 1px;
            height: 1px;
            overflow: hidden;
            clip-path: inset(50%);
        }
        tbody tr {
            display: flex;
            flex-wrap: wrap;
            align-items: center;
            gap: var(--space-2) var(--space-3);
            padding: var(--space-3) var(--space-4);
        }
        tbody tr:first-child {
            border-top: 0;
        }
        tbody :global {
            :is(th, td) {
                min-width: 0;
                padding: 0;
                text-align: start;
            }
            td {
                font-size: var(--text-sm);
            }
            :is(th, .wide) {
                flex-basis: 100%;
            }
            :is(td:empty, td.actions:not(:has(button, a))) {
                display: none;
            }
            [data-label]::before {
                content: attr(data-label) ' ';
                color: var(--text-muted);
            }
            .actions {
                margin-inline-start: auto;
            }
            .actions > div {
                flex-wrap: wrap;
            }
        }
    }
</style>
