<!-- @component One user's balance, access and history. Every action on the page applies to this user. -->
<script lang="ts">
    import Minus from '@lucide/svelte/icons/minus';
    import Plus from '@lucide/svelte/icons/plus';
    import { post } from '../../lib/api';
    import { toast } from '../../lib/feedback.svelte';
    import { userDetails } from '../../lib/format';
    import { Resource } from '../../lib/loading.svelte';
    import type { User } from '../../lib/types';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Choices from '../../ui/Choices.svelte';
    import Field from '../../ui/Field.svelte';
    import Loaded from '../../ui/Loaded.svelte';
    import Notice from '../../ui/Notice.svelte';
    import PageHeader from '../../ui/PageHeader.svelte';
    import Person from '../../ui/Person.svelte';
    import { reloading } from '../changes.svelte';
    import { userLink } from '../links';
    import AmountField from '../parts/AmountField.svelte';
    import DepartmentField from '../parts/DepartmentField.svelte';
    import Figures from '../parts/Figures.svelte';
    import FormDialog from '../parts/FormDialog.svelte';
    import PlanDialog from '../parts/PlanDialog.svelte';
    import Setting from '../parts/Setting.svelte';
    import { ask } from '../plan.svelte';
    import { sharedText, t } from '../text';
    import { getAccount, planDisable, planEnable, planRole, planSupply } from './plans';
    import UserHistory from './UserHistory.svelte';

    let { id }: { id: string } = $props();

    const ROLES = ['user', 'auditor', 'admin'] as const;
    const account = reloading(new Resource(() => getAccount(id)));
    const user = $derived(account.value);
    let dialog = $state<'mint' | 'burn' | 'role' | 'department'>();
    let form = $state({ amount: '', message: '', role: 'user' as User['role'], department: '' });

    function open(name: typeof dialog, { role, department }: User) {
        [dialog, form] = [name, { amount: '', message: '', role, department }];
    }
    const onclose = () => (dialog = undefined);

    function toggleAccess(shown: User) {
        if (shown.active) {
            ask(t('disable.title'), () => planDisable(id));
        } else {
            ask(t('enable.title'), () => planEnable(shown));
        }
    }
    async function saveDepartment() {
        await post('/api/admin/user', { person: id, department: form.department });
        toast(sharedText('state.saved'));
    }
</script>

<PageHeader title={user?.name ?? t('column.user')} description={user && userDetails(user, true)} back="#/admin/users">
    {#if user && !user.mergedInto}
        <Button icon={Minus} onclick={() => open('burn', user)}>{t('burn.title')}</Button>
        {#if user.active}
            <Button variant="primary" icon={Plus} onclick={() => open('mint', user)}>{t('mint.title')}</Button>
        {/if}
    {/if}
</PageHeader>
<Loaded resource={account}>
    {#snippet children(shown)}
        {#if shown.mergedInto}
            <Notice>{t('user.wasMerged')} <a href={userLink(shown.mergedInto)}>{t('user.openKept')}</a></Notice>
        {:else if shown.managed}
            <Notice>{t('user.managed')}</Notice>
        {/if}
        <Figures
            figures={[
                { label: t('user.balance'), amount: shown.balance },
                { label: t('user.allowance'), amount: shown.toGiveAway },
            ]}
        />
        {#if !shown.mergedInto}
            <Card flush title={t('user.account')}>
                <ul class="rows">
                    <Setting title={t('column.role')} text={sharedText(`role.${shown.role}`)}>
                        <Button small onclick={() => open('role', shown)}>{t('role.title')}</Button>
                    </Setting>
                    <Setting title={t('column.department')} text={shown.department || t('department.none')}>
                        <Button small onclick={() => open('department', shown)}>{t('department.title')}</Button>
                    </Setting>
                    <Setting title={t('column.status')} text={t(shown.active ? 'user.active' : 'user.disabled')}>
                        <Button small onclick={() => toggleAccess(shown)}>
                            {t(shown.active ? 'disable.title' : 'enable.title')}
                        </Button>
                    </Setting>
                </ul>
            </Card>
        {/if}
        <UserHistory {id} />
    {/snippet}
</Loaded>

{#if user && (dialog === 'mint' || dialog === 'burn')}
    {const kind = $derived(dialog)}
    <PlanDialog title={t(`${kind}.title`)} plan={() => planSupply(kind, id, form.amount, form.message)} {onclose}>
        <Person {user} withId />
        <AmountField label={t('column.amount')} autofocus bind:value={form.amount} />
        <Field label={t('field.message')} hint={t('mint.hint')} maxlength={280} bind:value={form.message} />
    </PlanDialog>
{:else if user && dialog === 'role'}
    <PlanDialog title={t('role.title')} plan={() => planRole(user, form.role)} {onclose}>
        <Person {user} withId />
        <Choices
            label={t('column.role')}
            options={ROLES.map((value) => ({ value, label: sharedText(`role.${value}`) }))}
            bind:value={form.role}
        />
        <p class="small muted">{t(`role.${form.role}`)}</p>
    </PlanDialog>
{:else if user && dialog === 'department'}
    <FormDialog title={t('department.title')} save={saveDepartment} {onclose}>
        <Person {user} withId />
        <DepartmentField bind:value={form.department} />
    </FormDialog>
{/if}
