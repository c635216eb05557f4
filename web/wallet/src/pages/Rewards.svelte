<!-- @component The catalog of rewards, and the user's redemptions. -->
<script lang="ts">
    import { t } from '../lib/i18n.svelte';
    import { navigate, route } from '../lib/router.svelte';
    import type { Me } from '../lib/types';
    import Amount from '../ui/Amount.svelte';
    import PageHeader from '../ui/PageHeader.svelte';
    import Tabs from '../ui/Tabs.svelte';
    import Catalog from './rewards/Catalog.svelte';
    import Redemptions from './rewards/Redemptions.svelte';

    let { me }: { me: Me } = $props();

    const TABS = ['catalog', 'redemptions'] as const;
    const tab = $derived(TABS.find((known) => known === route.query('tab')) ?? 'catalog');
    const show = (next: string) => navigate('#/rewards', { tab: next }, { replace: true });
</script>

<div class="stack">
    <PageHeader title={t('nav.rewards')}>
        <p><span class="small muted">{t('home.balance')}</span> <Amount value={me.balance} /></p>
    </PageHeader>
    <Tabs
        label={t('nav.rewards')}
        tabs={TABS.map((value) => ({ value, label: t(`rewards.${value}`) }))}
        bind:value={() => tab, show}
    >
        {#if tab === 'catalog'}<Catalog balance={me.balance} onredeemed={() => show('redemptions')} />
        {:else}<Redemptions />{/if}
    </Tabs>
</div>
