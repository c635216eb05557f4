<!-- @component The log of administrators' actions, with search and export. -->
<script lang="ts">
    import { get } from '../../lib/api';
    import { formatDateTime } from '../../lib/format';
    import { PagedList } from '../../lib/loading.svelte';
    import Badge from '../../ui/Badge.svelte';
    import Card from '../../ui/Card.svelte';
    import Empty from '../../ui/Empty.svelte';
    import List from '../../ui/List.svelte';
    import { describeAction, sentence, toneOf } from '../describe';
    import DownloadButton from '../parts/DownloadButton.svelte';
    import SearchField from '../parts/SearchField.svelte';
    import Table from '../parts/Table.svelte';
    import Toolbar from '../parts/Toolbar.svelte';
    import { t } from '../text';
    import type { AuditEvent } from '../types';

    const PAGE_SIZE = 25;
    let find = $state('');

    const events = new PagedList<AuditEvent>(async (before) => {
        const found = await get<AuditEvent[]>('/api/audit/events', { find, before, limit: PAGE_SIZE + 1 });
        const items = found.slice(0, PAGE_SIZE);
        return { items, next: found.length > PAGE_SIZE ? (items.at(-1)?.id ?? '') : '' };
    });
</script>

<Card flush>
    <Toolbar>
        <SearchField label={t('audit.find')} placeholder={t('audit.findHint')} bind:value={find} />
        <DownloadButton path="/api/audit/events.csv" query={{ find }} />
    </Toolbar>
    <List list={events}>
        {#snippet empty()}<Empty title={t(find ? 'audit.noMatch' : 'audit.none')} />{/snippet}
        {#snippet children(items)}
            <Table
                label={t('audit.events')}
                columns={[t('audit.action'), t('audit.by'), t('column.time'), t('column.result')]}
                {items}
            >
                {#snippet row(event)}
                    <th scope="row">
                        {describeAction(event.action, event) ?? sentence(event.deed)}
                        {#if event.step === 'approved' || event.step === 'withdrew'}
                            <small>{t(`step.${event.step}`, { name: event.proposedBy })}</small>
                        {/if}
                        {#if event.failed > 0}
                            <small class="problem">
                                {t('audit.failed', { failed: event.failed, count: event.transactions })}
                                {sentence(event.failure)}
                            </small>
                        {/if}
                    </th>
                    <td class="by"><bdi>{event.by}</bdi> <small>{event.byEmail}</small></td>
                    <td class="small muted nowrap">{formatDateTime(event.atMs)}</td>
                    <td>
                        {#if event.outcome}<Badge tone={toneOf(event.outcome)}>{t(`outcome.${event.outcome}`)}</Badge>
                        {:else if event.step === 'proposed' || event.step === 'withdrew'}
                            <Badge>{t(`outcome.${event.step}`)}</Badge>
                        {/if}
                    </td>
                {/snippet}
            </Table>
        {/snippet}
    </List>
</Card>

<style>
    .by {
        flex-basis: 100%;
        width: 22%;
        overflow-wrap: anywhere;
    }
    @container (max-width: 44rem) {
        .by small {
            display: inline;
        }
    }
</style>
