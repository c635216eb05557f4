<!-- @component The thanks that a user has received and given: totals, company values and posts. -->
<script lang="ts">
    import Heart from '@lucide/svelte/icons/heart';
    import { get } from '../../lib/api';
    import { formatNumber, valueName } from '../../lib/format';
    import { t } from '../../lib/i18n.svelte';
    import { Resource } from '../../lib/loading.svelte';
    import { wallet } from '../../lib/state.svelte';
    import type { Recognition } from '../../lib/types';
    import Amount from '../../ui/Amount.svelte';
    import Card from '../../ui/Card.svelte';
    import Empty from '../../ui/Empty.svelte';
    import Loaded from '../../ui/Loaded.svelte';
    import Feed from '../feed/Feed.svelte';

    let { userId }: { userId: string } = $props();

    const person = $derived(userId);
    const resource = new Resource(() => {
        void wallet.changes;
        return get<Recognition>('/api/recognition', { person });
    });
</script>

<div class="stack">
    <Card>
        <Loaded {resource} rows={1}>
            {#snippet children({ receivedCount, receivedAmount, givenCount, values })}
                <dl class="totals">
                    <div>
                        <dt>{t('profile.received')}</dt>
                        <dd>{formatNumber(receivedCount)}</dd>
                    </div>
                    <div>
                        <dt>{t('profile.given')}</dt>
                        <dd>{formatNumber(givenCount)}</dd>
                    </div>
                    <div>
                        <dt>{t('profile.coins')}</dt>
                        <dd><Amount value={receivedAmount} /></dd>
                    </div>
                </dl>
                {#if values.length > 0}
                    <h2 class="small muted">{t('profile.byValue')}</h2>
                    <ul class="values">
                        {#each values.toSorted((one, other) => other.count - one.count) as { value, count } (value)}
                            <li>
                                <span>{value ? valueName(value) : t('profile.noValue')}</span>
                                <span class="bar">
                                    <span style:width="{(count / Math.max(count, receivedCount)) * 100}%"></span>
                                </span>
                                <strong class="number">{formatNumber(count)}</strong>
                            </li>
                        {/each}
                    </ul>
                {/if}
            {/snippet}
        </Loaded>
    </Card>
    <h2>{t('profile.posts')}</h2>
    <Feed query={{ person }}>
        {#snippet empty()}<Empty icon={Heart} title={t('feed.empty')} />{/snippet}
    </Feed>
</div>

<style>
    .totals {
        display: grid;
        grid-template-columns: repeat(3, auto);
        gap: var(--space-3);
    }
    dt {
        color: var(--text-muted);
        font-size: var(--text-sm);
    }
    dd {
        font-size: var(--text-xl);
        font-weight: 650;
        line-height: 1.3;
    }
    h2.small {
        padding-top: var(--space-4);
        border-top: 1px solid var(--border);
        font-weight: 500;
    }
    .values {
        display: grid;
        grid-template-columns: fit-content(45%) 1fr auto;
        gap: var(--space-2) var(--space-3);
        font-size: 0.875rem;
    }
    li {
        display: grid;
        grid-column: 1 / -1;
        grid-template-columns: subgrid;
        align-items: center;
    }
    .bar,
    .bar span {
        display: block;
        height: 0.5rem;
        border-radius: var(--radius-full);
        background: var(--sunken);
    }
    .bar span {
        background: var(--accent);
    }
</style>
