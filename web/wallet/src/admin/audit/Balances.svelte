<!-- @component Compares each balance that the wallet has computed with the ledger. -->
<script lang="ts">
    import { get } from '../../lib/api';
    import { formatNumber } from '../../lib/format';
    import { PagedList } from '../../lib/loading.svelte';
    import Amount from '../../ui/Amount.svelte';
    import Card from '../../ui/Card.svelte';
    import Empty from '../../ui/Empty.svelte';
    import List from '../../ui/List.svelte';
    import Notice from '../../ui/Notice.svelte';
    import { pollWhile } from '../changes.svelte';
    import Figures from '../parts/Figures.svelte';
    import Table from '../parts/Table.svelte';
    import { sharedText, t } from '../text';
    import type { Balance, Reconciliation } from '../types';

    const PAGE_SIZE = 25;
    const POLL_MS = 3000;
    let report = $state.raw<Reconciliation>();

    const accounts = new PagedList<Balance>(async (after) => {
        const page = await get<Reconciliation>('/api/audit', { after, limit: PAGE_SIZE });
        // A difference on an earlier page is still on the screen, so the verdict covers all pages.
        report = { ...page, agrees: page.agrees && (!after || report?.agrees !== false) };
        return { items: page.accounts, next: page.next };
    });
    pollWhile(
        () => report?.behind === true,
        POLL_MS,
        () => accounts.busy || accounts.reload(),
    );
</script>

{#snippet table(label: string, items: Balance[])}
    <Table
        {label}
        columns={[t('balances.owner'), { number: t('balances.counted') }, { number: t('balances.ledger') }]}
        {items}
    >
        {#snippet row({ owner, address, counted, ledger })}
            <th scope="row"><strong><bdi>{owner || '–'}</bdi></strong> <small class="address">{address}</small></th>
            <td class="number" data-label={t('balances.counted')}><Amount value={counted} /></td>
            <td class={['number', { differs: counted !== ledger }]} data-label={t('balances.ledger')}>
                <Amount value={ledger} />
            </td>
        {/snippet}
    </Table>
{/snippet}

{#if report}
    {#if report.behind}<Notice tone="warn">{sharedText('state.behind')}</Notice>
    {:else if report.agrees}<Notice tone="good">{t('balances.agree')}</Notice>
    {:else}<Notice tone="bad">{t('balances.differ')}</Notice>{/if}
    <Figures
        figures={[
            { label: t('balances.supply'), amount: report.supply },
            { label: t('balances.sum'), amount: report.counted },
            { label: t('balances.block'), text: formatNumber(report.block) },
        ]}
    />
    {#each ['mismatches', 'ownerless'] as const as name (name)}
        {#if report[name].length > 0}
            <Card flush title={t(`balances.${name}`)}>{@render table(t(`balances.${name}`), report[name])}</Card>
        {/if}
    {/each}
{/if}
<Card flush title={t('balances.all')}>
    <List list={accounts}>
        {#snippet empty()}<Empty title={t('balances.none')} />{/snippet}
        {#snippet children(items)}{@render table(t('balances.all'), items)}{/snippet}
    </List>
</Card>

<style>
    th > small.address {
        font-family: var(--font-mono);
        font-size: var(--text-xs);
    }
    .differs {
        color: var(--bad);
    }
</style>
