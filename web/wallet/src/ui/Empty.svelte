<!-- @component Says that there is nothing to show, and offers what to do next. -->
<script lang="ts">
    import type { IconComponent } from './icon';
    import Inbox from '@lucide/svelte/icons/inbox';
    import type { Snippet } from 'svelte';

    interface Props {
        title: string;
        text?: string;
        icon?: IconComponent;
        children?: Snippet;
    }
    let { title, text, icon: Icon = Inbox, children }: Props = $props();
</script>

<div class="empty">
    <span class="icon"><Icon size={22} /></span>
    <p><strong>{title}</strong></p>
    {#if text}<p class="small muted">{text}</p>{/if}
    {#if children}<div class="actions">{@render children()}</div>{/if}
</div>

<style>
    .empty {
        display: grid;
        justify-items: center;
        gap: var(--space-1);
        padding: var(--space-6) var(--space-4);
        text-align: center;
    }
    .icon {
        display: grid;
        place-items: center;
        width: 3rem;
        height: 3rem;
        margin-bottom: var(--space-2);
        border-radius: 50%;
        background: var(--sunken);
        color: var(--text-muted);
    }
    p {
        max-width: 26rem;
    }
    .actions {
        margin-top: var(--space-3);
    }
</style>
