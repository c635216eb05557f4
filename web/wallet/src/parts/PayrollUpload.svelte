<script lang="ts">
    import { post } from '../api.svelte';
    import { t } from '../messages.svelte';
    import type { Batch } from '../payroll';
    import UploadForm from './UploadForm.svelte';

    // With `batch`, the form uploads a corrected file for it.
    let { batch, onuploaded }: { batch?: Batch; onuploaded: (batch: Batch) => void } = $props();

    const id = $props.id();
    let name = $state('');
    let typedMessage = $state<string>();
    const message = $derived(typedMessage ?? batch?.message ?? '');

    async function send(file: object) {
        onuploaded(await post<Batch>('/api/admin/payrolls/upload', { name: batch?.name ?? name, message, ...file }));
        return '';
    }
</script>

<UploadForm title={t(batch ? 'correctTitle' : 'uploadTitle')} help={t('payrollHelp')} button={t('preview')} {send}>
    {#if !batch}
        <label for="{id}-name">{t('batchName')}</label>
        <div>
            <input
                id="{id}-name"
                type="text"
                required
                maxlength="100"
                autocomplete="off"
                aria-describedby="{id}-help"
                bind:value={name}
            />
            <p class="muted" id="{id}-help">{t('batchNameHelp')}</p>
        </div>
    {/if}
    <label for="{id}-message">{t('message')}</label>
    <input
        id="{id}-message"
        type="text"
        maxlength="280"
        value={message}
        oninput={(event) => {
            typedMessage = event.currentTarget.value;
        }}
    />
</UploadForm>
