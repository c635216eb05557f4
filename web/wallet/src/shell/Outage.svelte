<!-- @component A warning with a link to the status page. -->
<script lang="ts">
    import { t } from '../lib/i18n.svelte';
    import Notice from '../ui/Notice.svelte';

    let { text }: { text: string } = $props();
</script>

<Notice tone="warn">{text} <a href="#/status">{t('status.title')}</a></Notice>

<style>
    a {
        color: inherit;
        font-weight: 600;
        white-space: nowrap;
    }
</style>
