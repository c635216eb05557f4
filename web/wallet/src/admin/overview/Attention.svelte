<!-- @component Lists what waits for an administrator or has gone wrong, with a link to each. -->
<script lang="ts">
    import ChevronRight from '@lucide/svelte/icons/chevron-right';
    import CircleCheck from '@lucide/svelte/icons/circle-check';
    import { get } from '../../lib/api';
    import { formatNumber } from '../../lib/format';
    import { Resource } from '../../lib/loading.svelte';
    import { wallet } from '../../lib/state.svelte';
    import Card from '../../ui/Card.svelte';
    import ErrorState from '../../ui/ErrorState.svelte';
    import Skeleton from '../../ui/Skeleton.svelte';
    import { getSchedule } from '../allowances/plans';
    import { getUsage } from '../plan.svelte';
    import { t } from '../text';
    import type { Batch, Duplicates, Integrations } from '../types';
    import { WAITING_MAX, type Waiting } from '../waiting';

    let { waiting }: { waiting: Resource<Waiting | undefined> } = $props();

    const checks = new Resource(() =>
        Promise.all([
            getSchedule(),
            getUsage(),
            get<Batch[]>('/api/admin/payrolls'),
            get<Duplicates[]>('/api/admin/duplicates'),
            get<Integrations>('/api/admin/integrations'),
        ]),
    );

    const items = $derived.by(() => {
        if (!waiting.value || !checks.value) {
            return undefined;
        }
        const [schedule, usage, batches, duplicates, { outbox }] = checks.value;
        const unfinished = batches.filter(({ state }) => ['invalid', 'ready', 'failed'].includes(state));
        // Each check has its name, its page, its tone, and a count or whether it applies.
        const all = [
            ['paused', 'settings?tab=coin', 'bad', wallet.me?.paused],
            ['renewal', 'allowances', 'bad', schedule.failure !== ''],
            ['approvals', 'approvals', 'accent', waiting.value.approvals],
            ['reports', 'moderation', 'accent', waiting.value.moderation],
            ['redemptions', 'rewards', 'accent', waiting.value.rewards],
            ['payroll', 'payroll', 'accent', unfinished.length],
            ['duplicates', 'users', 'warn', duplicates.length],
            ['outbox', 'settings?tab=integrations', 'warn', outbox.failed],
            ['schedule', 'allowances', 'warn', schedule.interval === 'off'],
            ['limit', 'approvals', 'warn', usage.limit === ''],
        ] as const;
        return all.filter(([, , , count]) => count);
    });
    const shown = (count: number) => (count < WAITING_MAX ? formatNumber(count) : `${WAITING_MAX - 1}+`);
</script>

<Card flush title={t('attention.title')}>
    {#if waiting.error || checks.error}
        <ErrorState
            message={waiting.error || checks.error}
            onretry={() => Promise.all([waiting.reload(), checks.reload()])}
        />
    {:else if !items}
        <Skeleton rows={1} />
    {:else if items.length === 0}
        <p class="none row muted"><CircleCheck size={20} />{t('attention.none')}</p>
    {:else}
        <ul>
            {#each items as [name, page, tone, count] (name)}
                <li>
                    <a class="row" href="#/admin/{page}">
                        <span class="count" style:color="var(--{tone})" style:background="var(--{tone}-soft)">
                            {typeof count === 'number' ? shown(count) : '!'}
                        </span>
                        <span class="grow">{t(`attention.${name}`, { count: Number(count) })}</span>
                        <ChevronRight size={16} />
                    </a>
                </li>
            {/each}
        </ul>
    {/if}
</Card>

<style>
    ul {
        display: grid;
        grid-template-columns: repeat(auto-fit, minmax(min(100%, 18rem), 1fr));
        padding: var(--space-2);
    }
    a {
        height: 100%;
        padding: var(--space-2);
        border-radius: var(--radius);
        color: inherit;
        text-decoration: none;
    }
    a:hover {
        background: var(--sunken);
    }
    a > :global(svg) {
        color: var(--text-muted);
    }
    .count {
        flex: none;
        min-width: 2rem;
        padding-inline: var(--space-1);
        border-radius: var(--radius);
        font-size: var(--text-sm);
        font-weight: 700;
        line-height: 2rem;
        text-align: center;
    }
    .none {
        padding: var(--space-4);
    }
    .none > :global(svg) {
        color: var(--good);
    }
</style>
