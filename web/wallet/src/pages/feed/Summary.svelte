<!-- @component The user's allowance with its expiry, and their balance. -->
<script lang="ts">
    import { DAY_MS, formatTime } from '../../lib/format';
    import { t } from '../../lib/i18n.svelte';
    import { wallet } from '../../lib/state.svelte';
    import type { Allowance, Me } from '../../lib/types';
    import Amount from '../../ui/Amount.svelte';

    let { me }: { me: Me } = $props();

    const URGENT_MS = 3 * DAY_MS;

    const { amount = '0', interval = 'off', renewsMs = 0 } = $derived(wallet.allowance ?? ({} as Partial<Allowance>));
    const left = $derived(Number(me.toGiveAway));
    const share = $derived(left > 0 ? left / Math.max(left, Number(amount)) : 0);
    // A period ends at midnight in the company's time zone.
    const day = (ms: number) => formatTime(ms, { month: 'short', day: 'numeric', timeZone: wallet.company?.timeZone });
</script>

<section class="summary" aria-label={t('home.summary')}>
    <div class="allowance">
        <h2>{t(`home.allowance.${interval}`)}</h2>
        <p class="figure"><Amount value={me.toGiveAway} /></p>
        <div class="meter"><span style:width="{share * 100}%"></span></div>
        <p class={['note small', left > 0 && renewsMs > 0 && renewsMs - Date.now() < URGENT_MS ? 'urgent' : 'muted']}>
            {#if renewsMs === 0}{t('home.forColleagues')}
            {:else if left > 0}{t('home.expires', { date: day(renewsMs - 1) })}
            {:else}{t('home.renews', { date: day(renewsMs) })}{/if}
        </p>
    </div>
    <div class="balance">
        <h2>{t('home.balance')}</h2>
        <p class="figure"><Amount value={me.balance} /></p>
        <p class="note small"><a href="#/rewards">{t('home.spend')}</a></p>
    </div>
</section>

<style>
    .summary {
        display: grid;
        grid-template-columns: 1fr 1fr;
        border: 1px solid var(--border);
        border-radius: var(--radius-lg);
        background: var(--surface);
        box-shadow: var(--shadow);
    }
    .summary > div {
        display: flex;
        flex-direction: column;
        gap: 0.125rem;
        min-width: 0;
        padding: var(--space-3) var(--space-4);
    }
    .balance {
        border-left: 1px solid var(--border);
    }
    h2 {
        color: var(--text-muted);
        font-size: var(--text-sm);
        font-weight: 500;
    }
    .figure {
        font-size: var(--text-xl);
        letter-spacing: -0.02em;
        line-height: 1.3;
    }
    .allowance .figure {
        color: var(--accent);
    }
    .meter {
        height: 0.3125rem;
        margin-bottom: var(--space-1);
        border-radius: var(--radius-full);
        background: var(--sunken);
    }
    .meter span {
        display: block;
        height: 100%;
        border-radius: inherit;
        background: var(--accent);
    }
    .note {
        margin-top: auto;
    }
    .note a {
        font-weight: 500;
        text-decoration: none;
    }
    .urgent {
        color: var(--warn);
        font-weight: 600;
    }
    @media (min-width: 70rem) {
        .summary {
            grid-template-columns: 1fr;
        }
        .summary > div {
            gap: var(--space-1);
            padding: var(--space-4) 1.25rem;
        }
        .balance {
            border-top: 1px solid var(--border);
            border-left: 0;
        }
        .figure {
            font-size: var(--text-2xl);
        }
    }
</style>
