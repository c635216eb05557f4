<!-- @component Shows a token or a signing secret, which the server reveals only once. -->
<script lang="ts">
    import Button from '../../ui/Button.svelte';
    import CopyField from '../../ui/CopyField.svelte';
    import Dialog from '../../ui/Dialog.svelte';
    import Notice from '../../ui/Notice.svelte';
    import { t } from '../text';

    let { title, secret, onclose }: { title: string; secret: string; onclose: () => void } = $props();
</script>

<Dialog {title} {onclose} onsubmit={onclose}>
    <CopyField text={secret} />
    <Notice tone="warn">{t('secret.once')}</Notice>
    {#snippet footer()}<Button type="submit" variant="primary">{t('secret.done')}</Button>{/snippet}
</Dialog>
