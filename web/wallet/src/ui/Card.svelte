<!-- @component A surface with an optional heading. With `flush`, a list or table reaches its edges. -->
<script lang="ts">
    import type { Snippet } from 'svelte';

    interface Props {
        title?: string;
        description?: string;
        flush?: boolean;
        actions?: Snippet;
        children: Snippet;
    }
    let { title, description, flush = false, actions, children }: Props = $props();
</script>

<section class={['card', { flush }]}>
    {#if title}
        <div class="heading row wrap between">
            <div class="titles">
                <h2>{title}</h2>
                {#if description}<p class="small muted">{description}</p>{/if}
            </div>
            {#if actions}<div class="row tight wrap">{@render actions()}</div>{/if}
        </div>
    {/if}
    {@render children()}
</section>

<style>
    .card {
        display: flex;
        flex-direction: column;
        gap: var(--space-4);
        min-width: 0;
        padding: 1.25rem;
        border: 1px solid var(--border);
        border-radius: var(--radius-lg);
        background: var(--surface);
        box-shadow: var(--shadow);
    }
    .titles {
        display: grid;
        flex: 1 1 10rem;
        gap: var(--space-1);
    }
    @media (max-width: 36rem) {
        .card {
            padding: var(--space-4);
        }
    }
    .card.flush {
        gap: 0;
        padding: 0;
        overflow: clip;
    }
    .flush > .heading {
        padding: var(--space-4);
        border-bottom: 1px solid var(--border);
    }
</style>
