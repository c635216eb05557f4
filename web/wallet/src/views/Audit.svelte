<script lang="ts">
    import Ago from '../../../shared/Ago.svelte';
    import { get, errorMessage, wallet } from '../api.svelte';
    import Amount from '../parts/Amount.svelte';
    import AuditLog from '../parts/AuditLog.svelte';
    import IndexNotice from '../parts/IndexNotice.svelte';
    import Pager from '../parts/Pager.svelte';
    import { language, t } from '../messages.svelte';

    interface Account {
        owner: string;
        address: string;
        counted: string;
        ledger: string;
    }
    interface Reconciliation {
        agrees: boolean;
        behind: boolean;
        supply: string;
        accounts: Account[];
        ownerless: Account[];
        mismatches: Account[];
        next: string;
    }
    interface Rejection {
        what: string;
        by: string;
        count: number;
        atMs: number;
    }
    const PAGE = 25;
    const REJECTIONS_MAX = 500;
    let reconciliation = $state.raw<Reconciliation | null>(null);
    let cursors = $state.raw<string[]>([]);
    let rejections = $state.raw<Rejection[]>([]);
    let rejectionsShown = $state(PAGE);
    let problem = $state('');

    const showError = (error: unknown) => {
        problem = errorMessage(error);
    };
    get<Rejection[]>('/api/audit/rejections').then((response) => {
        rejections = response;
    }, showError);

    $effect(() => {
        void wallet.changes;
        get<Reconciliation>('/api/audit', { after: cursors.at(-1) ?? '', limit: String(PAGE) }).then((response) => {
            [reconciliation, problem] = [response, ''];
        }, showError);
    });
</script>

<h1>{t('audit')}</h1>
{#if problem}<p class="notice" role="alert">{problem}</p>{/if}
{#if reconciliation?.behind}<IndexNotice />
{:else if reconciliation}
    <p>
        <span class={['badge', reconciliation.agrees ? 'good' : 'bad']}>
            {t(reconciliation.agrees ? 'agrees' : 'differs')}
        </span>
    </p>
{/if}
{#if reconciliation?.ownerless.length}
    <section class="panel">
        <h2>{t('ownerless')}</h2>
        <ul class="entries">
            {#each reconciliation.ownerless as { address, counted } (address)}<li>
                    <span class="mono">{address}</span>
                    <Amount value={counted} />
                </li>{/each}
        </ul>
    </section>
{/if}
{#if reconciliation?.mismatches.length}
    <section class="panel">
        <h2>{t('differs')}</h2>
        <ul class="entries">
            {#each reconciliation.mismatches as { owner, address, counted, ledger } (address)}<li>
                    {owner} <span class="mono">{address}</span>
                    {t('counted')}: <Amount value={counted} /> · {t('ledger')}: <Amount value={ledger} />
                </li>{/each}
        </ul>
    </section>
{/if}
<AuditLog />
{#if reconciliation}
    <section class="panel members">
        <h2>{t('supply')}: <Amount value={reconciliation.supply} /></h2>
        <table>
            <thead>
                <tr>
                    <th scope="col">{t('owner')}</th><th scope="col">{t('counted')}</th><th scope="col">
                        {t('ledger')}
                    </th>
                </tr>
            </thead>
            <tbody>
                {#each reconciliation.accounts as account (account.address)}
                    <tr>
                        <th scope="row">{account.owner || '–'} <small class="mono muted">{account.address}</small></th>
                        <td><Amount value={account.counted} /></td><td><Amount value={account.ledger} /></td>
                    </tr>
                {/each}
            </tbody>
        </table>
        <Pager bind:cursors next={reconciliation.next} />
    </section>
{/if}
{#if rejections.length > 0}
    <section class="panel">
        <h2>{t('rejections')}</h2>
        <ol class="entries">
            {#each rejections.slice(0, rejectionsShown) as { what, by, count, atMs }, i (`${atMs} ${i}`)}<li>
                    <Ago time={atMs} language={language()} />
                    {by || '–'}: {what}{count > 1 ? ` × ${count}` : ''}
                </li>{/each}
        </ol>
        {#if rejectionsShown < rejections.length}
            <button
                type="button"
                onclick={() => {
                    rejectionsShown += 4 * PAGE;
                }}
            >
                {t('showMore')}
            </button>
        {:else if rejections.length === REJECTIONS_MAX}<p class="muted">
                {t('latestRejections', { count: REJECTIONS_MAX })}
            </p>{/if}
    </section>
{/if}
