<!-- @component Shows the page that the route names to a user who is logged in. -->
<script lang="ts">
    import { get } from '../lib/api';
    import { t } from '../lib/i18n.svelte';
    import { Resource } from '../lib/loading.svelte';
    import { route } from '../lib/router.svelte';
    import { wallet } from '../lib/state.svelte';
    import type { Allowance, Me } from '../lib/types';
    import { watchUnread } from '../lib/unread.svelte';
    import Colleague from '../pages/Colleague.svelte';
    import Colleagues from '../pages/Colleagues.svelte';
    import History from '../pages/History.svelte';
    import Home from '../pages/Home.svelte';
    import Notifications from '../pages/Notifications.svelte';
    import Pay from '../pages/Pay.svelte';
    import PaymentRequest from '../pages/PaymentRequest.svelte';
    import Post from '../pages/Post.svelte';
    import Profile from '../pages/Profile.svelte';
    import Rewards from '../pages/Rewards.svelte';
    import Status from '../pages/Status.svelte';
    import { openThanks, thanks } from '../pages/thanks/thanks.svelte';
    import ThanksDialog from '../pages/thanks/ThanksDialog.svelte';
    import Notice from '../ui/Notice.svelte';
    import OnDemand from './OnDemand.svelte';
    import Outage from './Outage.svelte';
    import Shell from './Shell.svelte';

    let { me }: { me: Me } = $props();

    const page = $derived(route.parts[0]);
    const id = $derived(route.parts[1] ?? '');
    const loadAdmin = () => import('../admin/Admin.svelte');

    const allowance = new Resource(() => {
        void wallet.changes;
        return get<Allowance>('/api/allowance');
    });
    $effect(() => {
        wallet.allowance = allowance.value ?? null;
    });
    watchUnread();
    $effect(() => {
        void page;
        return () => {
            thanks.open = false;
        };
    });
</script>

<Shell user={me.person} onthank={() => openThanks()}>
    {#if wallet.offline}<Outage text={t('state.offline')} />{/if}
    {#if me.ledger === false}<Outage text={t('state.ledgerDown')} />{/if}
    {#if me.paused}<Notice tone="warn">{t('state.paused')}</Notice>{/if}
    {#if page === 'admin' && me.person.role !== 'user'}
        <OnDemand load={loadAdmin} />
    {:else}
        {#key id}
            {#if page === 'post' && id}<Post {id} />
            {:else if page === 'people' && id}<Colleague {id} />
            {:else if page === 'people'}<Colleagues />
            {:else if page === 'pay' && id}<PaymentRequest {id} {me} />
            {:else if page === 'pay'}<Pay {me} />
            {:else if page === 'history'}<History />
            {:else if page === 'rewards'}<Rewards {me} />
            {:else if page === 'notifications'}<Notifications />
            {:else if page === 'profile'}<Profile {me} />
            {:else if page === 'status'}<Status />
            {:else}<Home {me} />{/if}
        {/key}
    {/if}
</Shell>
{#if thanks.open}<ThanksDialog {me} />{/if}
