<!-- @component The posts that a query of /api/posts selects. New posts appear without moving the reader. -->
<script lang="ts">
    import ArrowUp from '@lucide/svelte/icons/arrow-up';
    import type { Snippet } from 'svelte';
    import { get, type Query } from '../../lib/api';
    import { t } from '../../lib/i18n.svelte';
    import { LiveList } from '../../lib/live-list.svelte';
    import { wallet } from '../../lib/state.svelte';
    import type { Page, Post } from '../../lib/types';
    import Button from '../../ui/Button.svelte';
    import List from '../../ui/List.svelte';
    import PostCard from './PostCard.svelte';

    let { query, empty }: { query: Query; empty: Snippet } = $props();

    const list = new LiveList(
        (after) => get<Page<Post>>('/api/posts', { ...query, after }),
        (post) => post.id,
        () => wallet.changes + wallet.feedChanges,
    );
    let element = $state<HTMLElement>();

    function noticeTop() {
        if (list.hasNewAbove && element && element.getBoundingClientRect().top >= 0) {
            list.hasNewAbove = false;
        }
    }

    function showNewest() {
        element?.focus({ preventScroll: true });
        scrollTo(0, 0);
    }
</script>

<svelte:window onscroll={noticeTop} />

<List {list} {empty}>
    {#snippet children(posts)}
        <ol class="posts stack" tabindex="-1" bind:this={element}>
            {#each posts as post (post.id)}
                <li data-live-item><PostCard {post} onchange={list.replace} /></li>
            {/each}
        </ol>
    {/snippet}
</List>
<div class="newer" role="status">
    {#if list.hasNewAbove}
        <Button variant="primary" small icon={ArrowUp} onclick={showNewest}>{t('feed.newPosts')}</Button>
    {/if}
</div>

<style>
    .posts {
        gap: var(--space-3);
    }
    .newer {
        position: fixed;
        top: 4.25rem;
        left: 50%;
        z-index: 5;
        translate: -50%;
    }
    .newer :global(.button) {
        border-radius: var(--radius-full);
        box-shadow: var(--shadow-lg);
    }
</style>
