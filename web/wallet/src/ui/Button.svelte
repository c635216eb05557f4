<!-- @component A button, or a link that looks like one. With `label`, it shows only its icon. -->
<script lang="ts">
    import type { IconComponent } from './icon';
    import LoaderCircle from '@lucide/svelte/icons/loader-circle';
    import type { Snippet } from 'svelte';
    import type { HTMLAnchorAttributes, HTMLButtonAttributes } from 'svelte/elements';

    interface Props extends HTMLButtonAttributes {
        variant?: 'primary' | 'secondary' | 'ghost' | 'danger';
        small?: boolean;
        wide?: boolean;
        /** Shows a spinner and ignores clicks. Unlike a disabled button, a busy one keeps the focus. */
        busy?: boolean;
        icon?: IconComponent;
        label?: string;
        href?: string;
        download?: boolean;
        children?: Snippet;
    }
    let {
        variant = 'secondary',
        small = false,
        wide = false,
        busy = false,
        icon,
        label,
        href,
        children,
        onclick,
        ...rest
    }: Props = $props();

    const Icon = $derived(busy ? LoaderCircle : icon);
    const classes = $derived(['button', variant, { compact: small, wide, busy, square: !children }]);
</script>

{#snippet content()}
    {#if Icon}<Icon size={small ? 16 : 18} />{/if}
    {@render children?.()}
{/snippet}

{#if href}
    <a class={classes} {href} aria-label={label} title={label} {...{ onclick, ...rest } as HTMLAnchorAttributes}>
        {@render content()}
    </a>
{:else}
    <button
        type="button"
        class={classes}
        aria-label={label}
        title={label}
        aria-disabled={busy || undefined}
        onclick={(event) => (busy ? event.preventDefault() : onclick?.(event))}
        {...rest}
    >
        {@render content()}
    </button>
{/if}

<style>
    .button {
        --height: var(--control-height);
        display: inline-flex;
        flex: none;
        align-items: center;
        justify-content: center;
        gap: var(--space-2);
        max-width: 100%;
        min-height: var(--height);
        padding: var(--space-1) var(--space-4);
        border: 1px solid transparent;
        border-radius: var(--radius);
        color: var(--text);
        font-weight: 600;
        line-height: 1.25;
        text-decoration: none;
        overflow-wrap: normal;
    }
    .compact {
        --height: calc(var(--control-height) - 0.5rem);
        gap: 0.375rem;
        padding-inline: var(--space-3);
        font-size: var(--text-sm);
    }
    .square {
        width: var(--height);
        padding: 0;
    }
    .wide {
        width: 100%;
    }
    .primary,
    .danger {
        --fill: var(--accent);
        background: var(--fill);
        color: var(--on-accent);
    }
    .danger {
        --fill: var(--bad);
    }
    .secondary {
        border-color: var(--border-strong);
        background: var(--surface);
        box-shadow: var(--shadow);
    }
    .ghost {
        color: var(--text-muted);
    }
    @media (hover: hover) {
        :is(.primary, .danger):hover {
            background: color-mix(in srgb, var(--fill) 88%, var(--text));
        }
        :is(.secondary, .ghost):hover {
            background: var(--sunken);
            color: var(--text);
        }
    }
    .button:disabled {
        border-color: transparent;
        background: var(--sunken);
        box-shadow: none;
        color: var(--text-muted);
        cursor: not-allowed;
    }
    .busy {
        cursor: progress;
    }
    .busy :global(svg) {
        animation: spin 0.9s linear infinite;
    }
    @keyframes spin {
        to {
            rotate: 1turn;
        }
    }
</style>
