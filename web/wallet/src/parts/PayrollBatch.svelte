<script lang="ts">
    import Ago from '../../../shared/Ago.svelte';
    import { Activity, coins } from '../actions.svelte';
    import { get, post, errorMessage } from '../api.svelte';
    import { language, t } from '../messages.svelte';
    import { badgeOf, type Batch, type BatchDetails } from '../payroll';
    import ActivityStatus from './ActivityStatus.svelte';
    import PayrollLines from './PayrollLines.svelte';
    import PayrollUpload from './PayrollUpload.svelte';
    import Proposals from './Proposals.svelte';

    let { name }: { name: string } = $props();

    const PAGE = 100;
    const POLL_MS = 1000;
    const id = $props.id();
    const activity = new Activity(() => void load());
    let batch = $state.raw<BatchDetails | null>(null);
    let pending = $state(0);
    let filter = $state('');
    let offset = $state(0);
    let problem = $state('');
    let latestRequest = 0;

    /** Loads the summary and a page of lines. Without `view`, it shows the lines that need attention. */
    async function load(view?: { filter: string; offset: number }) {
        const request = ++latestRequest;
        const wanted = view ?? { filter: '', offset: 0 };
        try {
            const query = { name, filter: wanted.filter, offset: String(wanted.offset), limit: String(PAGE) };
            const details = await get<BatchDetails>('/api/admin/payrolls/batch', query);
            if (request !== latestRequest) return;
            if (!view && (details.state === 'invalid' || details.state === 'failed')) {
                await load({ filter: details.state, offset: 0 });
                return;
            }
            [batch, pending, filter, offset, problem] = [details, details.pending, wanted.filter, wanted.offset, ''];
        } catch (error) {
            problem = errorMessage(error);
        }
    }
    void load();

    /** Reads only the progress, which is cheap for a large batch, and reloads the lines when the state changes. */
    async function poll() {
        const [now] = await get<Batch[]>('/api/admin/payrolls', { name }).catch(() => []);
        if (!now) return;
        pending = now.pending;
        if (now.state !== batch?.state || now.upload !== batch.upload) await load();
    }
    const isWaiting = $derived(batch?.state === 'sending' || batch?.state === 'proposed');
    $effect(() => {
        if (!isWaiting) return undefined;
        const timer = setInterval(() => void poll(), POLL_MS);
        return () => {
            clearInterval(timer);
        };
    });

    function confirm({ upload, due, duePeople, needsApproval }: BatchDetails) {
        const question = t(needsApproval ? 'askPropose' : 'askPay', { name, amount: coins(due), people: duePeople });
        void activity.run(async () => {
            const { state } = await post<Batch>('/api/admin/payrolls/confirm', { name, upload });
            return state === 'proposed' ? t('proposed') : '';
        }, question);
    }
    const sum = (people: number, amount: string) => t('peopleAndTotal', { people, amount: coins(amount) });
</script>

<p><a href="#/payroll">{t('allBatches')}</a></p>
{#if problem}<p class="notice" role="alert">{problem}</p>{/if}
{#if batch}
    <section class="panel batch">
        <h2>{batch.name}</h2>
        <p role="status"><span class={badgeOf(batch.state)}>{t(`batch_${batch.state}`)}</span></p>
        <dl class="facts">
            <dt>{t('uploadedBy')}</dt>
            <dd>{batch.by} · <Ago time={batch.atMs} language={language()} /></dd>
            {#if batch.message}<dt>{t('message')}</dt>
                <dd>{batch.message}</dd>{/if}
            <dt>{t('inFile')}</dt>
            <dd>{sum(batch.people, batch.total)}</dd>
            {#if batch.state !== 'sending'}
                <dt>{t('confirmedPaid')}</dt>
                <dd>{sum(batch.paidPeople, batch.paid)}</dd>
                <dt>{t('toPay')}</dt>
                <dd>{sum(batch.duePeople, batch.due)}</dd>
            {/if}
            {#if batch.differences > 0}<dt>{t('change_count')}</dt>
                <dd>{batch.differences}</dd>{/if}
        </dl>
        {#if batch.problems > 0}<p class="notice">{t('hasProblems', { count: batch.problems })}</p>{/if}
        {#if batch.conflicts > 0}<p class="notice">{t('hasConflicts', { count: batch.conflicts })}</p>{/if}
        {#if batch.state === 'sending'}
            <p>
                <progress aria-labelledby="{id}-progress" max={batch.people} value={batch.people - pending}></progress>
                <span id="{id}-progress">{t('progress', { count: pending })}</span>
            </p>
        {/if}
        <div class="actions">
            {#if !isWaiting && batch.problems === 0 && batch.duePeople > 0}
                <button
                    type="button"
                    class="main"
                    disabled={activity.busy}
                    onclick={() => {
                        if (batch) confirm(batch);
                    }}
                >
                    {t(
                        batch.needsApproval
                            ? 'requestApproval'
                            : batch.failed === batch.duePeople
                              ? 'retryFailed'
                              : 'payNow',
                    )}
                </button>
            {/if}
            {#if activity.busy || activity.failed || batch.state === 'proposed'}<ActivityStatus {activity} />{/if}
        </div>
    </section>
    {#if batch.state === 'proposed'}<Proposals proposalId={batch.proposal} onchange={() => void load()} />{/if}
    <PayrollUpload
        {batch}
        onuploaded={() => {
            scrollTo(0, 0);
            void load();
        }}
    />
    <section class="panel members">
        <p class="actions">
            <label for="{id}-filter">{t('show')}</label>
            <select
                id="{id}-filter"
                value={filter}
                onchange={(event) => load({ filter: event.currentTarget.value, offset: 0 })}
            >
                <option value="">{t('allLines')}</option>
                {#each ['invalid', 'ready', 'sending', 'done', 'failed'] as const as state (state)}
                    <option value={state}>{t(`line_${state}`)}</option>
                {/each}
                <option value="differences">{t('differences')}</option>
                <option value="conflicts">{t('conflicts')}</option>
            </select>
            <a href="/api/admin/payrolls/batch.csv?{new URLSearchParams({ name })}" download>{t('exportCsv')}</a>
        </p>
        <PayrollLines lines={batch.lines} />
        {#if batch.matching > PAGE}
            <p class="actions">
                <button type="button" disabled={offset === 0} onclick={() => load({ filter, offset: offset - PAGE })}>
                    {t('previousPage')}
                </button>
                <button
                    type="button"
                    disabled={offset + PAGE >= batch.matching}
                    onclick={() => load({ filter, offset: offset + PAGE })}
                >
                    {t('nextPage')}
                </button>
                {t('range', { first: offset + 1, last: offset + batch.lines.length, count: batch.matching })}
            </p>
        {/if}
    </section>
{/if}
