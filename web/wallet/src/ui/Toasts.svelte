<!-- @component Shows the messages of `toast`. -->
<script lang="ts">
    import CircleAlert from '@lucide/svelte/icons/circle-alert';
    import CircleCheck from '@lucide/svelte/icons/circle-check';
    import { feedback } from '../lib/feedback.svelte';
</script>

<div class="toasts" role="status" aria-live="polite" aria-atomic="false">
    {#each feedback.toasts as { id, text, tone } (id)}
        <p class="row tight">
            {#if tone === 'good'}<CircleCheck size={18} />{:else}<CircleAlert size={18} />{/if}
            {text}
        </p>
    {/each}
</div>

<style>
    .toasts {
        position: fixed;
        inset: auto var(--space-4) calc(var(--bottom-bar-height) + var(--space-5));
        z-index: 30;
        display: grid;
        justify-items: center;
        gap: var(--space-2);
        pointer-events: none;
    }
    p {
        max-width: 32rem;
        padding: var(--space-3) var(--space-4);
        border-radius: var(--radius);
        background: var(--text);
        box-shadow: var(--shadow-lg);
        color: var(--surface);
        font-weight: 500;
        animation: rise 0.18s ease-out;
    }
    @keyframes rise {
        from {
            opacity: 0;
            translate: 0 0.5rem;
        }
    }
</style>
