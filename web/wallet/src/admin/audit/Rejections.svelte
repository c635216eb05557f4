<!-- @component The requests that the wallet rejected, counted by hour, reason and user. -->
<script lang="ts">
    import ShieldCheck from '@lucide/svelte/icons/shield-check';
    import { get } from '../../lib/api';
    import { formatDateTime, formatNumber } from '../../lib/format';
    import { PagedList } from '../../lib/loading.svelte';
    import type { Rejection } from '../../lib/types';
    import Card from '../../ui/Card.svelte';
    import Empty from '../../ui/Empty.svelte';
    import List from '../../ui/List.svelte';
    import { sentence } from '../describe';
    import Table from '../parts/Table.svelte';
    import { t } from '../text';

    const PAGE_SIZE = 25;
    /** The API returns at most this many rows, all at once. */
    const ROWS_MAX = 500;
    let all: Rejection[] = [];

    const rejections = new PagedList<Rejection>(async (offset) => {
        if (!offset) {
            all = await get<Rejection[]>('/api/audit/rejections');
        }
        const end = Number(offset) + PAGE_SIZE;
        return { items: all.slice(Number(offset), end), next: end < all.length ? String(end) : '' };
    });
</script>

<Card flush title={t('audit.rejections')} description={t('rejections.description', { count: ROWS_MAX })}>
    <List list={rejections}>
        {#snippet empty()}<Empty icon={ShieldCheck} title={t('rejections.none')} />{/snippet}
        {#snippet children(items)}
            <Table
                label={t('audit.rejections')}
                columns={[t('field.reason'), t('column.user'), t('column.time'), { number: t('rejections.count') }]}
                {items}
            >
                {#snippet row({ what, by, count, atMs })}
                    <th scope="row">{sentence(what)}</th>
                    <td><bdi>{by || '–'}</bdi></td>
                    <td class="small muted nowrap">{formatDateTime(atMs)}</td>
                    <td class="number" data-label={t('rejections.count')}>{formatNumber(count)}</td>
                {/snippet}
            </Table>
        {/snippet}
    </List>
</Card>
