<!-- @component A post with its reports and the actions of a moderator. -->
<script lang="ts">
    import Eye from '@lucide/svelte/icons/eye';
    import EyeOff from '@lucide/svelte/icons/eye-off';
    import Flag from '@lucide/svelte/icons/flag';
    import Undo from '@lucide/svelte/icons/undo-2';
    import { coins, formatList, userLabel, valueName } from '../../lib/format';
    import Badge from '../../ui/Badge.svelte';
    import Button from '../../ui/Button.svelte';
    import Field from '../../ui/Field.svelte';
    import Person from '../../ui/Person.svelte';
    import Time from '../../ui/Time.svelte';
    import PlanDialog from '../parts/PlanDialog.svelte';
    import ReverseDialog from '../parts/ReverseDialog.svelte';
    import { ask, type Fact, type Plan } from '../plan.svelte';
    import { t } from '../text';
    import type { ReportedPost } from '../types';

    let { item }: { item: ReportedPost } = $props();

    const { post, reports, reportCount, outcome } = $derived(item);
    const recipients = $derived(formatList(post.to.map(userLabel)));
    let dialog = $state<'hide' | 'reverse'>();
    let reason = $state('');

    function planOf(action: 'hide' | 'restore' | 'dismiss', path: string, fields: object, more: Fact[] = []): Plan {
        return {
            summary: t(`${action}.summary`),
            facts: [[t('moderation.author'), post.from], [t('field.message'), post.message], ...more],
            button: t(`${action}.title`),
            danger: action === 'hide',
            path,
            body: { post: post.id, ...fields },
            done: t(`${action}.done`),
        };
    }
    const planHiding = () =>
        planOf('hide', '/api/admin/posts/hide', { hidden: true, reason }, [[t('field.reason'), reason]]);
    const restore = () => ask(t('restore.title'), () => planOf('restore', '/api/admin/posts/hide', { hidden: false }));
    const dismiss = () => ask(t('dismiss.title'), () => planOf('dismiss', '/api/admin/reports/dismiss', {}));
    const onclose = () => (dialog = undefined);
</script>

<article class="stack tight">
    <div class="row wrap between">
        <Person user={post.from} />
        <div class="row tight wrap small muted">
            {#if post.hidden}<Badge tone="bad">{t('moderation.hidden')}</Badge>
            {:else if outcome === 'dismissed'}<Badge>{t('moderation.dismissed')}</Badge>{/if}
            {#if post.reversed}<Badge tone="warn">{t('reverse.reversed')}</Badge>{/if}
            <Time ms={post.atMs} />
        </div>
    </div>
    <p class="small muted">
        {t('moderation.gave', { amount: coins(post.amount), names: recipients, count: post.to.length })}
        {#if post.value}<Badge tone="accent">{valueName(post.value)}</Badge>{/if}
    </p>
    {#if post.message}<p class="user-text">{post.message}</p>{/if}
    {#if reports.length > 0 || item.reason}
        <ul class="reports stack tight small">
            {#each reports as report, index (index)}
                <li>
                    <Flag size={14} />
                    <p>
                        <span class="muted">{userLabel(report.by)} · <Time ms={report.atMs} /></span><br />
                        <span class="user-text">{report.reason || t('moderation.noReason')}</span>
                    </p>
                </li>
            {/each}
            {#if reportCount > reports.length}
                <li class="muted">{t('moderation.moreReports', { count: reportCount - reports.length })}</li>
            {/if}
            {#if post.hidden && item.reason}
                <li><EyeOff size={14} />{t('moderation.reason', { reason: item.reason })}</li>
            {/if}
        </ul>
    {/if}
    <div class="row tight wrap">
        {#if post.hidden}<Button small icon={Eye} onclick={restore}>{t('restore.open')}</Button>
        {:else}<Button small icon={EyeOff} onclick={() => (dialog = 'hide')}>{t('hide.open')}</Button>{/if}
        {#if !post.reversed}
            <Button small icon={Undo} onclick={() => (dialog = 'reverse')}>{t('reverse.open')}</Button>
        {/if}
        {#if reports.length > 0 && !outcome}<Button small variant="ghost" onclick={dismiss}>
                {t('dismiss.open')}
            </Button>{/if}
    </div>
</article>
{#if dialog === 'hide'}
    <PlanDialog title={t('hide.title')} plan={planHiding} {onclose}>
        <Field
            label={t('field.reason')}
            hint={t('hide.hint')}
            rows={3}
            required
            maxlength={280}
            data-autofocus
            bind:value={reason}
        />
    </PlanDialog>
{:else if dialog === 'reverse'}
    <ReverseDialog transactions={post.transactions} {onclose} />
{/if}

<style>
    article {
        padding-block: var(--space-1);
    }
    .reports {
        padding: var(--space-3);
        border-radius: var(--radius);
        background: var(--sunken);
    }
    li {
        display: flex;
        gap: var(--space-2);
    }
    li > :global(svg) {
        margin-top: 0.2rem;
        color: var(--bad);
    }
</style>
