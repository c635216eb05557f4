<!-- @component The page for auditors: administrators' actions, balances and rejected requests. -->
<script lang="ts">
    import PageHeader from '../../ui/PageHeader.svelte';
    import Sections, { currentSection } from '../parts/Sections.svelte';
    import { t } from '../text';
    import Balances from './Balances.svelte';
    import Events from './Events.svelte';
    import Rejections from './Rejections.svelte';

    const SECTIONS = ['events', 'balances', 'rejections'] as const;
    const section = $derived(currentSection(SECTIONS));
</script>

<PageHeader title={t('nav.audit')} description={t('audit.description')} />
<Sections page="audit" names={SECTIONS} label={(name) => t(`audit.${name}`)} />
{#if section === 'events'}<Events />{:else if section === 'balances'}<Balances />{:else}<Rejections />{/if}
