<!-- @component One post: who thanked whom, the message, the company value and the reactions. -->
<script lang="ts">
    import Flag from '@lucide/svelte/icons/flag';
    import { fromUnits, toUnits } from '../../lib/amounts';
    import { coins, valueName } from '../../lib/format';
    import { t } from '../../lib/i18n.svelte';
    import { wallet } from '../../lib/state.svelte';
    import type { Post, User } from '../../lib/types';
    import Amount from '../../ui/Amount.svelte';
    import Avatar from '../../ui/Avatar.svelte';
    import Badge from '../../ui/Badge.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Time from '../../ui/Time.svelte';
    import Reactions from './Reactions.svelte';
    import ReportDialog from './ReportDialog.svelte';

    let { post, onchange }: { post: Post; onchange: (post: Post) => void } = $props();

    const NAMES_MAX = 3;
    const id = $props.id();
    const [beforeSender, afterSender] = $derived(t('post.from', { name: '|' }).split('|'));
    const added = $derived(post.reactions.reduce((sum, { amount }) => sum + toUnits(amount), 0n));
    let isReporting = $state(false);
</script>

{#snippet name(user: User)}
    {#if user.id}
        <a class="plain-link" href="#/people/{user.id}" title={user.department || user.email}><bdi>{user.name}</bdi></a>
    {:else}<bdi>{user.name}</bdi>{/if}
{/snippet}

<article aria-labelledby="{id}-to {id}-from">
    <Card>
        <div class="heading row">
            <span class="faces">
                {#if post.to[0]}<Avatar user={post.to[0]} size={44} />{/if}
                <span class="sender"><Avatar user={post.from} size={24} /></span>
            </span>
            <div class="grow">
                <p id="{id}-to" class="recipients">
                    {#each post.to.slice(0, NAMES_MAX) as user, index (index)}
                        {index > 0 ? t('post.separator') : ''}{@render name(user)}
                    {/each}
                    {#if post.to.length > NAMES_MAX}
                        <a class="plain-link" href="#/post/{post.id}">
                            {t('post.others', { count: post.to.length - NAMES_MAX })}
                        </a>
                    {/if}
                </p>
                <p class="small muted">
                    <span id="{id}-from">{beforeSender}{@render name(post.from)}{afterSender}</span>
                    · <a class="time plain-link" href="#/post/{post.id}"><Time ms={post.atMs} /></a>
                </p>
            </div>
            <p class={['coins', { reversed: post.reversed }]}>
                <Amount value={post.amount} sign="+" />
                {#if post.to.length > 1}<span class="each">{t('post.each')}</span>{/if}
            </p>
        </div>
        <div class="stack tight">
            {#if post.message}<p class="user-text">{post.message}</p>{/if}
            {#if post.value || added > 0n || post.reversed || post.hidden || post.reported}
                <p class="row tight wrap">
                    {#if post.value}<Badge># {valueName(post.value)}</Badge>{/if}
                    {#if added > 0n}<Badge tone="accent">
                            {t('reaction.added', { amount: coins(fromUnits(added)) })}
                        </Badge>{/if}
                    {#if post.reversed}<Badge tone="warn">{t('post.reversed')}</Badge>{/if}
                    {#if post.hidden}<Badge tone="bad">{t('post.hidden')}</Badge>{:else if post.reported}<Badge
                            tone="warn"
                        >
                            {t('post.reported')}
                        </Badge>{/if}
                </p>
            {/if}
        </div>
        {#if !post.hidden}
            <div class="actions">
                <Reactions {post} {onchange} />
                {#if post.from.id !== wallet.me?.person.id}
                    <Button
                        variant="ghost"
                        small
                        icon={Flag}
                        label={t('report.open')}
                        onclick={() => (isReporting = true)}
                    />
                {/if}
            </div>
        {/if}
    </Card>
</article>
{#if isReporting}<ReportDialog
        postId={post.id}
        onsent={() => onchange({ ...post, reported: true })}
        onclose={() => (isReporting = false)}
    />{/if}

<style>
    article > :global(.card) {
        gap: var(--space-3);
    }
    .heading {
        gap: var(--space-4);
        line-height: 1.4;
    }
    .faces {
        position: relative;
        display: flex;
        align-self: flex-start;
    }
    .sender {
        position: absolute;
        right: -0.5rem;
        bottom: -0.25rem;
        display: flex;
        border-radius: 50%;
        box-shadow: 0 0 0 2px var(--surface);
    }
    .recipients {
        font-weight: 650;
    }
    .recipients :global(a),
    .time {
        display: inline-block;
    }
    .coins {
        display: grid;
        align-self: flex-start;
        justify-items: end;
        max-width: 40%;
        color: var(--accent);
        font-size: var(--text-lg);
        line-height: 1.25;
    }
    .reversed {
        color: var(--text-muted);
        text-decoration: line-through;
    }
    .each {
        color: var(--text-muted);
        font-size: var(--text-xs);
    }
    .actions {
        display: flex;
        align-items: flex-end;
        justify-content: space-between;
        gap: var(--space-2);
        margin: 0 calc(-1 * var(--space-2)) calc(-1 * var(--space-1)) 0;
    }
</style>
