<script lang="ts">
    import { post } from '../api.svelte';
    import { t } from '../messages.svelte';
    import CoinControls from '../parts/CoinControls.svelte';
    import MergeAccounts from '../parts/MergeAccounts.svelte';
    import Proposals from '../parts/Proposals.svelte';
    import UploadForm from '../parts/UploadForm.svelte';
    import UserTable from '../parts/UserTable.svelte';

    // An action in one section makes all sections reload.
    let revision = $state(0);
    const onchange = () => {
        revision++;
    };

    async function importUsers(file: object) {
        const counts = await post<Record<'people' | 'created' | 'updated', number>>('/api/admin/import', file);
        onchange();
        return t('imported', counts);
    }
</script>

<h1>{t('administration')}</h1>
<Proposals {revision} {onchange} />
<CoinControls {revision} {onchange} />
<UploadForm title={t('importUsers')} help={t('importHelp')} button={t('import')} send={importUsers} />
<UserTable {revision} {onchange} />
<MergeAccounts {revision} {onchange} />
