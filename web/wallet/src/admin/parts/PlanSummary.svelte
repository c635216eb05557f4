<!-- @component Lists whom an action affects, by how much, and whether it needs a second administrator. -->
<script lang="ts">
    import Notice from '../../ui/Notice.svelte';
    import Person from '../../ui/Person.svelte';
    import type { Fact, Plan } from '../plan.svelte';
    import { t } from '../text';

    let { plan }: { plan: Plan } = $props();

    const approval = $derived.by(() => {
        const needed = plan.approval?.needed;
        return t(needed === undefined ? 'plan.maybe' : needed ? 'plan.needed' : 'plan.notNeeded');
    });
    const facts = $derived(
        [...(plan.facts ?? []), [t('plan.approval'), plan.approval ? approval : ''] as Fact].filter(
            ([, value]) => value,
        ),
    );
</script>

<p>{plan.summary}</p>
{#if facts.length > 0}
    <dl class="rows">
        {#each facts as [label, value], index (index)}
            <div>
                <dt class="small muted">{label}</dt>
                <dd>
                    {#if typeof value === 'string'}<span class="user-text">{value}</span>
                    {:else}<Person user={value} withId size={32} />{/if}
                </dd>
            </div>
        {/each}
    </dl>
{/if}
{#if plan.warning}<Notice tone="warn">{plan.warning}</Notice>{/if}
{#if plan.approval?.reason}<Notice>{plan.approval.reason}</Notice>{/if}

<style>
    dl {
        border: 1px solid var(--border);
        border-radius: var(--radius);
    }
    dl > div {
        display: grid;
        grid-template-columns: minmax(5.5rem, 30%) minmax(0, 1fr);
        align-items: center;
        gap: var(--space-3);
        padding: 0.625rem var(--space-3);
    }
    dt {
        overflow-wrap: break-word;
    }
    dd > span {
        font-weight: 550;
    }
</style>
