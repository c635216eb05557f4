<!-- @component Saves one month's redemptions as a file for the payroll department. -->
<script lang="ts">
    import { download } from '../../lib/api';
    import Field from '../../ui/Field.svelte';
    import { formatMonth, recentMonths } from '../months';
    import FormDialog from '../parts/FormDialog.svelte';
    import { t } from '../text';

    let { onclose }: { onclose: () => void } = $props();

    const months = recentMonths(36);
    let month = $state(months[0] ?? '');
    const save = () => download('/api/admin/redemptions.csv', { month });
</script>

<FormDialog
    title={t('export.title')}
    description={t('export.description')}
    button={t('action.export')}
    {save}
    {onclose}
>
    <Field
        label={t('column.month')}
        options={months.map((value) => ({ value, label: formatMonth(value) }))}
        bind:value={month}
    />
</FormDialog>
