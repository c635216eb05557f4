<script lang="ts">
    import { language, t } from './lib/i18n.svelte';
    import { route } from './lib/router.svelte';
    import { reconnect, refresh, watch } from './lib/session';
    import { wallet } from './lib/state.svelte';
    import { applyTheme } from './lib/theme.svelte';
    import Login from './pages/Login.svelte';
    import OnDemand from './shell/OnDemand.svelte';
    import Shell from './shell/Shell.svelte';
    import Confirmation from './ui/Confirmation.svelte';
    import Notice from './ui/Notice.svelte';
    import PageHeader from './ui/PageHeader.svelte';
    import Toasts from './ui/Toasts.svelte';

    const RECONNECT_MS = 2000;
    const ledgerIsDown = $derived(wallet.me?.ledger === false);

    void refresh().then(watch);
    $effect(applyTheme);
    $effect(() => {
        document.documentElement.lang = language();
    });
    $effect(() => {
        if (!wallet.offline && !ledgerIsDown) {
            return undefined;
        }
        const timer = setInterval(() => void reconnect(), RECONNECT_MS);
        return () => clearInterval(timer);
    });
</script>

{#if wallet.me}
    <Shell user={wallet.me.person} onthank={() => {}}>
        {#if wallet.offline}<Notice tone="warn">{t('state.offline')}</Notice>{/if}
        {#if wallet.me.paused}<Notice tone="warn">{t('state.paused')}</Notice>{/if}
        {#if ledgerIsDown}<Notice tone="warn">{t('state.ledgerDown')}</Notice>{/if}
        {#if route.parts[0] === 'admin' && wallet.me.person.role !== 'user'}
            <OnDemand load={() => import('./admin/Admin.svelte')} />
        {:else}
            <PageHeader title={t('nav.home')} />
        {/if}
    </Shell>
{:else if wallet.loggedOut && wallet.start}
    <Login start={wallet.start} />
{/if}
<Confirmation />
<Toasts />
