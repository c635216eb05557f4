<!-- @component The user's notifications. Opening one marks it as read. -->
<script lang="ts">
    import Bell from '@lucide/svelte/icons/bell';
    import CheckCheck from '@lucide/svelte/icons/check-check';
    import Settings from '@lucide/svelte/icons/settings';
    import { Action } from '../lib/action.svelte';
    import { get, post } from '../lib/api';
    import { t } from '../lib/i18n.svelte';
    import { LiveList } from '../lib/live-list.svelte';
    import { wallet } from '../lib/state.svelte';
    import type { Notification, Page } from '../lib/types';
    import { refreshUnread } from '../lib/unread.svelte';
    import Logo from '../shell/Logo.svelte';
    import ActionStatus from '../ui/ActionStatus.svelte';
    import Avatar from '../ui/Avatar.svelte';
    import Button from '../ui/Button.svelte';
    import Card from '../ui/Card.svelte';
    import Empty from '../ui/Empty.svelte';
    import List from '../ui/List.svelte';
    import PageHeader from '../ui/PageHeader.svelte';
    import Time from '../ui/Time.svelte';

    const action = new Action();
    const list = new LiveList(
        (after) => get<Page<Notification>>('/api/notifications', { after }),
        (notification) => notification.id,
        () => wallet.notificationChanges,
    );

    /** Marks one notification as read, or all of them. */
    const markRead = (id?: string) =>
        action.run(async () => {
            await post('/api/notifications/read', { id });
            list.items = list.items.map((item) => (!id || item.id === id ? { ...item, read: true } : item));
            await refreshUnread();
        });
</script>

<div class="narrow stack">
    <PageHeader title={t('nav.notifications')}>
        {#if wallet.unread > 0}
            <Button small icon={CheckCheck} busy={action.busy} onclick={() => markRead()}>
                {t('notifications.readAll')}
            </Button>
        {/if}
        <Button
            variant="ghost"
            small
            icon={Settings}
            label={t('settings.notifications')}
            href="#/profile?tab=settings"
        />
    </PageHeader>
    <ActionStatus {action} />
    <Card flush>
        <List {list}>
            {#snippet children(notifications)}
                <ol>
                    {#each notifications as { id, actor, text, message, link, atMs, read } (id)}
                        <li data-live-item>
                            <a
                                class={['row', { read }]}
                                href={link.startsWith('#/') ? link : '#/home'}
                                onclick={() => read || markRead(id)}
                            >
                                {#if actor}<Avatar user={actor} />{:else}<Logo size={40} />{/if}
                                <span class="grow">
                                    <span class="text">{text}</span>
                                    {#if message}<span class="text small muted truncate">{message}</span>{/if}
                                    <span class="small muted"><Time ms={atMs} /></span>
                                </span>
                                {#if !read}<span class="dot" role="img" aria-label={t('notifications.unread')}
                                    ></span>{/if}
                            </a>
                        </li>
                    {/each}
                </ol>
            {/snippet}
            {#snippet empty()}
                <Empty icon={Bell} title={t('notifications.empty')} text={t('notifications.emptyText')} />
            {/snippet}
        </List>
    </Card>
</div>

<style>
    li + li {
        border-top: 1px solid var(--border);
    }
    a {
        padding: var(--space-3) var(--space-4);
        color: inherit;
        text-decoration: none;
        outline-offset: -2px;
    }
    a:hover {
        background: var(--sunken);
    }
    .text {
        display: block;
    }
    .read {
        color: var(--text-muted);
    }
    .dot {
        flex: none;
        width: 0.5rem;
        border: 0.25rem solid var(--accent);
        border-radius: 50%;
    }
</style>
