<!-- @component A row of key figures. -->
<script lang="ts">
    import Amount from '../../ui/Amount.svelte';

    /** A figure has either an `amount` of coins or a `text`. */
    let { figures }: { figures: { label: string; amount?: string; text?: string; note?: string }[] } = $props();
</script>

<dl>
    {#each figures as { label, amount, text, note } (label)}
        <div>
            <dt class="small muted">{label}</dt>
            <dd class="value">
                {#if amount === undefined}{text}{:else}<Amount value={amount} />{/if}
            </dd>
            {#if note}<dd class="small muted">{note}</dd>{/if}
        </div>
    {/each}
</dl>

<style>
    dl {
        display: flex;
        flex-wrap: wrap;
        gap: 1px;
        border: 1px solid var(--border);
        border-radius: var(--radius-lg);
        background: var(--border);
        box-shadow: var(--shadow);
        overflow: clip;
    }
    div {
        flex: 1 1 9rem;
        min-width: 0;
        padding: var(--space-4) 1.25rem;
        background: var(--surface);
    }
    .value {
        font-size: var(--text-xl);
        font-weight: 650;
        font-variant-numeric: tabular-nums;
        letter-spacing: -0.015em;
    }
    @media (max-width: 36rem) {
        div {
            padding: var(--space-3) var(--space-4);
        }
        .value {
            font-size: 1.25rem;
        }
    }
</style>
