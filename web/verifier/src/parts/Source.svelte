<script lang="ts">
    import { readInput, type Input, type Role } from '../inputs';
    import { displayed, t } from '../text/language.svelte';

    let { role, input = $bindable() }: { role: Role; input: Input | null } = $props();
    let picker: HTMLInputElement;

    async function pick() {
        const file = picker.files?.[0];
        if (file) {
            input = await readInput(file);
            picker.value = ''; // The user can then pick the same file again after changing it.
        }
    }

    function paste({ currentTarget: { value } }: { currentTarget: HTMLTextAreaElement }) {
        input = value === '' ? null : { fileName: null, text: value, rejection: null };
    }
</script>

<section class="panel source" aria-labelledby="{role}-heading">
    <h2 id="{role}-heading">{t(role)}</h2>
    <p class="muted">{t(`${role}Hint`)}</p>
    <p class="picker">
        <input type="file" hidden bind:this={picker} onchange={pick} />
        <button type="button" aria-describedby="{role}-name" onclick={() => picker.click()}>
            {t(`${role}Choose`)}
        </button>
        <bdi id="{role}-name" class={{ muted: !input }}>
            {#if !input}{t('noFile')}{:else if input.fileName === null}{t('pasted')}{:else}{displayed(
                    input.fileName,
                )}{/if}
        </bdi>
    </p>
    <details>
        <summary>{t(`${role}Paste`)}</summary>
        <textarea
            aria-label={t(`${role}Text`)}
            rows="6"
            wrap="off"
            spellcheck="false"
            autocapitalize="off"
            autocomplete="off"
            value={input?.fileName === null ? input.text : ''}
            oninput={paste}></textarea>
    </details>
</section>
