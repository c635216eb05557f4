<!-- @component Lets the user choose or remove a picture, and scales it down to what the API accepts. -->
<script lang="ts">
    import Camera from '@lucide/svelte/icons/camera';
    import type { Snippet } from 'svelte';
    import { Action } from '../lib/action.svelte';
    import { t } from '../lib/i18n.svelte';
    import { base64Of, scalePicture } from '../lib/picture';
    import ActionStatus from './ActionStatus.svelte';
    import Button from './Button.svelte';

    interface Props {
        label: string;
        /** The URL of the stored picture, or empty. */
        current: string;
        /** The field for the API: undefined if unchanged, empty if removed, or else the new picture in base64. */
        value: string | undefined;
        /** Cuts out a square and shows it as a circle. */
        round?: boolean;
        /** The largest width and height in pixels. */
        size?: number;
        /** Shown while there is no picture. */
        children?: Snippet;
    }
    let { label, current, value = $bindable(), round = false, size = 256, children }: Props = $props();

    const action = new Action();
    let input: HTMLInputElement;
    let chosen = $state('');
    const shown = $derived(value === undefined ? current : value && chosen);

    async function choose() {
        const file = input.files?.[0];
        const url = file && (await action.run(() => scalePicture(file, size, round)));
        if (url) {
            [chosen, value] = [url, base64Of(url)];
        }
        input.value = '';
    }
</script>

<div class="stack tight" role="group" aria-label={label}>
    <span class="label">{label}</span>
    <div class="row wrap">
        <span class={['preview', { round }]}>
            {#if shown}<img src={shown} alt="" />{:else if children}{@render children()}{:else}<Camera size={22} />{/if}
        </span>
        <input type="file" accept="image/*" hidden bind:this={input} onchange={choose} />
        <Button small busy={action.busy} onclick={() => input.click()}>{t('picture.choose')}</Button>
        {#if shown}<Button small variant="ghost" onclick={() => (value = '')}>{t('action.remove')}</Button>{/if}
    </div>
    <ActionStatus {action} />
</div>

<style>
    .preview {
        display: grid;
        place-items: center;
        width: 4rem;
        height: 4rem;
        border-radius: var(--radius);
        background: var(--sunken);
        color: var(--text-muted);
        overflow: hidden;
    }
    .round {
        border-radius: 50%;
    }
    img {
        width: 4rem;
        height: 4rem;
        object-fit: contain;
    }
</style>
