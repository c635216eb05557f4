<!-- @component Shows what an action will do, and carries it out once confirmed. With children, a form comes first. -->
<script lang="ts">
    import { onDestroy, onMount, type Snippet } from 'svelte';
    import { Action } from '../../lib/action.svelte';
    import { post } from '../../lib/api';
    import { toast } from '../../lib/feedback.svelte';
    import ActionStatus from '../../ui/ActionStatus.svelte';
    import Button from '../../ui/Button.svelte';
    import Dialog from '../../ui/Dialog.svelte';
    import Skeleton from '../../ui/Skeleton.svelte';
    import { reportChange } from '../changes.svelte';
    import type { Plan, Planner } from '../plan.svelte';
    import { sharedText, t } from '../text';
    import PlanSummary from './PlanSummary.svelte';

    interface Props {
        title: string;
        /** Returns the plan for the form's values, or throws what is wrong with them. */
        plan: Planner;
        onclose: () => void;
        children?: Snippet;
    }
    let { title, plan: makePlan, onclose, children }: Props = $props();

    const action = new Action();
    let plan = $state.raw<Plan>();
    let isOpen = true;
    let content = $state<HTMLElement>();

    function show(next: Plan | undefined) {
        plan = next;
        content?.focus();
    }

    async function review() {
        const next = await action.run(async () => makePlan());
        if (next) {
            show(next);
        }
    }

    async function carryOut({ path, body, movesCoins, done, ondone }: Plan) {
        if (action.busy) {
            return;
        }
        const response = await (movesCoins ? action.pay(path, body) : action.run(() => post<object>(path, body)));
        reportChange();
        if (response) {
            toast('state' in response && response.state === 'proposed' ? t('plan.proposed') : done);
        } else if (!isOpen) {
            toast(action.error, 'bad');
        }
        if (response && isOpen) {
            onclose();
            ondone?.(response as Record<string, string>);
        }
    }

    function back() {
        action.error = '';
        show(undefined);
    }

    /** Keeps the second half of a double click on the previous button from confirming a plan unread. */
    function ignoreDoubleClick(event: MouseEvent) {
        if (event.detail > 1) {
            event.preventDefault();
        }
    }

    onMount(() => {
        if (!children) {
            void review();
        }
    });
    onDestroy(() => (isOpen = false));
</script>

<Dialog {title} {onclose} onsubmit={() => (plan ? carryOut(plan) : review())}>
    <div class="stack" tabindex="-1" bind:this={content}>
        {#if plan}<PlanSummary {plan} />
        {:else if children}{@render children()}
        {:else if !action.error}<Skeleton rows={2} />{/if}
    </div>
    <ActionStatus {action} />
    {#snippet footer()}
        {#if plan && children && !action.busy}
            <Button onclick={back}>{sharedText('action.back')}</Button>
        {:else}
            <Button onclick={onclose}>{sharedText(plan && action.busy ? 'action.close' : 'action.cancel')}</Button>
        {/if}
        {#if plan}
            <Button
                type="submit"
                variant={plan.danger && !plan.approval?.needed ? 'danger' : 'primary'}
                busy={action.busy}
                onclick={ignoreDoubleClick}
            >
                {plan.approval?.needed ? t('plan.request') : plan.button}
            </Button>
        {:else if children}
            <Button type="submit" variant="primary" busy={action.busy}>{t('plan.review')}</Button>
        {/if}
    {/snippet}
</Dialog>
