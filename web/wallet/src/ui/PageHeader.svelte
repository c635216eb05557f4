<!-- @component A page's heading, with its actions as children. It also sets the window's title. -->
<script lang="ts">
    import ChevronLeft from '@lucide/svelte/icons/chevron-left';
    import type { Snippet } from 'svelte';
    import { coinName } from '../lib/format';
    import { t } from '../lib/i18n.svelte';
    import Button from './Button.svelte';

    interface Props {
        title: string;
        description?: string;
        /** The route of the parent page. */
        back?: string;
        /** Shows the heading only to screen readers. */
        hidden?: boolean;
        children?: Snippet;
    }
    let { title, description, back, hidden = false, children }: Props = $props();
</script>

<svelte:head><title>{title} · {coinName()}</title></svelte:head>

<div class={hidden ? 'visually-hidden' : 'row wrap'}>
    {#if back}<Button variant="ghost" small icon={ChevronLeft} label={t('action.back')} href={back} />{/if}
    <div class="titles">
        <h1>{title}</h1>
        {#if description}<p class="muted">{description}</p>{/if}
    </div>
    {#if children}<div class="row tight wrap">{@render children()}</div>{/if}
</div>

<style>
    .titles {
        display: grid;
        flex: 1 1 auto;
        gap: var(--space-1);
    }
</style>
