<script lang="ts">
    import { get, errorMessage, wallet } from '../api.svelte';
    import { t } from '../messages.svelte';

    interface Status {
        ledger: boolean;
        problem: string;
        block: number;
        waiting: number;
        waitingMs: number;
        waitingReason: string;
        behind: boolean;
        version: string;
    }
    const POLL_MS = 2000;
    const DELAYED_MS = 10_000; // A payment normally takes a fraction of a second.
    let status = $state.raw<Status | null>(null);
    let problem = $state('');

    const poll = () =>
        get<Status>('/api/status').then(
            (response) => {
                [status, problem] = [response, response.problem];
            },
            (error: unknown) => {
                problem = errorMessage(error);
            },
        );
    $effect(() => {
        void poll();
        const timer = setInterval(() => void poll(), POLL_MS);
        return () => {
            clearInterval(timer);
        };
    });
    const good = $derived(status !== null && status.ledger && status.waitingMs < DELAYED_MS && !wallet.offline);
</script>

<h1>{t('status')}</h1>
{#if status}
    <p><span class={['badge', good ? 'good' : 'bad']}>{t(good ? 'healthy' : 'delayed')}</span></p>
    {#if status.behind}<p class="notice">{t('behind')}</p>{/if}
    <section class="panel">
        <dl class="facts">
            <dt>{t('ledger')}</dt>
            <dd>{status.ledger ? `${t('block')} ${status.block}` : problem}</dd>
            <dt>{t('pendingPayments')}</dt>
            <dd>{status.waiting}</dd>
            {#if status.waitingReason}<dt>{t('waitingReason')}</dt>
                <dd>{status.waitingReason}</dd>{/if}
            <dt>{t('version')}</dt>
            <dd>{status.version}</dd>
        </dl>
    </section>
{:else if problem}<p class="notice" role="alert">{problem}</p>{/if}
