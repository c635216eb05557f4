<script lang="ts">
    import { confirmation } from '../actions.svelte';
    import { t } from '../messages.svelte';

    const id = $props.id();

    function answer(confirmed: boolean) {
        confirmation.open?.answer(confirmed);
        confirmation.open = null;
    }
    function showModal(dialog: HTMLDialogElement) {
        dialog.showModal();
    }
</script>

{#if confirmation.open}
    <dialog
        aria-labelledby="{id}-title"
        aria-describedby="{id}-question"
        onclose={(event) => {
            answer(event.currentTarget.returnValue === 'confirm');
        }}
        {@attach showModal}
    >
        <h2 id="{id}-title">{t('confirmTitle')}</h2>
        <p id="{id}-question">{confirmation.open.question}</p>
        <form method="dialog" class="actions">
            <button type="submit" value="cancel">{t('cancel')}</button>
            <button type="submit" value="confirm" class="main">{t('confirm')}</button>
        </form>
    </dialog>
{/if}
