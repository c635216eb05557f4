<script lang="ts">
    import { language } from './lib/i18n.svelte';
    import { reconnect, refresh, watch } from './lib/session';
    import { wallet } from './lib/state.svelte';
    import { applyTheme } from './lib/theme.svelte';
    import Login from './pages/Login.svelte';
    import Pages from './shell/Pages.svelte';
    import Starting from './shell/Starting.svelte';
    import Confirmation from './ui/Confirmation.svelte';
    import Toasts from './ui/Toasts.svelte';

    const RECONNECT_MS = 2000;
    const isDisconnected = $derived(wallet.offline || wallet.me?.ledger === false);

    void refresh().then(watch);
    $effect(applyTheme);
    $effect(() => {
        document.documentElement.lang = language();
    });
    $effect(() => {
        const timer = isDisconnected ? setInterval(() => void reconnect(), RECONNECT_MS) : undefined;
        return () => clearInterval(timer);
    });
</script>

<!-- The key discards the pages of one user when another one logs in. -->
{#each wallet.me ? [wallet.me] : [] as me (me.person.id)}
    <Pages {me} />
{:else}
    {#if wallet.loggedOut && wallet.start}<Login start={wallet.start} />{:else}<Starting />{/if}
{/each}
<Confirmation />
<Toasts />
