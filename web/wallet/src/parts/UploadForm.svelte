<script lang="ts">
    import type { Snippet } from 'svelte';
    import { Activity } from '../actions.svelte';
    import { t } from '../messages.svelte';
    import ActivityStatus from './ActivityStatus.svelte';

    interface Props {
        title: string;
        help: string;
        button: string;
        /** Sends the request fields of the file, and returns the text to show. */
        send: (fields: { file: string; encoding: string; sheet: string }) => Promise<string>;
        children?: Snippet;
    }
    let { title, help, button, send, children }: Props = $props();

    const FILE_BYTES_MAX = 8 << 20;
    const id = $props.id();
    const activity = new Activity();
    let input: HTMLInputElement | undefined;
    let encoding = $state('');
    let sheet = $state('');

    /** Returns the file's bytes in base64. The server detects the format and the encoding. */
    async function toBase64(file: File) {
        const bytes = new Uint8Array(await file.arrayBuffer());
        let binary = '';
        for (let at = 0; at < bytes.length; at += 0x2000)
            binary += String.fromCharCode(...bytes.subarray(at, at + 0x2000));
        return btoa(binary);
    }

    function submit(event: SubmitEvent) {
        event.preventDefault();
        const file = input?.files?.[0];
        if (!file) return;
        void activity.run(async () => {
            // A browser cannot read a chosen file again after it was edited, so every upload needs a new choice.
            if (input) input.value = '';
            if (file.size > FILE_BYTES_MAX) throw new Error(t('fileTooLarge'));
            return send({ file: await toBase64(file), encoding, sheet });
        });
    }
</script>

<form class="panel admin" aria-labelledby="{id}-title" onsubmit={submit}>
    <h2 id="{id}-title">{title}</h2>
    <p>{help}</p>
    {@render children?.()}
    <label for="{id}-file">{t('file')}</label>
    <input id="{id}-file" type="file" accept=".xlsx,.csv,.tsv,.txt" required bind:this={input} />
    <details>
        <summary>{t('fileOptions')}</summary>
        <div class="admin">
            <label for="{id}-encoding">{t('encoding')}</label>
            <select id="{id}-encoding" bind:value={encoding}>
                <option value="">{t('automatic')}</option>
                <option value="shift_jis">Shift_JIS</option>
                <option value="windows-1252">Windows-1252</option>
            </select>
            <label for="{id}-sheet">{t('sheet')}</label>
            <input id="{id}-sheet" type="text" bind:value={sheet} />
        </div>
    </details>
    <div class="actions">
        <button type="submit" class="main" disabled={activity.busy}>{button}</button>
        <ActivityStatus {activity} />
    </div>
</form>
