<!-- @component The administration pages under #/admin. -->
<script lang="ts">
    import { t } from '../lib/i18n.svelte';
    import PageHeader from '../ui/PageHeader.svelte';
</script>

<PageHeader title={t('nav.admin')} />
