<!-- @component Imports users from a spreadsheet. -->
<script lang="ts">
    import { post } from '../../lib/api';
    import FileFields from '../parts/FileFields.svelte';
    import FormDialog from '../parts/FormDialog.svelte';
    import { t } from '../text';

    type Counts = Record<'people' | 'created' | 'updated', number>;
    let { onimported, onclose }: { onimported: (counts: Counts) => void; onclose: () => void } = $props();

    let file: FileFields;
    const save = async () => onimported(await post<Counts>('/api/admin/import', await file.read()));
</script>

<FormDialog title={t('import.title')} description={t('import.help')} button={t('import.button')} {save} {onclose}>
    <FileFields bind:this={file} />
</FormDialog>
