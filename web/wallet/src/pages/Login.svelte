<!-- @component The login page. It stands in for any other page, which appears after the login. -->
<script lang="ts">
    import Languages from '@lucide/svelte/icons/languages';
    import { Action } from '../lib/action.svelte';
    import { coinName } from '../lib/format';
    import { language, LANGUAGES, showLanguage, t } from '../lib/i18n.svelte';
    import { rememberRoute, route } from '../lib/router.svelte';
    import { logIn } from '../lib/session';
    import type { Start } from '../lib/types';
    import Logo from '../shell/Logo.svelte';
    import ActionStatus from '../ui/ActionStatus.svelte';
    import Avatar from '../ui/Avatar.svelte';
    import Badge from '../ui/Badge.svelte';
    import Button from '../ui/Button.svelte';
    import Card from '../ui/Card.svelte';
    import Notice from '../ui/Notice.svelte';

    let { start }: { start: Start } = $props();

    const action = new Action();
    const otherLanguages = $derived(LANGUAGES.filter(({ value }) => value !== language()));
</script>

<svelte:head><title>{t('login.title')} · {coinName()}</title></svelte:head>

<main class={['stack loose', { demo: start.logIn === 'demo' }]}>
    <div class="welcome">
        <Logo size={56} />
        <h1>{t('login.heading', { coin: coinName() })}</h1>
        <p class="muted">{t('login.tagline')}</p>
    </div>
    {#if route.parts[0] === 'pay' && route.parts[1]}<Notice>{t('login.toPay')}</Notice>{/if}
    {#if start.logIn === 'demo'}
        <ActionStatus {action} />
        <Card title={t('login.demoTitle')} description={t('login.demo')}>
            <ul>
                {#each start.people as user (user.id)}
                    <li>
                        <button type="button" class="row" onclick={() => action.run(() => logIn(user.id))}>
                            <Avatar {user} size={36} />
                            <span class="grow">
                                <strong>{user.name}</strong>
                                <span class="department small muted">{user.department}</span>
                            </span>
                            {#if user.role !== 'user'}<Badge tone="accent">{t(`role.${user.role}`)}</Badge>{/if}
                        </button>
                    </li>
                {/each}
            </ul>
        </Card>
    {:else if start.logIn === 'openid'}
        <Button variant="primary" wide href="/login" onclick={rememberRoute}>{t('login.title')}</Button>
    {:else}
        <Notice tone="warn">{t('login.none')}</Notice>
    {/if}
    <div class="language">
        <!-- Without a key, the pressed button stays and keeps the focus. -->
        {#each otherLanguages as { value, label }}
            <Button variant="ghost" small icon={Languages} lang={value} onclick={() => showLanguage(value, true)}>
                {label}
            </Button>
        {/each}
    </div>
</main>

<style>
    main {
        justify-content: center;
        max-width: 26rem;
        min-height: 100dvh;
        margin-inline: auto;
        padding: var(--space-7) var(--space-4);
    }
    .demo {
        max-width: 44rem;
    }
    .welcome {
        display: grid;
        justify-items: center;
        gap: var(--space-2);
        text-align: center;
    }
    h1 {
        margin-top: var(--space-3);
    }
    ul {
        display: grid;
        grid-template-columns: repeat(auto-fill, minmax(min(100%, 17rem), 1fr));
        gap: 0 var(--space-2);
        margin: calc(-1 * var(--space-2));
    }
    button {
        width: 100%;
        padding: var(--space-2);
        border-radius: var(--radius);
        line-height: 1.35;
        text-align: start;
    }
    button:hover {
        background: var(--sunken);
    }
    .department {
        display: block;
    }
    .language {
        text-align: center;
    }
</style>
