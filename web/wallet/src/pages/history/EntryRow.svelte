<!-- @component One entry of the history. Thanks that the user gave came from the allowance, so they have no sign. -->
<script lang="ts">
    import Gift from '@lucide/svelte/icons/gift';
    import Landmark from '@lucide/svelte/icons/landmark';
    import { formatTime, valueName } from '../../lib/format';
    import { t } from '../../lib/i18n.svelte';
    import type { Entry } from '../../lib/types';
    import Amount from '../../ui/Amount.svelte';
    import Avatar from '../../ui/Avatar.svelte';
    import Badge from '../../ui/Badge.svelte';
    import ProofButton from './ProofButton.svelte';

    let { entry, hasProofs }: { entry: Entry; hasProofs: boolean } = $props();

    const isBonus = $derived(entry.type === 'bonus');
    const isReaction = $derived(isBonus && entry.category === 'reaction');
    const isShop = $derived(!isBonus && entry.type !== 'transfer' && entry.category === 'reward');
    const other = $derived(
        entry.outgoing
            ? { id: entry.toId, name: entry.to, picture: entry.toPicture }
            : { id: entry.fromId, name: entry.from, picture: entry.fromPicture },
    );
    const title = $derived.by(() => {
        if (!isBonus && entry.category === 'reversal') {
            return t('entry.reversal');
        }
        if (isShop) {
            return t(entry.outgoing ? 'entry.reward' : 'entry.refund');
        }
        if (entry.type === 'mint' || entry.type === 'burn') {
            return t(`entry.${entry.type}`);
        }
        return t(`entry.${isReaction ? 'reaction' : entry.type}.${entry.outgoing ? 'to' : 'from'}`, {
            name: other.name,
        });
    });
</script>

<div class="entry">
    {#if isShop}<span class="icon"><Gift size={18} /></span>
    {:else if entry.type === 'mint' || entry.type === 'burn'}<span class="icon"><Landmark size={18} /></span>
    {:else}<Avatar user={other} size={36} />{/if}
    <div class="grow">
        <div class="top">
            <strong class="grow">
                {#if entry.post && !entry.hidden}<a class="plain-link" href="#/post/{entry.post}">
                        {title}
                    </a>{:else}{title}{/if}
            </strong>
            <span class={['number', { received: !entry.outgoing, muted: entry.outgoing && isBonus }]}>
                <Amount value={entry.amount} sign={entry.outgoing ? (isBonus ? '' : '−') : '+'} />
            </span>
        </div>
        {#if entry.message}<p class="message user-text">{entry.message}</p>{/if}
        <div class="details row tight wrap">
            <p class="small muted grow">
                {[
                    formatTime(entry.atMs, { timeStyle: 'short' }),
                    isBonus && !isReaction && entry.category && valueName(entry.category),
                    isBonus && entry.outgoing && t('entry.fromAllowance'),
                ]
                    .filter(Boolean)
                    .join(' · ')}
            </p>
            {#if entry.hidden}<Badge>{t('post.hidden')}</Badge>{/if}
            {#if entry.reversed}<Badge tone="warn">{t('post.reversed')}</Badge>{/if}
            {#if hasProofs}
                <ProofButton quiet path="/api/proofs/transaction?hash={entry.transaction}" label={t('history.proof')} />
            {/if}
        </div>
    </div>
</div>

<style>
    .entry,
    .top {
        display: flex;
        gap: var(--space-3);
    }
    .entry {
        padding: var(--space-3) var(--space-4);
    }
    .icon {
        display: grid;
        flex: none;
        place-items: center;
        width: 2.25rem;
        height: 2.25rem;
        border-radius: 50%;
        background: var(--sunken);
        color: var(--text-muted);
    }
    .received {
        color: var(--good);
    }
    .message {
        font-size: 0.875rem;
    }
    .details > :global(.button) {
        margin: -0.25rem -0.625rem -0.375rem 0;
    }
</style>
