<!-- @component The frame of every page: a sidebar on wide screens, and a top and a bottom bar on phones. -->
<script lang="ts">
    import type { IconComponent } from '../ui/icon';
    import Bell from '@lucide/svelte/icons/bell';
    import Gift from '@lucide/svelte/icons/gift';
    import Heart from '@lucide/svelte/icons/heart';
    import House from '@lucide/svelte/icons/house';
    import ReceiptText from '@lucide/svelte/icons/receipt-text';
    import Send from '@lucide/svelte/icons/send';
    import Shield from '@lucide/svelte/icons/shield';
    import Users from '@lucide/svelte/icons/users';
    import type { Snippet } from 'svelte';
    import { MediaQuery } from 'svelte/reactivity';
    import { coinName } from '../lib/format';
    import { t } from '../lib/i18n.svelte';
    import { route } from '../lib/router.svelte';
    import { wallet } from '../lib/state.svelte';
    import type { User } from '../lib/types';
    import Avatar from '../ui/Avatar.svelte';
    import Button from '../ui/Button.svelte';
    import Logo from './Logo.svelte';

    let { user, onthank, children }: { user: User; onthank: () => void; children: Snippet } = $props();

    const UNREAD_SHOWN_MAX = 99;
    const isPhone = new MediaQuery('max-width: 56rem');
    const current = (page: string) => (route.parts[0] === page ? 'page' : undefined);
    const adminLabel = $derived(t(user.role === 'admin' ? 'nav.admin' : 'nav.audit'));
    let main: HTMLElement;

    // A new page starts at the top, and screen readers continue with its content.
    const path = $derived(route.parts.join('/'));
    let isFirstPage = true;
    $effect(() => {
        void path;
        if (!isFirstPage) {
            scrollTo(0, 0);
            main.focus({ preventScroll: true });
        }
        isFirstPage = false;
    });
</script>

{#snippet link(page: string, Icon: IconComponent, label: string, iconOnly = false)}
    <a class="link" href="#/{page}" aria-current={current(page)}>
        <Icon size={isPhone.current ? 22 : 18} />
        <span class={{ 'visually-hidden': iconOnly }}>{label}</span>
        {#if page === 'notifications' && wallet.unread > 0}
            <span class="unread" aria-hidden="true">
                {wallet.unread > UNREAD_SHOWN_MAX ? `${UNREAD_SHOWN_MAX}+` : wallet.unread}
            </span>
            <span class="visually-hidden">{t('nav.unread', { count: wallet.unread })}</span>
        {/if}
    </a>
{/snippet}

<header>
    <button type="button" class="skip" onclick={() => main.focus()}>{t('nav.skip')}</button>
    <a class="brand" href="#/home"><Logo size={30} /><span class="truncate">{coinName()}</span></a>
    {#if isPhone.current}
        {#if user.role !== 'user'}{@render link('admin', Shield, adminLabel, true)}{/if}
        {@render link('people', Users, t('nav.people'), true)}
        {@render link('notifications', Bell, t('nav.notifications'), true)}
        <a class="link" href="#/profile" aria-label={t('nav.profile')} aria-current={current('profile')}>
            <Avatar {user} size={30} />
        </a>
    {:else}
        <Button variant="primary" icon={Heart} onclick={onthank}>{t('thanks.open')}</Button>
        <nav class="side" aria-label={t('nav.main')}>
            {@render link('home', House, t('nav.home'))}
            {@render link('notifications', Bell, t('nav.notifications'))}
            {@render link('rewards', Gift, t('nav.rewards'))}
            {@render link('pay', Send, t('nav.pay'))}
            {@render link('history', ReceiptText, t('nav.history'))}
            {@render link('people', Users, t('nav.people'))}
            {#if user.role !== 'user'}<hr />
                {@render link('admin', Shield, adminLabel)}{/if}
            <a class="link self" href="#/profile" aria-current={current('profile')}>
                <Avatar {user} size={34} />
                <span class="grow">
                    <strong class="truncate">{user.name}</strong>
                    <span class="small">{t('nav.profile')}</span>
                </span>
            </a>
        </nav>
    {/if}
</header>
<main tabindex="-1" bind:this={main}>
    <div class="page stack loose">{@render children()}</div>
</main>
{#if isPhone.current}
    <nav class="bottom" aria-label={t('nav.main')}>
        {@render link('home', House, t('nav.home'))}
        {@render link('rewards', Gift, t('nav.rewards'))}
        <button type="button" class="thank" aria-label={t('thanks.open')} onclick={onthank}>
            <span><Heart size={22} /></span>
        </button>
        {@render link('pay', Send, t('nav.pay'))}
        {@render link('history', ReceiptText, t('nav.history'))}
    </nav>
{/if}

<style>
    header {
        position: fixed;
        z-index: 10;
        display: flex;
        background: var(--surface);
    }
    .skip {
        position: absolute;
        top: var(--space-2);
        left: var(--space-2);
        padding: var(--space-2) var(--space-3);
        border-radius: var(--radius);
        background: var(--surface);
    }
    .skip:not(:focus) {
        translate: 0 -200%;
    }
    .brand,
    .link {
        display: flex;
        align-items: center;
        gap: 0.625rem;
        min-width: 0;
        text-decoration: none;
    }
    .brand {
        color: var(--text);
        font-size: var(--text-lg);
        font-weight: 700;
        letter-spacing: -0.01em;
    }
    .link {
        position: relative;
        border-radius: var(--radius);
        color: var(--text-muted);
        font-weight: 500;
    }
    .link[aria-current] {
        color: var(--accent);
        font-weight: 600;
    }
    .unread {
        min-width: 1.125rem;
        padding: 0 0.3125rem;
        border-radius: var(--radius-full);
        background: var(--accent);
        color: var(--on-accent);
        font-size: 0.6875rem;
        font-weight: 700;
        line-height: 1.125rem;
        text-align: center;
        white-space: nowrap;
    }
    .page {
        max-width: 66rem;
        margin-inline: auto;
    }
    @media not (max-width: 56rem) {
        header {
            inset: 0 auto 0 0;
            flex-direction: column;
            gap: 1.25rem;
            width: 15rem;
            padding: var(--space-5) var(--space-4) var(--space-4);
            border-right: 1px solid var(--border);
            overflow-y: auto;
        }
        .brand {
            padding-inline: var(--space-1);
        }
        .side {
            display: flex;
            flex: 1;
            flex-direction: column;
            gap: 0.125rem;
        }
        .link {
            padding: var(--space-2) var(--space-3);
        }
        .link:hover {
            background: var(--sunken);
        }
        .link[aria-current] {
            background: var(--accent-soft);
        }
        .unread {
            margin-left: auto;
        }
        hr {
            margin: var(--space-2) var(--space-3);
            border: 0;
            border-top: 1px solid var(--border);
        }
        .self {
            margin-top: auto;
            padding-inline: var(--space-2);
            line-height: 1.35;
        }
        .self strong {
            display: block;
            color: var(--text);
        }
        main {
            margin-left: 15rem;
            padding: var(--space-6) var(--space-6) var(--space-7);
        }
    }
    @media (max-width: 56rem) {
        header {
            inset: 0 0 auto;
            align-items: center;
            height: 3.5rem;
            padding: 0 var(--space-2) 0 var(--space-4);
            border-bottom: 1px solid var(--border);
        }
        .brand {
            margin-right: auto;
        }
        header .link {
            flex: none;
            justify-content: center;
            width: 2.75rem;
            height: 2.75rem;
        }
        .unread {
            position: absolute;
            top: 0.1875rem;
            left: 1.375rem;
        }
        main {
            padding: 4.5rem var(--space-4) calc(var(--bottom-bar-height) + var(--space-5));
        }
        .page {
            gap: var(--space-4);
        }
        .bottom {
            position: fixed;
            inset: auto 0 0;
            z-index: 10;
            display: grid;
            grid-template-columns: repeat(5, 1fr);
            height: var(--bottom-bar-height);
            padding-bottom: env(safe-area-inset-bottom);
            border-top: 1px solid var(--border);
            background: var(--surface);
        }
        .bottom > * {
            outline-offset: -2px;
        }
        .bottom .link {
            flex-direction: column;
            justify-content: center;
            gap: 0.125rem;
            font-size: 0.6875rem;
        }
        .thank span {
            display: grid;
            place-items: center;
            width: 3.25rem;
            height: 2.625rem;
            margin: auto;
            border-radius: var(--radius-lg);
            background: var(--accent);
            color: var(--on-accent);
        }
    }
</style>
