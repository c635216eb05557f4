<!-- @component Lets the user choose a spreadsheet, with its encoding and sheet. -->
<script lang="ts">
    import Field from '../../ui/Field.svelte';
    import { t } from '../text';

    const FILE_BYTES_MAX = 8 << 20;
    const CHUNK_BYTES = 0x2000;
    const id = $props.id();
    let input: HTMLInputElement;
    let encoding = $state('');
    let sheet = $state('');

    /** Returns the request's fields, with the file in base64. The server detects the format and the encoding. */
    export async function read() {
        const file = input.files?.[0] as File;
        // A browser cannot read a chosen file again after it was edited, so every upload needs a new choice.
        input.value = '';
        if (file.size > FILE_BYTES_MAX) {
            throw new Error(t('file.tooLarge'));
        }
        const bytes = new Uint8Array(await file.arrayBuffer());
        let binary = '';
        for (let at = 0; at < bytes.length; at += CHUNK_BYTES) {
            binary += String.fromCharCode(...bytes.subarray(at, at + CHUNK_BYTES));
        }
        return { file: btoa(binary), encoding, sheet };
    }
</script>

<div class="stack tight">
    <label class="label" for={id}>{t('file.label')}</label>
    <input {id} type="file" accept=".xlsx,.csv,.tsv,.txt" required bind:this={input} />
</div>
<details>
    <summary class="small">{t('file.options')}</summary>
    <div class="columns" style:--column-width="10rem">
        <Field
            label={t('file.encoding')}
            options={[
                { value: '', label: t('file.automatic') },
                { value: 'shift_jis', label: 'Shift_JIS' },
                { value: 'windows-1252', label: 'Windows-1252' },
            ]}
            bind:value={encoding}
        />
        <Field label={t('file.sheet')} bind:value={sheet} />
    </div>
</details>

<style>
    input {
        width: 100%;
        padding: var(--space-4);
        border: 1px dashed var(--border-control);
        border-radius: var(--radius);
        font-size: var(--text-sm);
    }
    input::file-selector-button {
        margin-inline-end: var(--space-3);
        padding: 0.375rem var(--space-3);
        border: 1px solid var(--border-strong);
        border-radius: var(--radius);
        background: var(--surface);
        color: var(--text);
        font: inherit;
        font-weight: 600;
        cursor: pointer;
    }
    summary {
        padding-block: var(--space-1);
        color: var(--text-muted);
        cursor: pointer;
    }
    .columns {
        margin-top: var(--space-2);
    }
</style>
