<!-- @component A post's reactions. A tap adds or removes the user's own, and a dialog adds coins to one. -->
<script lang="ts">
    import SmilePlus from '@lucide/svelte/icons/face-slightly-smiling-plus';
    import { errorMessage, get, post as send } from '../../lib/api';
    import { toast } from '../../lib/feedback.svelte';
    import { formatList, formatNumber } from '../../lib/format';
    import { t } from '../../lib/i18n.svelte';
    import type { Post, Reaction } from '../../lib/types';
    import { DEFAULT_EMOJI, emojiName } from './emoji';
    import ReactionDialog from './ReactionDialog.svelte';

    let { post, onchange }: { post: Post; onchange: (post: Post) => void } = $props();

    const NO_REACTION: Reaction = { emoji: DEFAULT_EMOJI, count: 0, amount: '0', mine: false, names: [] };
    const shown = $derived([
        post.reactions.find(({ emoji }) => emoji === DEFAULT_EMOJI) ?? NO_REACTION,
        ...post.reactions.filter(({ emoji, count }) => emoji !== DEFAULT_EMOJI && count > 0),
    ]);
    let isChoosing = $state(false);
    let isToggling = false;

    /** Runs `change`, if there is one, and then shows the post as the server has it. */
    async function update(change?: (id: string) => Promise<unknown>) {
        const { id } = post;
        try {
            await change?.(id);
            onchange(await get<Post>('/api/post', { id }));
        } catch (error) {
            toast(errorMessage(error), 'bad');
        }
    }

    async function toggle({ emoji, mine }: Reaction) {
        if (!isToggling) {
            isToggling = true;
            await update((id) =>
                send(`/api/posts/${mine ? 'unreact' : 'react'}`, { post: id, emoji }, crypto.randomUUID()),
            );
            isToggling = false;
        }
    }
</script>

<div class="reactions row wrap">
    {#each shown as reaction (reaction.emoji)}
        <button
            type="button"
            aria-pressed={reaction.mine}
            aria-label={t('reaction.label', { name: emojiName(reaction.emoji), count: reaction.count })}
            title={formatList(reaction.names) || emojiName(reaction.emoji)}
            onclick={() => toggle(reaction)}
        >
            <span class="emoji">{reaction.emoji}</span>
            {#if reaction.count > 0}{formatNumber(reaction.count)}{/if}
        </button>
    {/each}
    <button type="button" aria-label={t('reaction.add')} title={t('reaction.add')} onclick={() => (isChoosing = true)}>
        <SmilePlus size={17} />
    </button>
</div>
{#if isChoosing}<ReactionDialog {post} onsent={update} onclose={() => (isChoosing = false)} />{/if}

<style>
    .reactions {
        gap: 0.375rem;
    }
    button {
        display: inline-flex;
        align-items: center;
        justify-content: center;
        gap: 0.3125rem;
        min-width: 2.625rem;
        height: calc(var(--control-height) - 0.5rem);
        padding: 0 0.625rem;
        border: 1px solid var(--border);
        border-radius: var(--radius-full);
        color: var(--text-muted);
        font-size: var(--text-sm);
        font-weight: 600;
    }
    button:hover {
        border-color: var(--border-strong);
    }
    button[aria-pressed='true'] {
        border-color: var(--accent);
        background: var(--accent-soft);
        color: var(--accent);
    }
    .emoji {
        font-family: var(--font-emoji);
        font-size: var(--text-md);
    }
</style>
