<!-- @component The user's redemptions with their status. -->
<script lang="ts">
    import Gift from '@lucide/svelte/icons/gift';
    import { errorMessage, get } from '../../lib/api';
    import { formatDate } from '../../lib/format';
    import { t } from '../../lib/i18n.svelte';
    import { LiveList } from '../../lib/live-list.svelte';
    import { wallet } from '../../lib/state.svelte';
    import type { Page, Redemption } from '../../lib/types';
    import Amount from '../../ui/Amount.svelte';
    import Badge from '../../ui/Badge.svelte';
    import Card from '../../ui/Card.svelte';
    import Empty from '../../ui/Empty.svelte';
    import List from '../../ui/List.svelte';
    import RewardImage from './RewardImage.svelte';

    const TONES = {
        paying: 'warn',
        failed: 'bad',
        open: 'warn',
        fulfilled: 'good',
        refunding: 'warn',
        refunded: 'neutral',
    } as const;
    const list = new LiveList(
        (after) => get<Page<Redemption>>('/api/redemptions', { after }),
        (redemption) => redemption.id,
        () => wallet.changes + wallet.notificationChanges,
    );
</script>

<Card flush>
    <List {list}>
        {#snippet children(redemptions)}
            <ol class="rows">
                {#each redemptions as { id, reward, price, note, atMs, status, reason, failure } (id)}
                    <li class="row" data-live-item>
                        <div class="image"><RewardImage {reward} /></div>
                        <div class="grow">
                            <strong>{reward.name}</strong>
                            <p class="small muted">{formatDate(atMs)}{note ? ` · ${note}` : ''}</p>
                            {#if reason || failure}<p class="small user-text">{reason || errorMessage(failure)}</p>{/if}
                        </div>
                        <div class="outcome">
                            <Amount value={price} />
                            <Badge tone={TONES[status]}>{t(`redemption.${status}`)}</Badge>
                        </div>
                    </li>
                {/each}
            </ol>
        {/snippet}
        {#snippet empty()}<Empty icon={Gift} title={t('rewards.none')} text={t('rewards.noneText')} />{/snippet}
    </List>
</Card>

<style>
    .image {
        width: 2.75rem;
        height: 2.75rem;
        font-size: 1.375rem;
    }
    .outcome {
        display: grid;
        justify-items: end;
        gap: 0.125rem;
    }
</style>
