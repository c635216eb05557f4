<!-- @component One post, with all its recipients and the users who reacted. -->
<script lang="ts">
    import EyeOff from '@lucide/svelte/icons/eye-off';
    import { getIfFound } from '../lib/api';
    import { formatDateTime, formatList } from '../lib/format';
    import { t } from '../lib/i18n.svelte';
    import { Resource } from '../lib/loading.svelte';
    import { wallet } from '../lib/state.svelte';
    import type { Post } from '../lib/types';
    import Amount from '../ui/Amount.svelte';
    import Card from '../ui/Card.svelte';
    import CopyField from '../ui/CopyField.svelte';
    import Empty from '../ui/Empty.svelte';
    import Loaded from '../ui/Loaded.svelte';
    import PageHeader from '../ui/PageHeader.svelte';
    import Person from '../ui/Person.svelte';
    import PostCard from './feed/PostCard.svelte';

    let { id }: { id: string } = $props();

    const resource = new Resource(() => {
        void (wallet.changes + wallet.feedChanges);
        return getIfFound<Post>('/api/post', { id });
    });
</script>

<div class="narrow stack">
    <PageHeader title={t('post.title')} back="#/home" />
    <Loaded {resource} rows={2}>
        {#snippet children(post)}
            {#if post}
                <PostCard {post} onchange={(next) => (resource.value = next)} />
                <Card title={t('post.recipients')} description={formatDateTime(post.atMs)} flush>
                    <ul class="rows">
                        {#each post.to as user, index (index)}
                            <li class="row between">
                                <a class="plain-link" href="#/people/{user.id}"><Person {user} /></a>
                                <span class="number"><Amount value={post.amount} /></span>
                            </li>
                        {/each}
                    </ul>
                </Card>
                {#if post.reactions.length > 0}
                    <Card title={t('post.reactions')} flush>
                        <ul class="rows">
                            {#each post.reactions as { emoji, names, count, amount } (emoji)}
                                <li class="row">
                                    <span class="emoji">{emoji}</span>
                                    <span class="grow">
                                        {formatList(names)}
                                        {#if count > names.length}{t('post.others', {
                                                count: count - names.length,
                                            })}{/if}
                                    </span>
                                    {#if Number(amount) > 0}<span class="number">
                                            <Amount value={amount} sign="+" />
                                        </span>{/if}
                                </li>
                            {/each}
                        </ul>
                    </Card>
                {/if}
                <CopyField text="{location.origin}/#/post/{post.id}" />
            {:else}
                <Empty icon={EyeOff} title={t('post.missing')} text={t('post.missingText')} />
            {/if}
        {/snippet}
    </Loaded>
</div>

<style>
    .emoji {
        font: 1.25rem var(--font-emoji);
    }
</style>
