<script lang="ts">
    import { refresh, submitPayment, errorMessage, wallet, type User } from '../api.svelte';
    import { t, type MessageKey } from '../messages.svelte';
    import UserPicker from './UserPicker.svelte';

    let { bonus = false }: { bonus?: boolean } = $props();

    const CATEGORIES: MessageKey[] = ['teamwork', 'help', 'idea', 'customers'];
    const path = $derived(bonus ? '/api/bonuses' : '/api/payments');
    const id = $props.id();

    let to = $state<User | null>(null);
    let amount = $state('');
    let message = $state('');
    let category = $state<string>('teamwork');
    let phase = $state<'ready' | 'sending' | 'done' | 'failed'>('ready');
    let problem = $state('');

    async function send(event: SubmitEvent) {
        event.preventDefault();
        if (phase === 'sending') return;
        problem = '';
        phase = 'sending';
        try {
            const payment = await submitPayment(
                path,
                { to: to?.id ?? '', amount, ...(message ? { message } : {}), ...(bonus ? { category } : {}) },
                (reason) => {
                    problem = reason;
                },
            );
            phase = payment.state === 'done' ? 'done' : 'failed';
            problem = payment.failure;
            if (phase === 'done') [to, amount, message] = [null, '', ''];
        } catch (error) {
            phase = 'failed';
            problem = errorMessage(error);
        }
        void refresh();
    }
</script>

<form class="panel pay" onsubmit={send}>
    <h2>{t(bonus ? 'give' : 'pay')}</h2>
    <UserPicker label={t('to')} path="/api/users" bind:user={to} />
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
            {#if phase === 'sending'}{t('sending')} {problem}{:else if phase === 'done'}<span class="badge good">
                    {t('done')}
                </span>
            {:else if phase === 'failed'}<span class="badge bad">{t('failed')}</span> {problem}{/if}
        </p>
    </div>
</form>
