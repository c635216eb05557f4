<!-- @component Chooses a reaction, and optionally coins from the allowance for the post's recipients. -->
<script lang="ts">
    import { Action } from '../../lib/action.svelte';
    import { fromUnits, suggestAmounts, toUnits } from '../../lib/amounts';
    import { coins, formatNumber } from '../../lib/format';
    import { t } from '../../lib/i18n.svelte';
    import { wallet } from '../../lib/state.svelte';
    import type { Post } from '../../lib/types';
    import ActionStatus from '../../ui/ActionStatus.svelte';
    import Button from '../../ui/Button.svelte';
    import Choices from '../../ui/Choices.svelte';
    import Dialog from '../../ui/Dialog.svelte';
    import { DEFAULT_EMOJI, EMOJI, emojiName } from './emoji';

    let { post, onsent, onclose }: { post: Post; onsent: () => void; onclose: () => void } = $props();

    const SUGGESTED_SHARES = [0.01, 0.02, 0.05, 0.1];
    const action = new Action();
    const left = wallet.me?.toGiveAway ?? '0';
    const suggested = suggestAmounts(SUGGESTED_SHARES);
    const recipients = $derived(
        post.reversed ? 0 : post.to.filter((user) => user.active && user.id !== wallet.me?.person.id).length,
    );
    const costOf = (each: string) => toUnits(each) * BigInt(recipients);
    const amounts = $derived(recipients > 0 ? suggested.filter((each) => costOf(each) <= toUnits(left)) : []);

    let emoji = $state(DEFAULT_EMOJI);
    let amount = $state('');

    async function send() {
        if (await action.pay('/api/posts/react', { post: post.id, emoji, ...(amount ? { amount } : {}) })) {
            onsent();
            onclose();
        }
    }
</script>

<Dialog title={t('reaction.add')} {onclose} onsubmit={send}>
    <div class="emoji" inert={action.busy}>
        <Choices
            label={t('reaction.emoji')}
            hideLabel
            options={EMOJI.map((value) => ({ value, label: value, name: emojiName(value) }))}
            bind:value={emoji}
        />
    </div>
    {#if amounts.length > 0}
        <div class="stack tight" inert={action.busy}>
            <Choices
                label={t(recipients > 1 ? 'reaction.coinsEach' : 'reaction.coins')}
                options={['', ...amounts].map((value) => ({
                    value,
                    label: value ? `+${formatNumber(value)}` : t('reaction.none'),
                }))}
                bind:value={amount}
            />
            <p class="small muted" aria-live="polite">
                {amount
                    ? t('reaction.cost', { amount: coins(fromUnits(costOf(amount))) })
                    : t('thanks.left', { amount: coins(left) })}
            </p>
        </div>
    {/if}
    <ActionStatus {action} />
    {#snippet footer()}
        <Button type="submit" variant="primary" busy={action.busy}>{t('reaction.send')}</Button>
    {/snippet}
</Dialog>

<style>
    .emoji :global(fieldset label) {
        flex: 1;
        min-width: 2.5rem;
        min-height: 3.25rem;
        padding: 0;
        border-radius: var(--radius);
        font: var(--text-xl) var(--font-emoji);
    }
</style>
