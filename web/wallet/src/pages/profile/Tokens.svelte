<!-- @component Lists, creates and revokes the user's API tokens. -->
<script lang="ts">
    import { Action } from '../../lib/action.svelte';
    import { get, post } from '../../lib/api';
    import { confirm } from '../../lib/feedback.svelte';
    import { formatDate, formatList } from '../../lib/format';
    import { t } from '../../lib/i18n.svelte';
    import { Resource } from '../../lib/loading.svelte';
    import type { Token } from '../../lib/types';
    import ActionStatus from '../../ui/ActionStatus.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import CopyField from '../../ui/CopyField.svelte';
    import Field from '../../ui/Field.svelte';
    import Loaded from '../../ui/Loaded.svelte';
    import Notice from '../../ui/Notice.svelte';

    const LIFETIMES_DAYS = [7, 30, 90, 365];
    const SCOPES = ['read', 'pay', 'bonus'] as const;
    const action = new Action();
    const resource = new Resource(() => get<Token[]>('/api/tokens'));

    let name = $state('');
    let days = $state('90');
    let scopes = $state<string[]>(['read']);
    let created = $state('');

    function describe(token: Token) {
        const names = (token.scopes.match(/\w+/g) ?? []).map((scope) => {
            const known = SCOPES.find((other) => other === scope);
            return known ? t(`tokens.${known}`) : scope;
        });
        const expiry =
            token.expiresMs > Date.now()
                ? t('tokens.expires', { date: formatDate(token.expiresMs) })
                : t('tokens.expired');
        return `${formatList(names)} · ${token.expiresMs === 0 ? t('tokens.neverExpires') : expiry}`;
    }

    function create(event: SubmitEvent) {
        event.preventDefault();
        void action.run(async () => {
            created = (await post<{ token: string }>('/api/tokens', { name, scopes, days: Number(days) })).token;
            name = '';
            await resource.reload();
        });
    }

    async function revoke(token: Token) {
        const question = { title: t('tokens.revokeTitle', { name: token.name }), body: t('tokens.revokeText') };
        if (await confirm({ ...question, action: t('tokens.revoke'), danger: true })) {
            created = '';
            await action.run(() => post('/api/tokens/revoke', { name: token.name }).then(resource.reload));
        }
    }
</script>

<Card title={t('tokens.title')} description={t('tokens.help')}>
    <Loaded {resource} rows={1}>
        {#snippet children(tokens)}
            {#each tokens as token (token.name)}
                <div class="token row">
                    <div class="grow">
                        <strong>{token.name}</strong>
                        <p class="small muted">{describe(token)}</p>
                    </div>
                    <Button small onclick={() => revoke(token)}>{t('tokens.revoke')}</Button>
                </div>
            {/each}
        {/snippet}
    </Loaded>
    {#if created}
        <Notice tone="good">{t('tokens.created')}</Notice>
        <CopyField text={created} />
    {/if}
    <form class="stack" onsubmit={create}>
        <div class="columns">
            <Field label={t('tokens.name')} required bind:value={name} />
            <Field
                label={t('tokens.lifetime')}
                options={LIFETIMES_DAYS.map((count) => ({ value: String(count), label: t('tokens.days', { count }) }))}
                bind:value={days}
            />
        </div>
        <fieldset>
            <legend class="label">{t('tokens.scopes')}</legend>
            <div class="row wrap">
                {#each SCOPES as scope (scope)}
                    <label class="row tight">
                        <input type="checkbox" value={scope} bind:group={scopes} />{t(`tokens.${scope}`)}
                    </label>
                {/each}
            </div>
        </fieldset>
        <ActionStatus {action} />
        <div class="row end"><Button type="submit" busy={action.busy}>{t('tokens.create')}</Button></div>
    </form>
</Card>

<style>
    .token {
        padding-bottom: var(--space-4);
        border-bottom: 1px solid var(--border);
    }
    label {
        min-height: 2.25rem;
        padding-right: var(--space-2);
    }
</style>
