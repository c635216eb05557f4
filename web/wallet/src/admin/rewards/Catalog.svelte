<!-- @component All rewards, including those that users cannot see. -->
<script lang="ts">
    import Gift from '@lucide/svelte/icons/gift';
    import Pencil from '@lucide/svelte/icons/pencil';
    import { formatNumber } from '../../lib/format';
    import { paged } from '../../lib/loading.svelte';
    import type { Reward } from '../../lib/types';
    import Amount from '../../ui/Amount.svelte';
    import Badge from '../../ui/Badge.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Empty from '../../ui/Empty.svelte';
    import List from '../../ui/List.svelte';
    import { reloading } from '../changes.svelte';
    import Table from '../parts/Table.svelte';
    import { t } from '../text';

    let { onedit }: { onedit: (reward: Reward) => void } = $props();

    const rewards = reloading(paged<Reward>('/api/admin/rewards'));
</script>

<Card flush>
    <List list={rewards}>
        {#snippet empty()}<Empty icon={Gift} title={t('reward.none')} text={t('reward.noneText')} />{/snippet}
        {#snippet children(items)}
            <Table
                label={t('rewards.catalog')}
                columns={[
                    t('column.reward'),
                    { number: t('reward.price') },
                    { number: t('reward.stock') },
                    t('column.status'),
                ]}
                actions
                {items}
                key={(reward) => reward.id}
            >
                {#snippet row(reward)}
                    <th scope="row">
                        <span class="row">
                            <span class="picture" aria-hidden="true">
                                {#if reward.picture}<img src={reward.picture} alt="" loading="lazy" />
                                {:else if reward.emoji}{reward.emoji}{:else}<Gift size={20} />{/if}
                            </span>
                            <span class="grow"><strong>{reward.name}</strong> <small>{reward.description}</small></span>
                        </span>
                    </th>
                    <td class="number"><Amount value={reward.price} /></td>
                    <td class="number" data-label={t('reward.stock')}>
                        {reward.stock === null ? t('reward.unlimited') : formatNumber(reward.stock)}
                    </td>
                    <td>
                        {#if !reward.active}<Badge>{t('reward.hidden')}</Badge>
                        {:else if reward.stock === 0}<Badge tone="warn">{t('reward.soldOut')}</Badge>
                        {:else}<Badge tone="good">{t('reward.available')}</Badge>{/if}
                    </td>
                    <td class="actions">
                        <div>
                            <Button
                                small
                                variant="ghost"
                                icon={Pencil}
                                label={t('action.editItem', { name: reward.name })}
                                onclick={() => onedit(reward)}
                            />
                        </div>
                    </td>
                {/snippet}
            </Table>
        {/snippet}
    </List>
</Card>

<style>
    .picture {
        display: grid;
        flex: none;
        place-items: center;
        width: 2.75rem;
        height: 2.75rem;
        border-radius: var(--radius);
        background: var(--sunken);
        font-size: 1.375rem;
        overflow: hidden;
    }
    img {
        width: inherit;
        height: inherit;
        object-fit: cover;
    }
</style>
