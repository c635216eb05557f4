<script lang="ts">
    import { get, post, submitPayment, errorMessage, wallet, type User } from '../api.svelte';
    import { t, translateIfKnown } from '../messages.svelte';

    const id = $props.id();
    let find = $state('');
    let users = $state.raw<User[]>([]);
    let chosen = $state('');
    let amount = $state('');
    let status = $state('');
    let busy = $state(false);

    interface Proposal {
        id: string;
        by: string;
        kind: string;
        to: string;
        amount: string;
        mine: boolean;
    }
    let proposals = $state.raw<Proposal[]>([]);

    const load = async () => {
        const typed = find;
        const found = await get<User[]>('/api/admin/users', { find: typed });
        if (typed === find) users = found;
        proposals = await get<Proposal[]>('/api/admin/proposals');
    };
    const describeOutcome = (payment: { state: string; failure?: string }) =>
        payment.state === 'done'
            ? t('done')
            : payment.state === 'proposed'
              ? t('proposed')
              : `${t('failed')}: ${payment.failure}`;
    $effect(() => {
        void load();
    });

    /** Runs an action, shows its result or error, and reloads the lists. */
    async function act(work: () => Promise<string>) {
        busy = true;
        status = '';
        try {
            status = await work();
        } catch (error) {
            status = `${t('failed')}: ${errorMessage(error)}`;
        }
        busy = false;
        await load().catch(() => {});
    }
    const submit = (path: string, body: object) =>
        act(async () => {
            return describeOutcome(await submitPayment(`/api/admin/${path}`, body, crypto.randomUUID()));
        });
    const change = (person: User, to: Partial<Record<'role' | 'active', string>>) =>
        act(async () => {
            await post('/api/admin/user', { person: person.id, ...to });
            return t('done');
        });
    const grant = () => submit('allowances', { amount });

    /** Decodes the CSV file that the user chose and passes its text to `use`. */
    async function readCsvFile(event: Event, use: (table: string) => Promise<string>) {
        const input = event.target as HTMLInputElement;
        const file = input.files?.[0];
        if (!file) return;
        // Japanese spreadsheets often save CSV as Shift_JIS or UTF-16 instead of UTF-8.
        const bytes = await file.arrayBuffer();
        let table: string;
        try {
            table = new TextDecoder('utf-8', { fatal: true }).decode(bytes);
        } catch {
            table = new TextDecoder(new Uint8Array(bytes)[0] === 0xff ? 'utf-16le' : 'shift_jis').decode(bytes);
        }
        await act(() => use(table));
        input.value = '';
    }
    const importUsers = async (table: string) =>
        `${(await post<{ people: number }>('/api/admin/import', { table })).people} ${t('imported')}`;
    // The idempotency key combines the month and the file's hash, so the same file is paid only once a month.
    const runPayroll = async (table: string) => {
        const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(table)));
        const idempotencyKey = `payroll ${new Date().toISOString().slice(0, 7)} ${Array.from(hash.slice(0, 16), (byte) => byte.toString(16).padStart(2, '0')).join('')}`;
        const {
            people: count,
            total,
            again,
        } = await post<{ people: number; total: string; again: boolean }>(
            '/api/admin/payroll',
            { table },
            idempotencyKey,
        );
        return again ? t('paidAlready') : `${count} ${t('paid')} ${total}`;
    };
</script>

<h1>{t('administration')}</h1>
<p role="status" class="action-status">{status}</p>
<section class="panel admin">
    <label for="{id}-find">{t('findUsers')}</label>
    <input id="{id}-find" type="search" autocomplete="off" placeholder={t('find')} bind:value={find} />
    <label for="{id}-person">{t('person')}</label>
    <select id="{id}-person" bind:value={chosen}>
        <option value=""></option>{#each users as person (person.id)}<option value={person.id}>
                {person.name}
            </option>{/each}
    </select>
    <label for="{id}-amount">{t('amount')}</label>
    <input id="{id}-amount" type="text" inputmode="decimal" autocomplete="off" bind:value={amount} />
    <p class="actions">
        <button
            type="button"
            disabled={busy || !chosen || !amount}
            onclick={() => submit('mint', { person: chosen, amount })}
        >
            {t('mint')}
        </button>
        <button
            type="button"
            disabled={busy || !chosen || !amount}
            onclick={() => submit('burn', { person: chosen, amount })}
        >
            {t('burn')}
        </button>
        <button type="button" disabled={busy || !amount} onclick={grant}>{t('allowance')}</button>
        <button
            type="button"
            disabled={busy || !amount}
            onclick={() =>
                act(async () => describeOutcome(await post<{ state: string }>('/api/admin/limit', { amount })))}
        >
            {t('limit')}
        </button>
        <button type="button" disabled={busy} onclick={() => submit('period', {})}>{t('period')}</button>
        <button type="button" disabled={busy} onclick={() => submit(wallet.me?.paused ? 'resume' : 'pause', {})}>
            {t(wallet.me?.paused ? 'resume' : 'pause')}
        </button>
    </p>
</section>
{#if proposals.length > 0}
    <section class="panel">
        <h2>{t('waiting')}</h2>
        <ul>
            {#each proposals as one (one.id)}
                <li>
                    {one.by}: {translateIfKnown(one.kind)}
                    {one.to}
                    {one.amount}
                    {#if !one.mine}<button
                            type="button"
                            disabled={busy}
                            onclick={() => submit('approve', { id: one.id })}
                        >
                            {t('approve')}
                        </button>{/if}
                    <button
                        type="button"
                        disabled={busy}
                        onclick={() =>
                            act(async () => {
                                await post('/api/admin/withdraw', { id: one.id });
                                return t('done');
                            })}
                    >
                        {t('withdraw')}
                    </button>
                </li>{/each}
        </ul>
    </section>
{/if}
<section class="panel members">
    <h2>{t('users')}</h2>
    <table>
        <thead>
            <tr>
                <th scope="col">{t('person')}</th><th scope="col">{t('role')}</th><th scope="col">{t('active')}</th>
            </tr>
        </thead>
        <tbody>
            {#each users as person (person.id)}
                <tr>
                    <th scope="row">{person.name} <span class="muted wide">{person.email}</span></th>
                    <td>
                        <select
                            aria-label="{t('role')}: {person.name}"
                            value={person.role}
                            disabled={busy}
                            onchange={(event) => change(person, { role: event.currentTarget.value })}
                        >
                            {#each ['user', 'auditor', 'admin'] as const as role (role)}<option value={role}>
                                    {t(role)}
                                </option>{/each}
                        </select>
                    </td>
                    <td>
                        <input
                            type="checkbox"
                            aria-label="{t('active')}: {person.name}"
                            checked={person.active}
                            disabled={busy}
                            onchange={(event) => change(person, { active: String(event.currentTarget.checked) })}
                        />
                    </td>
                </tr>
            {/each}
        </tbody>
    </table>
</section>
<section class="panel">
    <h2>{t('importUsers')}</h2>
    <label>
        {t('importHelp')}
        <input
            type="file"
            accept=".csv,text/csv,text/plain"
            onchange={(event) => readCsvFile(event, importUsers)}
            disabled={busy}
        />
    </label>
</section>
<section class="panel">
    <h2>{t('payroll')}</h2>
    <label>
        {t('payrollHelp')}
        <input
            type="file"
            accept=".csv,text/csv,text/plain"
            onchange={(event) => readCsvFile(event, runPayroll)}
            disabled={busy}
        />
    </label>
</section>
