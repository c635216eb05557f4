<!-- @component Says whether payments are flowing, and if not, why. -->
<script lang="ts">
    import { errorMessage, get } from '../lib/api';
    import { formatNumber } from '../lib/format';
    import { t } from '../lib/i18n.svelte';
    import { Resource } from '../lib/loading.svelte';
    import { wallet } from '../lib/state.svelte';
    import type { Status } from '../lib/types';
    import Card from '../ui/Card.svelte';
    import Loaded from '../ui/Loaded.svelte';
    import Notice from '../ui/Notice.svelte';
    import PageHeader from '../ui/PageHeader.svelte';

    const POLL_MS = 2000;
    /** A payment normally takes a fraction of a second. */
    const DELAYED_MS = 10_000;
    const resource = new Resource(() => get<Status>('/api/status'));

    // Each request waits for the one before it, because the server responds slowly during an outage.
    $effect(() => {
        let isShown = true;
        const poll = () => isShown && resource.reload().then(() => setTimeout(poll, POLL_MS));
        setTimeout(poll, POLL_MS);
        return () => (isShown = false);
    });
</script>

<div class="narrow stack">
    <PageHeader title={t('status.title')} />
    <Loaded {resource}>
        {#snippet children(status)}
            {const isHealthy = $derived(
                status.ledger && status.waitingMs < DELAYED_MS && !wallet.offline && !resource.error,
            )}
            <Notice tone={isHealthy ? 'good' : 'warn'}>{t(isHealthy ? 'status.healthy' : 'status.delayed')}</Notice>
            {#if status.behind}<Notice tone="warn">{t('state.behind')}</Notice>{/if}
            <Card>
                <dl class="facts">
                    <dt>{t(status.ledger ? 'status.block' : 'status.ledger')}</dt>
                    <dd>{status.ledger ? formatNumber(status.block) : errorMessage(status.problem)}</dd>
                    <dt>{t('status.pending')}</dt>
                    <dd>{formatNumber(status.waiting)}</dd>
                    {#if status.waitingReason}
                        <dt>{t('status.reason')}</dt>
                        <dd>{errorMessage(status.waitingReason)}</dd>
                    {/if}
                    <dt>{t('status.version')}</dt>
                    <dd>{status.version}</dd>
                </dl>
            </Card>
        {/snippet}
    </Loaded>
</div>
