<!-- @component Saves a file from the API, or says why there is none. -->
<script lang="ts">
    import Download from '@lucide/svelte/icons/download';
    import { Action } from '../../lib/action.svelte';
    import { download, type Query } from '../../lib/api';
    import { toast } from '../../lib/feedback.svelte';
    import Button from '../../ui/Button.svelte';
    import { t } from '../text';

    let { path, query }: { path: string; query: Query } = $props();

    const action = new Action();
    async function save() {
        await action.run(() => download(path, query));
        if (action.error) {
            toast(action.error, 'bad');
        }
    }
</script>

<Button small icon={Download} busy={action.busy} onclick={save}>{t('action.export')}</Button>
