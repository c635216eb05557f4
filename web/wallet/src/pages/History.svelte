<!-- @component The user's entries, with filters, an export and proofs. -->
<script lang="ts">
    import Download from '@lucide/svelte/icons/download';
    import ListFilter from '@lucide/svelte/icons/list-filter';
    import ReceiptText from '@lucide/svelte/icons/receipt-text';
    import { get, withQuery } from '../lib/api';
    import { formatTime } from '../lib/format';
    import { language, t } from '../lib/i18n.svelte';
    import { LiveList } from '../lib/live-list.svelte';
    import { Resource } from '../lib/loading.svelte';
    import { wallet } from '../lib/state.svelte';
    import type { Entry, User } from '../lib/types';
    import IndexNotice from '../shell/IndexNotice.svelte';
    import Amount from '../ui/Amount.svelte';
    import Button from '../ui/Button.svelte';
    import Card from '../ui/Card.svelte';
    import Empty from '../ui/Empty.svelte';
    import Field from '../ui/Field.svelte';
    import List from '../ui/List.svelte';
    import PageHeader from '../ui/PageHeader.svelte';
    import UserPicker from '../ui/UserPicker.svelte';
    import EntryRow from './history/EntryRow.svelte';
    import ProofButton from './history/ProofButton.svelte';

    /** The size of a full page of /api/history. */
    const PAGE_SIZE = 50;
    const KINDS = ['bonus', 'transfer', 'mint', 'burn'] as const;
    const noFilters = () => ({ kind: '', firstDay: '', lastDay: '', people: [] as User[] });

    let filters = $state(noFilters());
    let showsFilters = $state(false);

    /** Returns the local midnight that starts the day `daysLater` after a date such as 2027-01-31. */
    function midnight(date: string, daysLater = 0) {
        const time = new Date(`${date}T00:00`);
        return Math.max(0, time.setDate(time.getDate() + daysLater)) || undefined;
    }

    const query = $derived({
        kind: filters.kind,
        from: midnight(filters.firstDay),
        to: midnight(filters.lastDay, 1),
        person: filters.people[0]?.id,
    });
    const filterCount = $derived(Object.values(query).filter(Boolean).length);
    const list = new LiveList(
        async (before) => {
            const items = await get<Entry[]>('/api/history', { ...query, before });
            return { items, next: items[PAGE_SIZE - 1]?.cursor ?? '' };
        },
        (entry) => entry.cursor,
        () => wallet.changes,
    );
    // The history is useful without its proofs, so a failure only hides the buttons.
    const proofs = new Resource(() => get<{ available: boolean }>('/api/proofs'));
    const hasProofs = $derived(proofs.value?.available ?? false);
    const dayOf = (entry?: Entry) =>
        entry && formatTime(entry.atMs, { year: 'numeric', month: 'long', day: 'numeric', weekday: 'short' });
</script>

<div class="narrow stack">
    <PageHeader title={t('nav.history')}>
        <Button small icon={ListFilter} aria-expanded={showsFilters} onclick={() => (showsFilters = !showsFilters)}>
            {t('history.filter')}{filterCount > 0 ? ` (${filterCount})` : ''}
        </Button>
        <Button small icon={Download} download href={withQuery('/api/history.csv', { ...query, language: language() })}>
            {t('history.export')}
        </Button>
    </PageHeader>
    {#if showsFilters}
        <Card>
            <div class="filters">
                <Field type="date" label={t('history.from')} max={filters.lastDay} bind:value={filters.firstDay} />
                <Field type="date" label={t('history.to')} min={filters.firstDay} bind:value={filters.lastDay} />
                <div class="kind">
                    <Field
                        label={t('history.kind')}
                        options={[
                            { value: '', label: t('history.all') },
                            ...KINDS.map((value) => ({ value, label: t(`history.${value}`) })),
                        ]}
                        bind:value={filters.kind}
                    />
                </div>
            </div>
            <UserPicker label={t('history.person')} bind:users={filters.people} />
            {#if filterCount > 0}
                <div class="row end">
                    <Button small onclick={() => (filters = noFilters())}>{t('history.clear')}</Button>
                </div>
            {/if}
        </Card>
    {/if}
    <IndexNotice />
    <Card>
        <div class="row wrap between">
            <div>
                <p class="small muted">{t('home.balance')}</p>
                <p class="balance"><Amount value={wallet.me?.balance ?? '0'} /></p>
            </div>
            {#if hasProofs}<ProofButton path="/api/proofs/balance" label={t('history.balanceProof')} />{/if}
        </div>
    </Card>
    <Card flush>
        <List {list}>
            {#snippet children(entries)}
                <ol class="entries">
                    {#each entries as entry, index (entry.cursor)}
                        <li>
                            {#if dayOf(entry) !== dayOf(entries[index - 1])}<h2>{dayOf(entry)}</h2>{/if}
                            <div data-live-item><EntryRow {entry} {hasProofs} /></div>
                        </li>
                    {/each}
                </ol>
            {/snippet}
            {#snippet empty()}
                <Empty
                    icon={ReceiptText}
                    title={t(filterCount > 0 ? 'history.noMatch' : 'history.empty')}
                    text={filterCount > 0 ? '' : t('history.emptyText')}
                />
            {/snippet}
        </List>
    </Card>
</div>

<style>
    .filters {
        display: grid;
        grid-template-columns: repeat(3, minmax(0, 1fr));
        gap: var(--space-4) var(--space-3);
    }
    .balance {
        font-size: var(--text-xl);
        line-height: 1.3;
    }
    li + li {
        border-top: 1px solid var(--border);
    }
    h2 {
        padding: var(--space-2) var(--space-4);
        border-bottom: 1px solid var(--border);
        background: var(--page);
        color: var(--text-muted);
        font-size: var(--text-xs);
        font-weight: 600;
    }
    @media (max-width: 36rem) {
        .filters {
            grid-template-columns: repeat(2, minmax(0, 1fr));
        }
        .kind {
            grid-column: 1 / -1;
        }
    }
</style>
