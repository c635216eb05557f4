<script lang="ts">
    import Ago from '../../../shared/Ago.svelte';
    import { get, errorMessage, wallet } from '../api.svelte';
    import Amount from '../parts/Amount.svelte';
    import { language, t } from '../messages.svelte';

    interface Reconciliation {
        agrees: boolean;
        supply: string;
        counted: string;
        accounts: { owner: string; address: string; counted: string; ledger: string }[];
    }
    let reconciliation = $state.raw<Reconciliation | null>(null);
    let problem = $state('');

    interface AuditEvent {
        by: string;
        deed: string;
        atMs: number;
    }
    let events = $state.raw<AuditEvent[]>([]);
    interface Rejection {
        what: string;
        by: string;
        count: number;
        atMs: number;
    }
    let rejections = $state.raw<Rejection[]>([]);
    $effect(() => {
        get<Rejection[]>('/api/audit/rejections').then(
            (response) => {
                rejections = response;
            },
            () => {},
        );
    });
    $effect(() => {
        get<AuditEvent[]>('/api/audit/events').then(
            (response) => {
                events = response;
            },
            () => {},
        );
    });

    $effect(() => {
        void wallet.changes;
        get<Reconciliation>('/api/audit').then(
            (response) => {
                [reconciliation, problem] = [response, ''];
            },
            (error: unknown) => {
                problem = errorMessage(error);
            },
        );
    });
</script>

<h1>{t('audit')}</h1>
{#if problem}<p class="notice" role="alert">{problem}</p>{/if}
{#if reconciliation}
    <p>
        <span class={['badge', reconciliation.agrees ? 'good' : 'bad']}>
            {t(reconciliation.agrees ? 'agrees' : 'differs')}
        </span>
    </p>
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
                        <th scope="row">
                            {account.owner || '–'} <span class="mono muted wide">{account.address}</span>
                        </th>
                        <td><Amount value={account.counted} /></td><td><Amount value={account.ledger} /></td>
                    </tr>
                {/each}
            </tbody>
        </table>
    </section>
{/if}
<section class="panel">
    <h2>{t('auditLog')}</h2>
    <ol class="entries">
        {#each events as { by, deed, atMs }, i (`${atMs} ${i}`)}<li>
                <Ago time={atMs} language={language()} />
                {by}: {deed}
            </li>{/each}
    </ol>
</section>
{#if rejections.length > 0}
    <section class="panel">
        <h2>{t('rejections')}</h2>
        <ol class="entries">
            {#each rejections as { what, by, count, atMs }, i (`${atMs} ${i}`)}<li>
                    <Ago time={atMs} language={language()} />
                    {by || '–'}: {what}{count > 1 ? ` × ${count}` : ''}
                </li>{/each}
        </ol>
    </section>
{/if}
