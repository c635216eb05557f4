<!-- @component Shows a link, a command or a secret, with a button that copies it. -->
<script lang="ts">
    import Copy from '@lucide/svelte/icons/copy';
    import { toast } from '../lib/feedback.svelte';
    import { t } from '../lib/i18n.svelte';
    import Button from './Button.svelte';

    let { text }: { text: string } = $props();

    async function copy() {
        try {
            await navigator.clipboard.writeText(text);
            toast(t('copy.done'));
        } catch {
            toast(t('copy.failed'), 'bad');
        }
    }
</script>

<div class="copy row tight">
    <code class="grow">{text}</code>
    <Button small icon={Copy} onclick={copy}>{t('action.copy')}</Button>
</div>

<style>
    .copy {
        padding: var(--space-2);
        border-radius: var(--radius);
        background: var(--sunken);
    }
    code {
        font-size: var(--text-sm);
        user-select: all;
    }
</style>
