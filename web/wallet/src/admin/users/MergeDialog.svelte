<!-- @component Merges a duplicate account into the account that its owner keeps. -->
<script lang="ts">
    import ArrowUpDown from '@lucide/svelte/icons/arrow-up-down';
    import { untrack } from 'svelte';
    import { get } from '../../lib/api';
    import { coins } from '../../lib/format';
    import type { User } from '../../lib/types';
    import Button from '../../ui/Button.svelte';
    import UserPicker from '../../ui/UserPicker.svelte';
    import PlanDialog from '../parts/PlanDialog.svelte';
    import type { Plan } from '../plan.svelte';
    import { t } from '../text';
    import type { Account } from '../types';

    /** The first two `candidates` are preselected. */
    let { candidates = [], onclose }: { candidates?: User[]; onclose: () => void } = $props();

    let closed = $state(untrack(() => candidates.slice(0, 1)));
    let kept = $state(untrack(() => candidates.slice(1, 2)));

    const addressOf = ({ email }: User) => email.normalize('NFKC').trim().toLowerCase();

    async function plan(): Promise<Plan> {
        const [[duplicate], [into]] = [closed, kept];
        if (!duplicate || !into || duplicate.id === into.id) {
            throw new Error(t('merge.chooseTwo'));
        }
        const { balance } = await get<Account>('/api/admin/user', { person: duplicate.id });
        const mayBeProven = duplicate.emailVerified && into.emailVerified && addressOf(duplicate) === addressOf(into);
        return {
            summary: t('merge.summary'),
            facts: [
                [t('merge.close'), duplicate],
                [t('merge.keep'), into],
                [t('merge.coins'), coins(balance)],
            ],
            approval: { needed: mayBeProven ? undefined : true, reason: t('merge.approval') },
            button: t('merge.button'),
            danger: true,
            path: '/api/admin/merge',
            body: { duplicate: duplicate.id, into: into.id },
            done: t('merge.done'),
        };
    }
</script>

<PlanDialog title={t('merge.title')} {plan} {onclose}>
    <UserPicker label={t('merge.close')} admin autofocus bind:users={closed} />
    <UserPicker label={t('merge.keep')} admin bind:users={kept} />
    <div>
        <Button small variant="ghost" icon={ArrowUpDown} onclick={() => ([closed, kept] = [kept, closed])}>
            {t('merge.swap')}
        </Button>
    </div>
</PlanDialog>
