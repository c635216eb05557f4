<script lang="ts">
    import { tick, untrack } from 'svelte';
    import Ago from '../../../shared/Ago.svelte';
    import { get, errorMessage, wallet, type Entry } from '../api.svelte';
    import { language, t, translateIfKnown } from '../messages.svelte';
    import Amount from './Amount.svelte';
    import ProofLink from './ProofLink.svelte';

    let { path }: { path: '/api/feed' | '/api/history' } = $props();

    const PAGE = 50;
    /** The number of pages of new entries that are read to close the gap to the entries on the screen. */
    const CATCH_UP_PAGES_MAX = 10;
    let entries = $state.raw<Entry[]>([]);
    let loaded = $state(false);
    let more = $state(false);
    let problem = $state('');
    let hasProofs = $state(false);
    let list: HTMLOListElement | undefined;
    let loading = Promise.resolve();
    let updateIsQueued = false;

    const page = (before = '') => get<Entry[]>(path, before ? { before } : {});

    /** Runs one load after the other, so that each one starts from the current list. */
    function enqueue(load: () => Promise<void>) {
        loading = loading.then(load).then(
            () => {
                [loaded, problem] = [true, ''];
            },
            (error: unknown) => {
                problem = errorMessage(error);
            },
        );
    }

    async function loadOlder() {
        const older = await page(entries.at(-1)?.cursor);
        [entries, more] = [[...entries, ...older], older.length === PAGE];
    }

    /** Replaces the entries, and keeps the one that the user is reading in its place on the screen. */
    async function show(next: Entry[]) {
        const isReading = list !== undefined && list.getBoundingClientRect().top < 0;
        const anchor = isReading
            ? [...(list?.children ?? [])].find((item) => item.getBoundingClientRect().top >= 0)
            : undefined;
        const top = anchor?.getBoundingClientRect().top ?? 0;
        entries = next;
        await tick();
        if (anchor?.isConnected) scrollBy(0, anchor.getBoundingClientRect().top - top);
    }

    /** Adds the new entries at the top, and keeps the older pages that the user has opened. */
    async function loadNewer() {
        updateIsQueued = false;
        const fresh: Entry[] = [];
        for (let pages = 1; ; pages++) {
            const next = await page(fresh.at(-1)?.cursor);
            fresh.push(...next);
            const overlap = entries.findIndex(({ cursor }) => cursor === next.at(-1)?.cursor);
            if (next.length === PAGE && overlap >= 0) return show([...fresh, ...entries.slice(overlap + 1)]);
            if (next.length < PAGE || entries.length === 0 || pages === CATCH_UP_PAGES_MAX) {
                more = next.length === PAGE;
                return show(fresh);
            }
        }
    }

    $effect(() => {
        void wallet.changes;
        if (path === '/api/feed') void wallet.feedChanges;
        if (updateIsQueued) return;
        updateIsQueued = true;
        untrack(() => {
            enqueue(loadNewer);
        });
    });

    $effect(() => {
        if (path === '/api/history') {
            // The history is useful without its proofs, so a failure only hides the links.
            void get<{ available: boolean }>('/api/proofs')
                .catch(() => null)
                .then((proofs) => {
                    hasProofs = proofs?.available ?? false;
                });
        }
    });
</script>

{#if problem}<p class="notice" role="alert">{problem}</p>{/if}
{#if hasProofs}<p><ProofLink href="/api/proofs/balance" label={t('balanceProof')} /></p>{/if}
<ol class="entries" bind:this={list}>
    {#each entries as entry (entry.cursor)}
        <li>
            <p class="who">
                {#if entry.kind === 'bonus'}<strong>{entry.from}</strong> {t('gave')} <strong>{entry.to}</strong>
                {:else if entry.type === 'burn'}{t('burned')}
                {:else if entry.type === 'mint'}{t('minted')}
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
                {#if hasProofs}· <ProofLink
                        href="/api/proofs/transaction?hash={entry.transaction}"
                        label={t('proof')}
                    />{/if}
            </p>
        </li>
    {:else}{#if loaded}<li class="empty">{t(path === '/api/feed' ? 'noBonuses' : 'noHistory')}</li>{/if}{/each}
</ol>
{#if more}<button
        type="button"
        onclick={() => {
            enqueue(loadOlder);
        }}
    >
        {t('more')}
    </button>{/if}
