<!-- @component Pays a colleague or requests a payment, and lists the requests. -->
<script lang="ts">
    import { t } from '../lib/i18n.svelte';
    import { navigate, route } from '../lib/router.svelte';
    import type { Me } from '../lib/types';
    import Amount from '../ui/Amount.svelte';
    import PageHeader from '../ui/PageHeader.svelte';
    import Tabs from '../ui/Tabs.svelte';
    import PayForm from './pay/PayForm.svelte';
    import RequestForm from './pay/RequestForm.svelte';
    import Requests from './pay/Requests.svelte';

    let { me }: { me: Me } = $props();

    const TABS = ['send', 'request'] as const;
    const tab = $derived(TABS.find((known) => known === route.query('tab')) ?? 'send');
</script>

<div class="narrow stack">
    <PageHeader title={t('nav.pay')}>
        <p><span class="small muted">{t('home.balance')}</span> <Amount value={me.balance} /></p>
    </PageHeader>
    <Tabs
        label={t('nav.pay')}
        tabs={TABS.map((value) => ({ value, label: t(`pay.${value}`) }))}
        bind:value={() => tab, (next) => navigate('#/pay', { tab: next }, { replace: true })}
    >
        {#if tab === 'send'}
            <PayForm userId={me.person.id} />
            <Requests role="payer" />
        {:else}
            <RequestForm />
            <Requests role="mine" />
        {/if}
    </Tabs>
</div>
