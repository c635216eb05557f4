<!-- @component Shown until the server has said who the user is. The status page also works in this state. -->
<script lang="ts">
    import { t } from '../lib/i18n.svelte';
    import { route } from '../lib/router.svelte';
    import { wallet } from '../lib/state.svelte';
    import Status from '../pages/Status.svelte';
    import PageHeader from '../ui/PageHeader.svelte';
    import Logo from './Logo.svelte';
    import Outage from './Outage.svelte';
</script>

<main class="narrow stack loose">
    {#if wallet.offline}
        <Logo size={48} />
        <Outage text={t('state.offline')} />
        {#if route.parts[0] === 'status'}<Status />{:else}<PageHeader title={t('app.name')} hidden />{/if}
    {/if}
</main>

<style>
    main {
        padding: var(--space-7) var(--space-4);
    }
</style>
