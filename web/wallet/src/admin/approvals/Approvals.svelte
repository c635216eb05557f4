<!-- @component The open proposals, and the approval limit with the caller's use of it. -->
<script lang="ts">
    import { toUnits } from '../../lib/amounts';
    import { coins } from '../../lib/format';
    import { language } from '../../lib/i18n.svelte';
    import { Resource } from '../../lib/loading.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Loaded from '../../ui/Loaded.svelte';
    import Notice from '../../ui/Notice.svelte';
    import PageHeader from '../../ui/PageHeader.svelte';
    import { editable, formatUnits, readAmount, toAmount } from '../amounts';
    import { reloading } from '../changes.svelte';
    import AmountField from '../parts/AmountField.svelte';
    import PlanDialog from '../parts/PlanDialog.svelte';
    import { getUsage, type Plan } from '../plan.svelte';
    import { t } from '../text';
    import Proposals from './Proposals.svelte';

    const usage = reloading(new Resource(getUsage));
    const title = $derived(t(usage.value?.limit ? 'limit.change' : 'limit.set'));
    let isEditing = $state(false);
    let typed = $state('');

    function edit() {
        [isEditing, typed] = [true, editable(usage.value?.limit ?? '')];
    }

    async function plan(): Promise<Plan> {
        const units = readAmount(typed, { zero: true });
        const { limit } = await getUsage();
        return {
            summary: t('limit.summary'),
            facts: [[t('limit.amount'), `${limit ? coins(limit) : t('limit.unlimited')} → ${formatUnits(units)}`]],
            warning: limit ? '' : t('limit.first'),
            approval: { needed: limit !== '' && units > toUnits(limit) },
            button: title,
            path: '/api/admin/limit',
            body: { amount: toAmount(units) },
            movesCoins: true,
            done: t('limit.done'),
        };
    }
</script>

<PageHeader title={t('nav.approvals')} description={t('approvals.description')} />
{#key language()}<Proposals />{/key}
<Card title={t('limit.title')} description={t('limit.description')}>
    {#snippet actions()}
        {#if usage.value}<Button small onclick={edit}>{title}</Button>{/if}
    {/snippet}
    <Loaded resource={usage} rows={1}>
        {#snippet children({ limit, used, remaining })}
            {#if limit}
                <div class="stack tight">
                    <p class="row wrap between">
                        <strong>{t('limit.remaining', { amount: coins(remaining) })}</strong>
                        <span class="small muted">{t('limit.used', { used: coins(used), limit: coins(limit) })}</span>
                    </p>
                    <div class="meter" aria-hidden="true">
                        <div style:width="{Number(limit) > 0 ? (100 * Number(used)) / Number(limit) : 100}%"></div>
                    </div>
                </div>
            {:else}
                <Notice tone="warn">{t('limit.none')}</Notice>
            {/if}
        {/snippet}
    </Loaded>
</Card>
{#if isEditing}
    <PlanDialog {title} {plan} onclose={() => (isEditing = false)}>
        <AmountField label={t('limit.amount')} hint={t('limit.hint')} autofocus bind:value={typed} />
    </PlanDialog>
{/if}

<style>
    .meter {
        border-radius: var(--radius-full);
        background: var(--sunken);
        overflow: hidden;
    }
    .meter > div {
        height: 0.5rem;
        background: var(--accent);
    }
</style>
