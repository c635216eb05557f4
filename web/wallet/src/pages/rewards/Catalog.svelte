<!-- @component The rewards that users can redeem. -->
<script lang="ts">
    import Gift from '@lucide/svelte/icons/gift';
    import { fromUnits, toUnits } from '../../lib/amounts';
    import { coins } from '../../lib/format';
    import { t } from '../../lib/i18n.svelte';
    import { paged } from '../../lib/loading.svelte';
    import type { Reward } from '../../lib/types';
    import Amount from '../../ui/Amount.svelte';
    import Badge from '../../ui/Badge.svelte';
    import Button from '../../ui/Button.svelte';
    import Empty from '../../ui/Empty.svelte';
    import List from '../../ui/List.svelte';
    import RedeemDialog from './RedeemDialog.svelte';
    import RewardImage from './RewardImage.svelte';

    let { balance, onredeemed }: { balance: string; onredeemed: () => void } = $props();

    const LOW_STOCK = 10;
    const list = paged<Reward>('/api/rewards', () => ({ limit: 48 }));
    let chosen = $state.raw<Reward | null>(null);

    function close() {
        chosen = null;
        // The price or the stock may have changed, which is why a redemption is rejected.
        void list.reload();
    }
</script>

<List {list}>
    {#snippet children(rewards)}
        <ul>
            {#each rewards as reward (reward.id)}
                {const missing = $derived(toUnits(reward.price) - toUnits(balance))}
                <li>
                    <div class="image"><RewardImage {reward} /></div>
                    <div class="text">
                        <h2>{reward.name}</h2>
                        <p class="small muted user-text">{reward.description}</p>
                        {#if reward.stock !== null && reward.stock > 0 && reward.stock <= LOW_STOCK}
                            <p><Badge tone="warn">{t('rewards.stock', { count: reward.stock })}</Badge></p>
                        {/if}
                        <div class="price row tight wrap between">
                            <Amount value={reward.price} />
                            {#if reward.stock === 0}
                                <Badge>{t('rewards.soldOut')}</Badge>
                            {:else if missing > 0n}
                                <span class="small muted">
                                    {t('rewards.missing', { amount: coins(fromUnits(missing)) })}
                                </span>
                            {:else}
                                <Button
                                    small
                                    aria-label={t('rewards.redeemNamed', { name: reward.name })}
                                    onclick={() => (chosen = reward)}
                                >
                                    {t('rewards.redeem')}
                                </Button>
                            {/if}
                        </div>
                    </div>
                </li>
            {/each}
        </ul>
    {/snippet}
    {#snippet empty()}<Empty icon={Gift} title={t('rewards.empty')} text={t('rewards.emptyText')} />{/snippet}
</List>
{#if chosen}<RedeemDialog reward={chosen} {balance} onclose={close} {onredeemed} />{/if}

<style>
    ul {
        display: grid;
        grid-template-columns: repeat(auto-fill, minmax(min(100%, 15rem), 1fr));
        gap: var(--space-4);
    }
    li {
        display: flex;
        flex-direction: column;
        gap: var(--space-3);
        padding: var(--space-3);
        border: 1px solid var(--border);
        border-radius: var(--radius-lg);
        background: var(--surface);
        box-shadow: var(--shadow);
    }
    .image {
        flex: none;
        height: 8.5rem;
        font-size: 3.25rem;
    }
    .text {
        display: flex;
        flex: 1;
        flex-direction: column;
        gap: var(--space-1);
        min-width: 0;
        padding-inline: var(--space-1);
    }
    h2 {
        font-size: var(--text-md);
    }
    .price {
        min-height: 2.5rem;
        margin-top: auto;
        padding-top: var(--space-1);
        font-size: var(--text-lg);
    }
    @media (max-width: 36rem) {
        ul {
            grid-template-columns: 1fr;
            gap: var(--space-3);
        }
        li {
            flex-direction: row;
        }
        .image {
            width: 5.5rem;
            height: 5.5rem;
            font-size: 2.5rem;
        }
    }
</style>
