<!-- @component The redemptions to fulfill, and the catalog of rewards. -->
<script lang="ts">
    import Download from '@lucide/svelte/icons/download';
    import Plus from '@lucide/svelte/icons/plus';
    import { navigate } from '../../lib/router.svelte';
    import type { Reward } from '../../lib/types';
    import Button from '../../ui/Button.svelte';
    import PageHeader from '../../ui/PageHeader.svelte';
    import Sections, { currentSection } from '../parts/Sections.svelte';
    import { t } from '../text';
    import Catalog from './Catalog.svelte';
    import ExportDialog from './ExportDialog.svelte';
    import Redemptions from './Redemptions.svelte';
    import RewardDialog from './RewardDialog.svelte';

    const SECTIONS = ['redemptions', 'catalog'] as const;
    let isExporting = $state(false);
    /** The reward in the dialog. It is null for a new one. */
    let edited = $state.raw<Reward | null>();

    function add() {
        edited = null;
        navigate('#/admin/rewards', { tab: 'catalog' }, { replace: true });
    }
</script>

<PageHeader title={t('nav.rewards')} description={t('rewards.description')}>
    <Button icon={Download} onclick={() => (isExporting = true)}>{t('export.title')}</Button>
    <Button variant="primary" icon={Plus} onclick={add}>{t('reward.add')}</Button>
</PageHeader>
<Sections page="rewards" names={SECTIONS} label={(name) => t(`rewards.${name}`)} />
{#if currentSection(SECTIONS) === 'redemptions'}<Redemptions />
{:else}<Catalog onedit={(reward) => (edited = reward)} />{/if}
{#if isExporting}<ExportDialog onclose={() => (isExporting = false)} />{/if}
{#if edited !== undefined}<RewardDialog reward={edited} onclose={() => (edited = undefined)} />{/if}
