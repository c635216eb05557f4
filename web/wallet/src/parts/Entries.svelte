<script lang="ts">
    import Ago from '../../../shared/Ago.svelte';
    import { get, errorMessage, wallet, type Entry } from '../api.svelte';
    import { language, t, translateIfKnown } from '../messages.svelte';
    import Amount from './Amount.svelte';

    let { path }: { path: '/api/feed' | '/api/history' } = $props();

    const PAGE = 50;
    let entries = $state.raw<Entry[]>([]);
    let loaded = $state(false);
    let more = $state(false);
    let problem = $state('');

    async function load(before = '') {
        try {
            const next = await get<Entry[]>(path, before ? { before } : {});
            entries = before ? [...entries, ...next] : next;
            more = next.length === PAGE;
            loaded = true;
            problem = '';
        } catch (error) {
            problem = errorMessage(error);
        }
    }
    $effect(() => {
        void wallet.changes;
        void load();
    });
</script>

{#if problem}<p class="notice" role="alert">{problem}</p>{/if}
<ol class="entries">
    {#each entries as entry (entry.cursor)}
        <li>
            <p class="who">
                {#if entry.kind === 'bonus'}<strong>{entry.from}</strong> {t('gave')} <strong>{entry.to}</strong>
                {:else if !entry.from}{t('minted')}
                {:else}{t(entry.outgoing ? 'to' : 'from')}
                    <strong>{entry.outgoing ? entry.to : entry.from}</strong>{/if}
                <span class={{ sum: true, out: entry.outgoing && entry.kind !== 'bonus' }}>
                    {entry.outgoing && entry.kind !== 'bonus' ? '−' : ''}<Amount value={entry.amount} />
                </span>
            </p>
            {#if entry.message}<p class="message">{entry.message}</p>{/if}
            <p class="muted">
                <Ago time={entry.atMs} language={language()} />{#if entry.category}{' · '}{translateIfKnown(
                        entry.category,
                    )}{/if}
            </p>
        </li>
    {:else}{#if loaded}<li class="empty">{t(path === '/api/feed' ? 'noBonuses' : 'noHistory')}</li>{/if}{/each}
</ol>
{#if more}<button type="button" onclick={() => load(entries.at(-1)?.cursor)}>{t('more')}</button>{/if}
