<script lang="ts">
    import Ago from '../../../shared/Ago.svelte';
    import { describeAction, type ActionDetails } from '../actions.svelte';
    import { get, errorMessage } from '../api.svelte';
    import { language, t } from '../messages.svelte';
    import { badgeOf } from '../payroll';
    import Pager from './Pager.svelte';

    interface AuditEvent extends ActionDetails {
        id: string;
        by: string;
        byEmail: string;
        deed: string;
        atMs: number;
        action: string;
        step: '' | 'did' | 'proposed' | 'approved' | 'withdrew';
        proposedBy: string;
        outcome: '' | 'sending' | 'done' | 'failed';
        transactions: number;
        failed: number;
        failure: string;
    }
    const PAGE = 50;
    const id = $props.id();
    let find = $state('');
    let cursors = $state.raw<string[]>([]);
    let events = $state.raw<AuditEvent[] | null>(null);
    let next = $state('');
    let problem = $state('');

    $effect(() => {
        let isCurrent = true;
        get<AuditEvent[]>('/api/audit/events', { find, before: cursors.at(-1) ?? '', limit: String(PAGE + 1) }).then(
            (page) => {
                if (!isCurrent) return;
                [events, next, problem] = [
                    page.slice(0, PAGE),
                    page.length > PAGE ? (page[PAGE - 1]?.id ?? '') : '',
                    '',
                ];
            },
            (error: unknown) => {
                problem = errorMessage(error);
            },
        );
        return () => {
            isCurrent = false;
        };
    });
</script>

<section class="panel" aria-labelledby="{id}-title">
    <h2 id="{id}-title">{t('auditLog')}</h2>
    <div class="admin">
        <label for="{id}-find">{t('searchLog')}</label>
        <input
            id="{id}-find"
            type="search"
            autocomplete="off"
            bind:value={find}
            oninput={() => {
                cursors = [];
            }}
        />
        <p><a href="/api/audit/events.csv?{new URLSearchParams({ find })}" download>{t('exportCsv')}</a></p>
    </div>
    {#if problem}<p class="notice" role="alert">{problem}</p>{/if}
    <ol class="entries">
        {#each events ?? [] as event (event.id)}
            <li>
                <p>
                    {#if event.step && event.step !== 'did'}{t(`step_${event.step}`, { user: event.proposedBy })}:{/if}
                    {event.action ? describeAction(event.action, event) : event.deed}
                    {#if event.outcome}<span class={badgeOf(event.outcome)}>{t(event.outcome)}</span>{/if}
                </p>
                {#if event.failed > 0}<p>
                        {t('someFailed', { failed: event.failed, count: event.transactions })}: {event.failure}
                    </p>{/if}
                <p class="muted">{event.by} {event.byEmail} · <Ago time={event.atMs} language={language()} /></p>
            </li>
        {:else}{#if events}<li class="empty">{t('noEvents')}</li>{/if}{/each}
    </ol>
    <Pager bind:cursors {next} />
</section>
