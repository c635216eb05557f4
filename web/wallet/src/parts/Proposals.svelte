<script lang="ts">
    import { Activity, coins, describeAction, type ActionDetails } from '../actions.svelte';
    import { accountLabel, get, post, wallet, type User } from '../api.svelte';
    import { t } from '../messages.svelte';
    import { batchLink } from '../payroll';
    import ActivityStatus from './ActivityStatus.svelte';

    // The list reloads whenever `revision` changes. With `proposalId`, it shows only that proposal.
    let {
        revision = 0,
        proposalId = '',
        onchange,
    }: { revision?: number; proposalId?: string; onchange: () => void } = $props();

    interface CoinProposal extends ActionDetails {
        id: string;
        by: string;
        kind: string;
        total: string;
        mine: boolean;
    }
    interface UserProposal {
        id: string;
        proposer: User;
        user: User;
        into: User | null;
    }
    let coinProposals = $state.raw<CoinProposal[]>([]);
    let userProposals = $state.raw<UserProposal[]>([]);
    const activity = new Activity(() => {
        void load();
        onchange();
    });

    async function load() {
        try {
            [coinProposals, userProposals] = await Promise.all([
                get<CoinProposal[]>('/api/admin/proposals'),
                get<UserProposal[]>('/api/admin/user-changes'),
            ]);
        } catch (error) {
            activity.fail(error);
        }
    }
    $effect(() => {
        void revision;
        void load();
    });

    const proposals = $derived(
        [
            ...coinProposals.map((one) => ({
                ...one,
                text: describeAction(one.kind, one) + (one.kind === 'grant' ? ` = ${coins(one.total)}` : ''),
                routes: '',
            })),
            ...userProposals.map(({ id, proposer, user, into }) => ({
                id,
                by: proposer.name,
                kind: 'user',
                note: '',
                mine: proposer.id === wallet.me?.person.id,
                text: t(into ? 'action_merge' : 'action_admin', {
                    user: accountLabel(user),
                    into: into ? accountLabel(into) : '',
                }),
                routes: 'user-changes/',
            })),
        ].filter(({ id }) => !proposalId || id === proposalId),
    );
    type Proposal = (typeof proposals)[number];

    const send =
        ({ id, routes }: Proposal, decision: string) =>
        async () => {
            await post(`/api/admin/${routes}${decision}`, { id });
            return t('done');
        };
    function approve(one: Proposal) {
        const question = t('askApprove', { action: one.text });
        if (one.kind === 'user') return activity.run(send(one, 'approve'), question);
        if (one.kind !== 'payroll') return activity.submit('approve', { id: one.id }, question);
        return activity.run(async () => {
            await send(one, 'approve')();
            location.hash = batchLink(one.note);
            return '';
        }, question);
    }
</script>

{#if proposals.length > 0 || activity.status}
    <section class="panel">
        <h2>{t('waiting')}</h2>
        <ul class="entries">
            {#each proposals as one (one.id)}
                <li>
                    <p><strong>{one.by}</strong>: {one.text}</p>
                    <p class="actions">
                        {#if !one.mine}<button type="button" disabled={activity.busy} onclick={() => approve(one)}>
                                {t('approve')}
                            </button>{/if}
                        <button
                            type="button"
                            disabled={activity.busy}
                            onclick={() => activity.run(send(one, 'withdraw'))}
                        >
                            {t('withdraw')}
                        </button>
                        {#if one.kind === 'payroll' && !proposalId}<a href={batchLink(one.note)}>{t('review')}</a>{/if}
                    </p>
                </li>
            {/each}
        </ul>
        <ActivityStatus {activity} />
    </section>
{/if}
