<!-- @component A user's entries, without private messages. An administrator can reverse a payment or a bonus. -->
<script lang="ts">
    import { get } from '../../lib/api';
    import { formatDateTime } from '../../lib/format';
    import { PagedList } from '../../lib/loading.svelte';
    import type { Entry } from '../../lib/types';
    import Amount from '../../ui/Amount.svelte';
    import Badge from '../../ui/Badge.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Empty from '../../ui/Empty.svelte';
    import Field from '../../ui/Field.svelte';
    import List from '../../ui/List.svelte';
    import { reloading } from '../changes.svelte';
    import { userLink } from '../links';
    import ReverseDialog from '../parts/ReverseDialog.svelte';
    import Table from '../parts/Table.svelte';
    import { t } from '../text';

    let { id }: { id: string } = $props();

    /** The API returns this many entries unless the history ends. */
    const PAGE_SIZE = 50;
    const KINDS = ['', 'bonus', 'transfer', 'mint', 'burn'] as const;
    let kind = $state('');
    let reversing = $state('');

    const entries = reloading(
        new PagedList<Entry>(async (before) => {
            const items = await get<Entry[]>('/api/admin/history', { user: id, kind, before });
            return { items, next: items.length < PAGE_SIZE ? '' : (items.at(-1)?.cursor ?? '') };
        }),
    );

    const isBetweenUsers = ({ type }: Entry) => type === 'bonus' || type === 'transfer';
    const isReversible = (entry: Entry) => isBetweenUsers(entry) && !entry.reversed && entry.category !== 'reversal';
    /** A bonus comes from the giver's allowance, so it does not lower their balance. */
    const signOf = ({ type, outgoing }: Entry) => (outgoing ? (type === 'bonus' ? '' : '−') : '+');

    function titleOf({ type, outgoing, category }: Entry) {
        if (type !== 'bonus' && category === 'reversal') {
            return t('entry.reversal');
        }
        if (type === 'mint' || type === 'burn') {
            return t(category === 'reward' ? `entry.${type}.reward` : `entry.${type}`);
        }
        return t(`entry.${type === 'bonus' && category === 'reaction' ? category : type}.${outgoing ? 'out' : 'in'}`);
    }
</script>

<Card flush title={t('history.title')} description={t('history.description')}>
    {#snippet actions()}
        <Field
            label={t('history.kind')}
            hideLabel
            options={KINDS.map((value) => ({ value, label: t(`history.kind.${value || 'all'}`) }))}
            bind:value={kind}
        />
    {/snippet}
    <List list={entries}>
        {#snippet empty()}<Empty title={t('history.none')} />{/snippet}
        {#snippet children(items)}
            <Table
                label={t('history.title')}
                columns={[t('history.entry'), t('history.other'), t('column.time'), { number: t('column.amount') }]}
                actions
                {items}
                key={(entry) => entry.cursor}
            >
                {#snippet row(entry)}
                    {const [otherId, other] = $derived(
                        entry.outgoing ? [entry.toId, entry.to] : [entry.fromId, entry.from],
                    )}
                    <th scope="row">
                        <strong>{titleOf(entry)}</strong>
                        {#if entry.reversed}<Badge>{t('reverse.reversed')}</Badge>{/if}
                        {#if entry.message}<small class="user-text">{entry.message}</small>{/if}
                    </th>
                    <td class="other">
                        {#if isBetweenUsers(entry) && otherId}<a class="plain-link" href={userLink(otherId)}>
                                <bdi>{other}</bdi>
                            </a>{/if}
                    </td>
                    <td class="small muted nowrap">{formatDateTime(entry.atMs)}</td>
                    <td class="number"><Amount value={entry.amount} sign={signOf(entry)} /></td>
                    <td class="actions">
                        {#if isReversible(entry)}
                            <div>
                                <Button small onclick={() => (reversing = entry.transaction)}>
                                    {t('reverse.open')}
                                </Button>
                            </div>
                        {/if}
                    </td>
                {/snippet}
            </Table>
        {/snippet}
    </List>
</Card>
{#if reversing}<ReverseDialog transactions={[reversing]} onclose={() => (reversing = '')} />{/if}

<style>
    @container (min-width: 44rem) {
        .other {
            width: 20%;
        }
    }
</style>
