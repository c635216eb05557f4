<!-- @component Shows the question that `confirm` asks. -->
<script lang="ts">
    import { feedback } from '../lib/feedback.svelte';
    import { t } from '../lib/i18n.svelte';
    import Button from './Button.svelte';
    import Dialog from './Dialog.svelte';
</script>

{#each feedback.question ? [feedback.question] : [] as { title, body, facts, action, danger, answer } (answer)}
    <Dialog {title} description={body} onclose={() => answer(false)}>
        {#if facts}
            <dl class="facts">
                {#each facts as [label, value], index (index)}
                    <dt>{label}</dt>
                    <dd>{value}</dd>
                {/each}
            </dl>
        {/if}
        {#snippet footer()}
            <Button onclick={() => answer(false)}>{t('action.cancel')}</Button>
            <Button variant={danger ? 'danger' : 'primary'} onclick={() => answer(true)}>{action}</Button>
        {/snippet}
    </Dialog>
{/each}
