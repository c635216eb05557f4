<!-- @component Says why something could not be loaded, and offers to try again. -->
<script lang="ts">
    import CircleAlert from '@lucide/svelte/icons/circle-alert';
    import { t } from '../lib/i18n.svelte';
    import Button from './Button.svelte';
    import Empty from './Empty.svelte';

    let { message, onretry }: { message: string; onretry: () => void } = $props();
</script>

<div role="alert">
    <Empty icon={CircleAlert} title={t('error.load')} text={message}>
        <Button small onclick={() => onretry()}>{t('action.retry')}</Button>
    </Empty>
</div>
