<!-- @component A payroll batch: its preview, its progress and the result of each line. -->
<script lang="ts">
    import Upload from '@lucide/svelte/icons/upload';
    import { get } from '../../lib/api';
    import { coins, formatDateTime } from '../../lib/format';
    import { PagedList, Resource } from '../../lib/loading.svelte';
    import Badge from '../../ui/Badge.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Empty from '../../ui/Empty.svelte';
    import Field from '../../ui/Field.svelte';
    import List from '../../ui/List.svelte';
    import Notice from '../../ui/Notice.svelte';
    import PageHeader from '../../ui/PageHeader.svelte';
    import Proposals from '../approvals/Proposals.svelte';
    import { pollWhile, reloading } from '../changes.svelte';
    import { toneOf } from '../describe';
    import DownloadButton from '../parts/DownloadButton.svelte';
    import Figures from '../parts/Figures.svelte';
    import { ask } from '../plan.svelte';
    import { t } from '../text';
    import type { Batch, BatchDetails, Line } from '../types';
    import Lines from './Lines.svelte';
    import UploadDialog from './UploadDialog.svelte';

    let { name }: { name: string } = $props();

    const PAGE_SIZE = 100;
    const POLL_MS = 1000;
    const FILTERS = [
        '',
        'invalid',
        'ready',
        'sending',
        'done',
        'failed',
        'differences',
        'conflicts',
        'duplicates',
    ] as const;
    let batch = $state.raw<BatchDetails>();
    let isUploading = $state(false);
    let latestRequest = 0;

    // The progress is cheap to read even for a large batch. The lines load again only when its state or file changes.
    const progress = reloading(
        new Resource(async () => (await get<Batch[]>('/api/admin/payrolls', { name }))[0] ?? null),
    );
    const batchState = $derived(progress.value?.state);
    const upload = $derived(progress.value?.upload);
    const isKnown = $derived(progress.value !== undefined || progress.error !== '');
    const isWaiting = $derived(batchState === 'sending' || batchState === 'proposed');
    pollWhile(() => isWaiting, POLL_MS, progress.reload);

    /** Starts with the lines that need attention. The user can choose others. */
    let filter = $derived<string>(batchState === 'invalid' || batchState === 'failed' ? batchState : '');

    const lines = reloading(
        new PagedList<Line>(async (offset) => {
            void [batchState, upload];
            if (!isKnown) {
                return new Promise(() => {});
            }
            const request = ++latestRequest;
            const query = { name, filter, offset, limit: PAGE_SIZE };
            const details = await get<BatchDetails>('/api/admin/payrolls/batch', query);
            if (request === latestRequest) {
                batch = details;
            }
            const end = Number(offset) + PAGE_SIZE;
            return { items: details.lines, next: end < details.matching ? String(end) : '' };
        }),
    );

    const people = (count: number) => t('count.people', { count });
    const payLabel = ({ needsApproval, failed, duePeople }: BatchDetails) =>
        t(needsApproval ? 'plan.request' : failed === duePeople ? 'payroll.retry' : 'payroll.pay');

    function pay(shown: BatchDetails) {
        ask(t('payroll.payTitle'), () => ({
            summary: t('payroll.summary'),
            facts: [
                [t('payroll.name'), shown.name],
                [t('column.people'), people(shown.duePeople)],
                [t('column.total'), coins(shown.due)],
                [t('field.message'), shown.message],
            ],
            approval: { needed: shown.needsApproval },
            button: t('payroll.button', { amount: coins(shown.due) }),
            path: '/api/admin/payrolls/confirm',
            body: { name, upload: shown.upload },
            done: t('payroll.started'),
        }));
    }
</script>

<PageHeader title={batch?.name ?? name} back="#/admin/payroll">
    {#if batch}
        {const shown = $derived(batch)}
        <Button icon={Upload} onclick={() => (isUploading = true)}>{t('payroll.correct')}</Button>
        {#if !isWaiting && shown.problems === 0 && shown.duePeople > 0}
            <Button variant="primary" onclick={() => pay(shown)}>{payLabel(shown)}</Button>
        {/if}
    {/if}
</PageHeader>
{#if batch}
    <div class="row wrap">
        <span role="status"><Badge tone={toneOf(batch.state)}>{t(`batch.${batch.state}`)}</Badge></span>
        <span class="small muted">{t('payroll.uploaded', { name: batch.by, time: formatDateTime(batch.atMs) })}</span>
        {#if batch.message}<q class="small user-text">{batch.message}</q>{/if}
    </div>
    {#if batch.problems > 0}<Notice tone="bad">{t('payroll.problems', { count: batch.problems })}</Notice>{/if}
    {#if batch.conflicts > 0}<Notice tone="warn">{t('payroll.conflicts', { count: batch.conflicts })}</Notice>{/if}
    {#if batch.duplicates > 0}<Notice tone="warn">{t('payroll.duplicates', { count: batch.duplicates })}</Notice>{/if}
    {#if batch.differences > 0}<Notice>{t('payroll.differences', { count: batch.differences })}</Notice>{/if}
    {#if batch.state === 'sending'}
        {const pending = $derived(progress.value?.pending ?? batch.pending)}
        <Card>
            <label class="stack tight">
                {t('payroll.progress', { count: pending, amount: coins(batch.total), people: people(batch.people) })}
                <progress max={batch.people} value={batch.people - pending}></progress>
            </label>
        </Card>
    {:else}
        <Figures
            figures={[
                { label: t('payroll.inFile'), amount: batch.total, note: people(batch.people) },
                { label: t('line.done'), amount: batch.paid, note: people(batch.paidPeople) },
                { label: t('payroll.due'), amount: batch.due, note: people(batch.duePeople) },
            ]}
        />
    {/if}
    {#if batch.state === 'proposed'}<Proposals only={batch.proposal} />{/if}
{/if}
<Card flush title={t('payroll.lines')}>
    {#snippet actions()}
        <Field
            label={t('payroll.show')}
            hideLabel
            options={FILTERS.map((value) => ({ value, label: t(`line.${value || 'all'}`) }))}
            bind:value={filter}
        />
        <DownloadButton path="/api/admin/payrolls/batch.csv" query={{ name }} />
    {/snippet}
    <List list={lines}>
        {#snippet empty()}<Empty title={t('payroll.noLines')} />{/snippet}
        {#snippet children(items)}<Lines {items} />{/snippet}
    </List>
</Card>
{#if isUploading}<UploadDialog {batch} onclose={() => (isUploading = false)} />{/if}

<style>
    progress {
        width: 100%;
        accent-color: var(--accent);
    }
</style>
