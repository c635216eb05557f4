<!-- @component The coin's name, logo and color, the company's time zone and language, and the allowance reminder. -->
<script lang="ts">
    import { untrack } from 'svelte';
    import { Action } from '../../lib/action.svelte';
    import { DEFAULT_ACCENT } from '../../lib/color';
    import { LANGUAGES } from '../../lib/i18n.svelte';
    import type { Company } from '../../lib/types';
    import ActionStatus from '../../ui/ActionStatus.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Field from '../../ui/Field.svelte';
    import PictureInput from '../../ui/PictureInput.svelte';
    import { sharedText, t } from '../text';
    import { saveCompany } from './company';

    let { company }: { company: Company } = $props();

    const REMINDER_DAYS_MAX = 14;
    const id = $props.id();
    const action = new Action();
    const { coinName, color, timeZone, language, reminderDays } = untrack(() => company);
    const form = $state({ coinName, color, timeZone, language, reminderDays });
    let logo = $state<string>();

    const zones = [...new Set(['UTC', timeZone, ...Intl.supportedValuesOf('timeZone')])].sort();

    function save(event: SubmitEvent) {
        event.preventDefault();
        const changed = Object.entries(form).filter(([name, value]) => value !== company[name as keyof typeof form]);
        void action.run(async () => {
            await saveCompany({ ...Object.fromEntries(changed), ...(logo === undefined ? {} : { logo }) });
            logo = undefined;
        });
    }
</script>

<form class="stack" onsubmit={save}>
    <Card title={t('brand.title')} description={t('brand.description')}>
        <div class="columns" style:--column-width="18rem">
            <Field label={t('brand.name')} maxlength={40} bind:value={form.coinName} />
            <div class="color">
                <label class="label" for={id}>{t('brand.color')}</label>
                <div class="row">
                    <input
                        {id}
                        type="color"
                        bind:value={() => form.color || DEFAULT_ACCENT, (next) => (form.color = next)}
                    />
                    <code>{form.color || DEFAULT_ACCENT}</code>
                    {#if form.color}
                        <Button small variant="ghost" onclick={() => (form.color = '')}>{t('brand.reset')}</Button>
                    {/if}
                </div>
                <p class="small muted">{t('brand.colorHint')}</p>
            </div>
        </div>
        <PictureInput label={t('brand.logo')} current={company.logo} bind:value={logo} />
    </Card>
    <Card title={t('region.title')}>
        <div class="columns" style:--column-width="18rem">
            <Field
                label={t('region.zone')}
                hint={t('region.zoneHint')}
                options={zones.map((value) => ({ value, label: value.replaceAll('_', ' ') }))}
                bind:value={form.timeZone}
            />
            <Field
                label={t('region.language')}
                hint={t('region.languageHint')}
                options={LANGUAGES}
                bind:value={form.language}
            />
        </div>
    </Card>
    <Card title={t('reminder.title')}>
        <Field
            label={t('reminder.days')}
            options={Array.from({ length: REMINDER_DAYS_MAX + 1 }, (_, count) => ({
                value: String(count),
                label: count ? t('reminder.before', { count }) : t('reminder.none'),
            }))}
            bind:value={() => String(form.reminderDays), (days) => (form.reminderDays = Number(days))}
        />
    </Card>
    <ActionStatus {action} />
    <div class="row end">
        <Button type="submit" variant="primary" busy={action.busy}>{sharedText('action.save')}</Button>
    </div>
</form>

<style>
    .columns {
        align-items: start;
    }
    .color {
        display: grid;
        gap: 0.375rem;
    }
    input {
        flex: none;
        width: 4rem;
        height: var(--control-height);
        padding: var(--space-1);
        cursor: pointer;
    }
</style>
