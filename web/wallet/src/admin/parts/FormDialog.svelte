<!-- @component A form in a dialog, for a change that needs no confirmation. It closes when `save` succeeds. -->
<script lang="ts">
    import type { Snippet } from 'svelte';
    import { Action } from '../../lib/action.svelte';
    import ActionStatus from '../../ui/ActionStatus.svelte';
    import Button from '../../ui/Button.svelte';
    import Dialog from '../../ui/Dialog.svelte';
    import { reportChange } from '../changes.svelte';
    import { sharedText } from '../text';

    interface Props {
        title: string;
        description?: string;
        button?: string;
        save: () => Promise<unknown>;
        onclose: () => void;
        children: Snippet;
    }
    let { title, description, button, save, onclose, children }: Props = $props();

    const action = new Action();
    const submit = () =>
        action.run(async () => {
            await save();
            reportChange();
            onclose();
        });
</script>

<Dialog {title} {description} {onclose} onsubmit={submit}>
    {@render children()}
    <ActionStatus {action} />
    {#snippet footer()}
        <Button onclick={onclose}>{sharedText('action.cancel')}</Button>
        <Button type="submit" variant="primary" busy={action.busy}>{button ?? sharedText('action.save')}</Button>
    {/snippet}
</Dialog>
