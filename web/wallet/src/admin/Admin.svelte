<!-- @component The administration pages under #/admin. Auditors see only the audit log. -->
<script lang="ts">
    import { Resource } from '../lib/loading.svelte';
    import { route } from '../lib/router.svelte';
    import { wallet } from '../lib/state.svelte';
    import NavTabs from '../ui/NavTabs.svelte';
    import Allowances from './allowances/Allowances.svelte';
    import Approvals from './approvals/Approvals.svelte';
    import Audit from './audit/Audit.svelte';
    import { reloading } from './changes.svelte';
    import Moderation from './moderation/Moderation.svelte';
    import Overview from './overview/Overview.svelte';
    import PlanDialog from './parts/PlanDialog.svelte';
    import Batches from './payroll/Batches.svelte';
    import BatchPage from './payroll/BatchPage.svelte';
    import { question } from './plan.svelte';
    import Rewards from './rewards/Rewards.svelte';
    import Settings from './settings/Settings.svelte';
    import { t } from './text';
    import UserPage from './users/UserPage.svelte';
    import Users from './users/Users.svelte';
    import { countWaiting, type Waiting } from './waiting';

    const PAGES = [
        'overview',
        'users',
        'allowances',
        'payroll',
        'approvals',
        'rewards',
        'moderation',
        'audit',
        'settings',
    ] as const;

    const isAdmin = $derived(wallet.me?.person.role === 'admin');
    const page = $derived(isAdmin ? (PAGES.find((name) => name === route.parts[1]) ?? 'overview') : 'audit');
    /** The user or the batch that the page shows, if it shows only one. */
    const item = $derived(page === 'payroll' ? route.query('batch') : (route.parts[2] ?? ''));

    const waiting = reloading(
        new Resource(async () => {
            void page;
            return isAdmin ? countWaiting() : undefined;
        }),
    );
    const links = $derived(
        PAGES.map((name) => ({
            href: `#/admin/${name}`,
            label: t(`nav.${name}`),
            current: name === page,
            count: waiting.value?.[name as keyof Waiting],
        })),
    );

    // A question belongs to the page that asked it.
    $effect(() => {
        void [page, item];
        return () => (question.open = null);
    });
</script>

{#if isAdmin}<div class="pages"><NavTabs label={t('nav.label')} {links} /></div>{/if}
{#key item}
    {#if page === 'overview'}<Overview {waiting} />
    {:else if page === 'users' && item}<UserPage id={item} />
    {:else if page === 'users'}<Users />
    {:else if page === 'allowances'}<Allowances />
    {:else if page === 'payroll' && item}<BatchPage name={item} />
    {:else if page === 'payroll'}<Batches />
    {:else if page === 'approvals'}<Approvals />
    {:else if page === 'rewards'}<Rewards />
    {:else if page === 'moderation'}<Moderation />
    {:else if page === 'audit'}<Audit />
    {:else}<Settings />{/if}
{/key}
{#each question.open ? [question.open] : [] as { title, plan } (plan)}
    <PlanDialog {title} {plan} onclose={() => (question.open = null)} />
{/each}

<style>
    /* The links fade out at the screen's edges, which shows that they scroll. */
    @media (max-width: 56rem) {
        .pages {
            margin-inline: calc(-1 * var(--space-4));
            mask-image: linear-gradient(to right, transparent, black 1rem, black calc(100% - 1rem), transparent);
        }
        .pages > :global(.tabs) {
            gap: 0;
            padding-inline: var(--space-2);
        }
    }
</style>
