<!-- @component Reports a post to the administrators. -->
<script lang="ts">
    import { Action } from '../../lib/action.svelte';
    import { post } from '../../lib/api';
    import { toast } from '../../lib/feedback.svelte';
    import { t } from '../../lib/i18n.svelte';
    import ActionStatus from '../../ui/ActionStatus.svelte';
    import Button from '../../ui/Button.svelte';
    import Dialog from '../../ui/Dialog.svelte';
    import Field from '../../ui/Field.svelte';

    let { postId, onsent, onclose }: { postId: string; onsent: () => void; onclose: () => void } = $props();

    const action = new Action();
    let reason = $state('');

    async function send() {
        if (await action.run(() => post('/api/posts/report', { post: postId, reason }))) {
            toast(t('report.sent'));
            onsent();
            onclose();
        }
    }
</script>

<Dialog title={t('report.open')} description={t('report.help')} {onclose} onsubmit={send}>
    <Field label={t('report.reason')} rows={3} required maxlength={280} data-autofocus bind:value={reason} />
    <ActionStatus {action} />
    {#snippet footer()}
        <Button onclick={onclose}>{t('action.cancel')}</Button>
        <Button type="submit" variant="danger" busy={action.busy}>{t('report.send')}</Button>
    {/snippet}
</Dialog>
