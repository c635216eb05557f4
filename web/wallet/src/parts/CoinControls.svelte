<script lang="ts">
    import { Activity, coins } from '../actions.svelte';
    import { get, refresh, userLabel, wallet, type User } from '../api.svelte';
    import { t } from '../messages.svelte';
    import ActivityStatus from './ActivityStatus.svelte';
    import UserPicker from './UserPicker.svelte';

    let { revision, onchange }: { revision: number; onchange: () => void } = $props();

    const id = $props.id();
    const changed = () => {
        onchange();
        void refresh();
    };
    const supply = new Activity(changed);
    const controls = new Activity(changed);
    let user = $state<User | null>(null);
    let amount = $state('');
    let message = $state('');
    let allowance = $state('');
    let limit = $state('');
    let usage = $state.raw<{ limit: string; remaining: string } | null>(null);

    $effect(() => {
        void revision;
        get<typeof usage>('/api/admin/usage').then(
            (response) => {
                usage = response;
            },
            (error: unknown) => {
                controls.fail(error);
            },
        );
    });

    function changeSupply(route: 'mint' | 'burn') {
        if (!user) return;
        const question = t(route === 'mint' ? 'askMint' : 'askBurn', { user: userLabel(user), amount: coins(amount) });
        void supply.submit(route, { person: user.id, amount, message }, question);
    }
</script>

<section class="panel admin" aria-labelledby="{id}-supply">
    <h2 id="{id}-supply">{t('supplyTitle')}</h2>
    <UserPicker label={t('person')} path="/api/admin/users" bind:user />
    <label for="{id}-amount">{t('amount')}</label>
    <input id="{id}-amount" type="text" inputmode="decimal" autocomplete="off" bind:value={amount} />
    <label for="{id}-message">{t('message')}</label>
    <input id="{id}-message" type="text" maxlength="280" autocomplete="off" bind:value={message} />
    <div class="actions">
        {#each ['mint', 'burn'] as const as route (route)}
            <button
                type="button"
                disabled={supply.busy || !user || !amount}
                onclick={() => {
                    changeSupply(route);
                }}
            >
                {t(route)}
            </button>
        {/each}
        <ActivityStatus activity={supply} />
    </div>
</section>
<section class="panel admin" aria-labelledby="{id}-controls">
    <h2 id="{id}-controls">{t('controlsTitle')}</h2>
    <label for="{id}-allowance">{t('allowanceAmount')}</label>
    <input id="{id}-allowance" type="text" inputmode="decimal" autocomplete="off" bind:value={allowance} />
    <p class="actions">
        <button
            type="button"
            disabled={controls.busy || !allowance}
            onclick={() =>
                controls.submit('allowances', { amount: allowance }, t('askAllowance', { amount: coins(allowance) }))}
        >
            {t('allowance')}
        </button>
        <button type="button" disabled={controls.busy} onclick={() => controls.submit('period', {}, t('askPeriod'))}>
            {t('period')}
        </button>
    </p>
    {#if usage}<p>
            {usage.limit
                ? t('limitUsage', { limit: coins(usage.limit), remaining: coins(usage.remaining) })
                : t('noLimit')}
        </p>{/if}
    <label for="{id}-limit">{t('limitAmount')}</label>
    <input id="{id}-limit" type="text" inputmode="decimal" autocomplete="off" bind:value={limit} />
    <p class="actions">
        <button
            type="button"
            disabled={controls.busy || !limit}
            onclick={() => controls.submit('limit', { amount: limit }, t('askLimit', { amount: coins(limit) }))}
        >
            {t('limit')}
        </button>
        <button
            type="button"
            disabled={controls.busy}
            onclick={() =>
                wallet.me?.paused ? controls.submit('resume', {}) : controls.submit('pause', {}, t('askPause'))}
        >
            {t(wallet.me?.paused ? 'resume' : 'pause')}
        </button>
    </p>
    <ActivityStatus activity={controls} />
</section>
