<script lang="ts">
    import { get, refresh, submitPayment, errorMessage, wallet, type User } from '../api.svelte';
    import { t, type MessageKey } from '../messages.svelte';

    let { bonus = false }: { bonus?: boolean } = $props();

    const CATEGORIES: MessageKey[] = ['teamwork', 'help', 'idea', 'customers'];
    const path = $derived(bonus ? '/api/bonuses' : '/api/payments');
    const id = $props.id();

    let find = $state('');
    let found = $state<User[]>([]);
    let searched = $state(false);
    let to = $state<User | null>(null);
    let amount = $state('');
    let message = $state('');
    let category = $state<string>('teamwork');
    let phase = $state<'ready' | 'sending' | 'done' | 'failed'>('ready');
    let problem = $state('');
    // Each payment has one idempotency key, however often the user presses the button.
    let idempotencyKey = crypto.randomUUID();

    async function search() {
        to = null;
        const typed = find;
        const users = typed ? await get<User[]>('/api/users', { find: typed }).catch(() => []) : [];
        if (typed !== find) return;
        found = users;
        searched = typed !== '';
    }

    function choose(person: User) {
        [to, find, found, searched] = [person, person.name, [], false];
    }

    async function send(event: SubmitEvent) {
        event.preventDefault();
        if (phase === 'sending') return;
        problem = '';
        phase = 'sending';
        try {
            const payment = await submitPayment(
                path,
                { to: to?.id ?? '', amount, ...(message ? { message } : {}), ...(bonus ? { category } : {}) },
                idempotencyKey,
            );
            phase = payment.state === 'done' ? 'done' : 'failed';
            problem = payment.failure;
            if (phase === 'done') [find, to, amount, message] = ['', null, '', ''];
        } catch (error) {
            phase = 'failed';
            problem = errorMessage(error);
        }
        idempotencyKey = crypto.randomUUID();
        void refresh();
    }
</script>

<form class="panel pay" onsubmit={send}>
    <h2>{t(bonus ? 'give' : 'pay')}</h2>
    <label for="{id}-to">{t('to')}</label>
    <div class="choose">
        <input
            id="{id}-to"
            type="search"
            autocomplete="off"
            required
            placeholder={t('find')}
            bind:value={find}
            oninput={search}
        />
        {#if found.length > 0}
            <ul>
                {#each found as person (person.id)}<li>
                        <button type="button" onclick={() => choose(person)}>
                            {person.name} <span class="muted">{person.email}</span>
                        </button>
                    </li>{/each}
            </ul>
        {:else if searched && !to}<p class="muted">{t('noMatch')}</p>{/if}
    </div>
    <label for="{id}-amount">{t('amount')}</label>
    <span class="with-symbol">
        <input id="{id}-amount" type="text" inputmode="decimal" autocomplete="off" required bind:value={amount} />
        <span class="muted">{wallet.start?.coin.symbol}</span>
    </span>
    {#if bonus}
        <label for="{id}-category">{t('category')}</label>
        <select id="{id}-category" bind:value={category}>
            {#each CATEGORIES as word (word)}<option value={word}>{t(word)}</option>{/each}
        </select>
    {/if}
    <label for="{id}-message">{t(bonus ? 'reason' : 'message')}</label>
    <div>
        <textarea
            id="{id}-message"
            rows="2"
            maxlength="280"
            required={bonus}
            bind:value={message}
            aria-describedby="{id}-seen"></textarea>
        <p class="muted" id="{id}-seen">{t(bonus ? 'publicMessage' : 'privateMessage')}</p>
    </div>
    <div class="outcome">
        <button type="submit" class="main" disabled={phase === 'sending' || !to}>{t(bonus ? 'give' : 'pay')}</button>
        <p role="status">
            {#if phase === 'sending'}{t('sending')}{:else if phase === 'done'}<span class="badge good">
                    {t('done')}
                </span>
            {:else if phase === 'failed'}<span class="badge bad">{t('failed')}</span> {problem}{/if}
        </p>
    </div>
</form>
