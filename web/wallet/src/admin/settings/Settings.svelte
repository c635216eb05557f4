<!-- @component The company's settings and its integrations. -->
<script lang="ts">
    import { get } from '../../lib/api';
    import { Resource } from '../../lib/loading.svelte';
    import type { Company } from '../../lib/types';
    import Loaded from '../../ui/Loaded.svelte';
    import PageHeader from '../../ui/PageHeader.svelte';
    import { reloading } from '../changes.svelte';
    import Sections, { currentSection } from '../parts/Sections.svelte';
    import { t } from '../text';
    import Coin from './Coin.svelte';
    import General from './General.svelte';
    import Messaging from './Messaging.svelte';
    import Provisioning from './Provisioning.svelte';
    import Values from './Values.svelte';
    import Webhooks from './Webhooks.svelte';

    const SECTIONS = ['general', 'values', 'coin', 'integrations'] as const;
    const section = $derived(currentSection(SECTIONS));
    // Another administrator may have changed the settings since this browser loaded them.
    const stored = reloading(new Resource(() => get<Company>('/api/company')));
</script>

<PageHeader title={t('nav.settings')} description={t('settings.description')} />
<Sections page="settings" names={SECTIONS} label={(name) => t(`settings.${name}`)} />
{#if section === 'integrations'}
    <Provisioning />
    <Messaging />
    <Webhooks />
{:else}
    <Loaded resource={stored}>
        {#snippet children(company)}
            {#if section === 'general'}<General {company} />
            {:else if section === 'values'}<Values {company} />
            {:else}<Coin {company} />{/if}
        {/snippet}
    </Loaded>
{/if}
