<!-- @component A modal dialog. On a phone it is a sheet at the bottom of the screen. -->
<script lang="ts">
    import X from '@lucide/svelte/icons/x';
    import { Dialog } from 'bits-ui';
    import type { Snippet } from 'svelte';
    import { t } from '../lib/i18n.svelte';
    import Button from './Button.svelte';

    interface Props {
        title: string;
        description?: string;
        /** Called when the user closes the dialog. The parent then stops rendering it. */
        onclose: () => void;
        /** Makes the content a form. A tap beside a form does not close it, so typed text is not lost. */
        onsubmit?: () => void;
        wide?: boolean;
        children?: Snippet;
        footer?: Snippet;
    }
    let { title, description, onclose, onsubmit, wide = false, children, footer }: Props = $props();

    let body = $state<HTMLElement>();
    let isOverflowing = $state(false);

    /** Focuses the element that has `data-autofocus`, or else the content, rather than the close button. */
    function focusContent(event: Event) {
        event.preventDefault();
        (body?.querySelector<HTMLElement>('[data-autofocus]') ?? body)?.focus();
    }

    /** Records whether the content scrolls, in which case it must be reachable by keyboard. */
    function watchOverflow(element: HTMLElement) {
        const observer = new ResizeObserver(() => {
            isOverflowing = element.scrollHeight > element.clientHeight;
        });
        observer.observe(element);
        return () => observer.disconnect();
    }

    function submit(event: Event) {
        event.preventDefault();
        onsubmit?.();
    }
</script>

<Dialog.Root bind:open={() => true, onclose}>
    <Dialog.Portal>
        <div class="overlay">
            <Dialog.Content
                interactOutsideBehavior={onsubmit ? 'ignore' : 'close'}
                onOpenAutoFocus={focusContent}
                onEscapeKeydown={(event) => event.isComposing && event.preventDefault()}
            >
                {#snippet child({ props })}
                    <div {...props} class={['dialog', { wide }]}>
                        <div class="heading">
                            <div class="grow">
                                <Dialog.Title level={2} class="dialog-title">{title}</Dialog.Title>
                                {#if description}
                                    <Dialog.Description class="muted">{description}</Dialog.Description>
                                {/if}
                            </div>
                            <Button variant="ghost" small icon={X} label={t('action.close')} onclick={onclose} />
                        </div>
                        <svelte:element this={onsubmit ? 'form' : 'div'} class="content" onsubmit={submit}>
                            <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
                            <div
                                class="body stack"
                                tabindex={isOverflowing ? 0 : -1}
                                bind:this={body}
                                {@attach watchOverflow}
                            >
                                {@render children?.()}
                            </div>
                            {#if footer}<div class="footer">{@render footer()}</div>{/if}
                        </svelte:element>
                    </div>
                {/snippet}
            </Dialog.Content>
        </div>
    </Dialog.Portal>
</Dialog.Root>

<style>
    .overlay {
        position: fixed;
        inset: 0;
        z-index: 20;
        display: flex;
        align-items: flex-start;
        justify-content: center;
        padding: 8vh var(--space-4) var(--space-4);
        background: rgb(18 18 17 / 55%);
    }
    .dialog {
        display: flex;
        flex-direction: column;
        width: min(100%, 33rem);
        max-height: 100%;
        border: 1px solid light-dark(var(--border), var(--border-strong));
        border-radius: var(--radius-lg);
        background: var(--surface);
        box-shadow: var(--shadow-lg);
        animation: rise 0.18s ease-out;
    }
    .wide {
        width: min(100%, 48rem);
    }
    .heading {
        display: flex;
        gap: var(--space-3);
        padding: var(--space-4) var(--space-4) var(--space-2) var(--inset, var(--space-5));
    }
    .heading :global(.dialog-title) {
        padding-block: var(--space-1);
        font-size: var(--text-lg);
        font-weight: 650;
    }
    .content {
        display: flex;
        flex-direction: column;
        min-height: 0;
    }
    .body {
        padding: var(--space-2) var(--inset, var(--space-5)) var(--space-5);
        overflow-y: auto;
        overscroll-behavior: contain;
        outline-offset: -2px;
    }
    .footer {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        justify-content: flex-end;
        gap: var(--space-2) var(--space-3);
        padding: var(--space-3) var(--inset, var(--space-5));
        border-top: 1px solid var(--border);
    }
    @media (max-width: 36rem) {
        .overlay {
            align-items: flex-end;
            padding: var(--space-4) 0 0;
        }
        .dialog {
            --inset: var(--space-4);
            width: 100%;
            padding-bottom: env(safe-area-inset-bottom);
            border-width: 1px 0 0;
            border-radius: var(--radius-lg) var(--radius-lg) 0 0;
        }
        .footer > :global(.button) {
            flex: 1 0 auto;
        }
    }
    @keyframes rise {
        from {
            opacity: 0;
            translate: 0 1rem;
        }
    }
</style>
