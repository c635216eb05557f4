<!-- @component The departments and users whose allowance differs from the default. -->
<script lang="ts">
    import Building from '@lucide/svelte/icons/building';
    import Pencil from '@lucide/svelte/icons/pencil';
    import Plus from '@lucide/svelte/icons/plus';
    import Trash from '@lucide/svelte/icons/trash';
    import { userLabel } from '../../lib/format';
    import { paged } from '../../lib/loading.svelte';
    import type { User } from '../../lib/types';
    import Amount from '../../ui/Amount.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Choices from '../../ui/Choices.svelte';
    import Empty from '../../ui/Empty.svelte';
    import List from '../../ui/List.svelte';
    import Person from '../../ui/Person.svelte';
    import UserPicker from '../../ui/UserPicker.svelte';
    import { editable } from '../amounts';
    import { reloading } from '../changes.svelte';
    import AmountField from '../parts/AmountField.svelte';
    import DepartmentField from '../parts/DepartmentField.svelte';
    import PlanDialog from '../parts/PlanDialog.svelte';
    import Table from '../parts/Table.svelte';
    import { ask } from '../plan.svelte';
    import { t } from '../text';
    import type { Override } from '../types';
    import { planOverride } from './plans';

    const overrides = reloading(paged<Override>('/api/admin/allowance-overrides'));
    let dialog = $state<'add' | 'edit'>();
    let form = $state({
        scope: 'department' as 'department' | 'user',
        department: '',
        users: [] as User[],
        amount: '',
    });

    function open(name: typeof dialog, { department, user, amount }: Override) {
        form = { scope: user ? 'user' : 'department', department, users: user ? [user] : [], amount: editable(amount) };
        dialog = name;
    }
    function plan() {
        const user = form.scope === 'user' ? form.users[0] : null;
        if (user === undefined) {
            throw new Error(t('field.chooseUser'));
        }
        return planOverride({ department: form.department.trim(), user }, form.amount);
    }
</script>

{#snippet target(department: string, user: User | null | undefined)}
    {#if user}<Person {user} />
    {:else}
        <span class="row">
            <span class="icon"><Building size={18} /></span>
            <span class="grow"><strong>{department}</strong> <small>{t('column.department')}</small></span>
        </span>
    {/if}
{/snippet}

<Card flush title={t('override.title')} description={t('override.description')}>
    {#snippet actions()}
        <Button small icon={Plus} onclick={() => open('add', { department: '', user: null, amount: '' })}>
            {t('override.add')}
        </Button>
    {/snippet}
    <List list={overrides}>
        {#snippet empty()}<Empty icon={Building} title={t('override.none')} text={t('override.noneText')} />{/snippet}
        {#snippet children(items)}
            <Table
                label={t('override.title')}
                columns={[t('override.for'), { number: t('schedule.amount') }]}
                actions
                {items}
            >
                {#snippet row(one)}
                    {const name = $derived(one.user ? userLabel(one.user) : one.department)}
                    <th scope="row">{@render target(one.department, one.user)}</th>
                    <td class="number"><Amount value={one.amount} /></td>
                    <td class="actions">
                        <div>
                            <Button
                                small
                                variant="ghost"
                                icon={Pencil}
                                label={t('action.editItem', { name })}
                                onclick={() => open('edit', one)}
                            />
                            <Button
                                small
                                variant="ghost"
                                icon={Trash}
                                label={t('action.removeItem', { name })}
                                onclick={() => ask(t('override.remove'), () => planOverride(one))}
                            />
                        </div>
                    </td>
                {/snippet}
            </Table>
        {/snippet}
    </List>
</Card>
{#if dialog}
    <PlanDialog title={t(`override.${dialog}`)} {plan} onclose={() => (dialog = undefined)}>
        {#if dialog === 'edit'}
            {@render target(form.department, form.users[0])}
        {:else}
            <Choices
                label={t('override.for')}
                options={(['department', 'user'] as const).map((value) => ({ value, label: t(`override.${value}`) }))}
                bind:value={form.scope}
            />
            {#if form.scope === 'user'}<UserPicker label={t('column.user')} admin bind:users={form.users} />
            {:else}<DepartmentField required bind:value={form.department} />{/if}
        {/if}
        <AmountField label={t('schedule.amount')} autofocus={dialog === 'edit'} bind:value={form.amount} />
    </PlanDialog>
{/if}

<style>
    .icon {
        display: grid;
        flex: none;
        place-items: center;
        width: 2.25rem;
        height: 2.25rem;
        border-radius: var(--radius);
        background: var(--sunken);
        color: var(--text-muted);
    }
    .grow {
        line-height: 1.35;
    }
</style>
