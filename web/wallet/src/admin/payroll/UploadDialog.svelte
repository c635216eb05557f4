<!-- @component Uploads a payroll file and opens its preview. With `batch`, the file corrects that batch. -->
<script lang="ts">
    import { untrack } from 'svelte';
    import { post } from '../../lib/api';
    import { navigate } from '../../lib/router.svelte';
    import Field from '../../ui/Field.svelte';
    import { batchLink } from '../links';
    import FileFields from '../parts/FileFields.svelte';
    import FormDialog from '../parts/FormDialog.svelte';
    import { t } from '../text';
    import type { Batch } from '../types';

    let { batch, onclose }: { batch?: Batch; onclose: () => void } = $props();

    let name = $state(untrack(() => batch?.name ?? ''));
    let message = $state(untrack(() => batch?.message ?? ''));
    let file: FileFields;

    async function save() {
        const uploaded = await post<Batch>('/api/admin/payrolls/upload', { name, message, ...(await file.read()) });
        if (!batch) {
            navigate(batchLink(uploaded.name));
        }
    }
</script>

<FormDialog
    title={t(batch ? 'payroll.correct' : 'payroll.new')}
    description={t('payroll.help')}
    button={t('payroll.preview')}
    {save}
    {onclose}
>
    {#if !batch}
        <Field
            label={t('payroll.name')}
            hint={t('payroll.nameHint')}
            required
            maxlength={100}
            data-autofocus
            bind:value={name}
        />
    {/if}
    <Field label={t('field.message')} hint={t('payroll.messageHint')} maxlength={280} bind:value={message} />
    <FileFields bind:this={file} />
</FormDialog>
