<!-- @component The list of payroll batches. -->
<script lang="ts">
    import FileSpreadsheet from '@lucide/svelte/icons/file-spreadsheet';
    import Plus from '@lucide/svelte/icons/plus';
    import { get } from '../../lib/api';
    import { formatNumber } from '../../lib/format';
    import { PagedList } from '../../lib/loading.svelte';
    import Amount from '../../ui/Amount.svelte';
    import Badge from '../../ui/Badge.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Empty from '../../ui/Empty.svelte';
    import List from '../../ui/List.svelte';
    import PageHeader from '../../ui/PageHeader.svelte';
    import Time from '../../ui/Time.svelte';
    import { toneOf } from '../describe';
    import { batchLink } from '../links';
    import Table from '../parts/Table.svelte';
    import { t } from '../text';
    import type { Batch } from '../types';
    import UploadDialog from './UploadDialog.svelte';

    /** The API returns this many batches unless the list ends. */
    const PAGE_SIZE = 20;
    let isUploading = $state(false);

    const batches = new PagedList<Batch>(async (offset) => {
        const items = await get<Batch[]>('/api/admin/payrolls', { offset });
        return { items, next: items.length < PAGE_SIZE ? '' : String(Number(offset) + PAGE_SIZE) };
    });
</script>

<PageHeader title={t('nav.payroll')} description={t('payroll.description')}>
    <Button variant="primary" icon={Plus} onclick={() => (isUploading = true)}>{t('payroll.new')}</Button>
</PageHeader>
<Card flush>
    <List list={batches}>
        {#snippet empty()}<Empty icon={FileSpreadsheet} title={t('payroll.none')} text={t('payroll.help')} />{/snippet}
        {#snippet children(items)}
            <Table
                label={t('nav.payroll')}
                columns={[
                    t('payroll.name'),
                    t('column.status'),
                    { number: t('column.people') },
                    { number: t('column.total') },
                ]}
                {items}
            >
                {#snippet row(batch)}
                    <th scope="row">
                        <a href={batchLink(batch.name)}><strong>{batch.name}</strong></a>
                        <small>{batch.by} · <Time ms={batch.atMs} /></small>
                    </th>
                    <td><Badge tone={toneOf(batch.state)}>{t(`batch.${batch.state}`)}</Badge></td>
                    <td class="number" data-label={t('column.people')}>{formatNumber(batch.people)}</td>
                    <td class="number"><Amount value={batch.total} /></td>
                {/snippet}
            </Table>
        {/snippet}
    </List>
</Card>
{#if isUploading}<UploadDialog onclose={() => (isUploading = false)} />{/if}

<style>
    a:not(:hover) {
        text-decoration: none;
    }
</style>
