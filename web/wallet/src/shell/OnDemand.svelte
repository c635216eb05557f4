<!-- @component Loads the code of a page when the page is first opened. -->
<script lang="ts">
    import type { Component } from 'svelte';
    import { t } from '../lib/i18n.svelte';
    import ErrorState from '../ui/ErrorState.svelte';
    import Skeleton from '../ui/Skeleton.svelte';

    let { load }: { load: () => Promise<{ default: Component }> } = $props();
</script>

{#await load()}
    <Skeleton />
{:then { default: Page }}
    <Page />
{:catch}
    <!-- After an upgrade of the wallet, the files of this version are gone. -->
    <ErrorState message={t('error.code')} onretry={() => location.reload()} />
{/await}
