<!-- @component The proposals that wait for a second administrator. With `only`, it shows the one with that ID. -->
<script lang="ts">
    import CircleCheck from '@lucide/svelte/icons/circle-check';
    import { PagedList } from '../../lib/loading.svelte';
    import Badge from '../../ui/Badge.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Empty from '../../ui/Empty.svelte';
    import List from '../../ui/List.svelte';
    import Time from '../../ui/Time.svelte';
    import { reloading } from '../changes.svelte';
    import { kindLabel } from '../describe';
    import { ask } from '../plan.svelte';
    import { t } from '../text';
    import { getProposals, planApproval, planWithdrawal, type Proposal } from './proposals';

    let { only = '' }: { only?: string } = $props();

    const PAGE_SIZE = 25;
    // The API returns all proposals at once, so each page is a part of a new response.
    const proposals = reloading(
        new PagedList<Proposal>(async (offset) => {
            const all = (await getProposals()).filter(({ id }) => !only || id === only);
            const end = Number(offset) + PAGE_SIZE;
            return { items: all.slice(Number(offset), end), next: end < all.length ? String(end) : '' };
        }),
    );

    const approve = (one: Proposal) => ask(t('approvals.approveTitle'), () => planApproval(one));
    const withdraw = (one: Proposal) =>
        ask(t(one.mine ? 'approvals.withdrawTitle' : 'approvals.declineTitle'), () => planWithdrawal(one));
</script>

<Card flush title={t('approvals.waiting')}>
    <List list={proposals}>
        {#snippet empty()}<Empty
                icon={CircleCheck}
                title={t('approvals.none')}
                text={t('approvals.noneText')}
            />{/snippet}
        {#snippet children(items)}
            <ul class="rows">
                {#each items as one, index (`${one.id} ${index}`)}
                    <li class="row wrap end">
                        <div class="what">
                            <p><strong>{one.text}</strong></p>
                            <p class="row tight wrap small muted">
                                <Badge>{kindLabel(one.kind)}</Badge>
                                <span>{one.by} · <Time ms={one.atMs} /></span>
                                {#if one.mine}<Badge tone="warn">{t('approvals.mine')}</Badge>{/if}
                            </p>
                        </div>
                        <div class="row tight wrap end">
                            {#if one.link && !only}<Button small href={one.link}>{t('approvals.lines')}</Button>{/if}
                            <Button small onclick={() => withdraw(one)}>
                                {t(one.mine ? 'approvals.withdraw' : 'approvals.decline')}
                            </Button>
                            {#if !one.mine}
                                <Button small variant="primary" onclick={() => approve(one)}>
                                    {t('approvals.approve')}
                                </Button>
                            {/if}
                        </div>
                    </li>
                {/each}
            </ul>
        {/snippet}
    </List>
</Card>

<style>
    .what {
        display: grid;
        flex: 1 1 20rem;
        gap: var(--space-1);
    }
</style>
