<!-- @component The addresses to which the wallet sends signed events. -->
<script lang="ts">
    import Plus from '@lucide/svelte/icons/plus';
    import Trash from '@lucide/svelte/icons/trash';
    import WebhookIcon from '@lucide/svelte/icons/webhook';
    import { formatList } from '../../lib/format';
    import { paged } from '../../lib/loading.svelte';
    import Badge from '../../ui/Badge.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Empty from '../../ui/Empty.svelte';
    import Field from '../../ui/Field.svelte';
    import List from '../../ui/List.svelte';
    import { reloading } from '../changes.svelte';
    import { sentence } from '../describe';
    import PlanDialog from '../parts/PlanDialog.svelte';
    import Table from '../parts/Table.svelte';
    import { ask, type Fact, type Plan } from '../plan.svelte';
    import { t } from '../text';
    import type { Webhook } from '../types';
    import SecretDialog from './SecretDialog.svelte';

    type Subscription = Pick<Webhook, 'url' | 'events'>;
    const EVENTS = ['bonus', 'payment', 'redemption'] as const;
    const webhooks = reloading(paged<Webhook>('/api/admin/webhooks'));
    let isAdding = $state(false);
    let form = $state<Subscription>({ url: '', events: [] });
    let secret = $state('');

    const eventNames = ({ events }: Subscription) =>
        formatList(events.map((event) => t(`event.${event as (typeof EVENTS)[number]}`)));
    const factsOf = (one: Subscription): Fact[] => [
        [t('webhook.url'), one.url],
        [t('webhook.events'), eventNames(one)],
    ];

    function add() {
        [isAdding, form] = [true, { url: '', events: ['bonus'] }];
    }
    function plan(): Plan {
        if (form.events.length === 0) {
            throw new Error(t('webhook.chooseEvent'));
        }
        return {
            summary: t('webhook.summary'),
            facts: factsOf(form),
            button: t('webhook.add'),
            path: '/api/admin/webhooks',
            body: { ...form },
            done: t('webhook.added'),
            ondone: (response) => (secret = response.secret ?? ''),
        };
    }
    const remove = (one: Webhook) =>
        ask(t('webhook.remove'), () => ({
            summary: t('webhook.removeSummary'),
            facts: factsOf(one),
            button: t('webhook.remove'),
            danger: true,
            path: '/api/admin/webhooks/delete',
            body: { id: one.id },
            done: t('webhook.removed'),
        }));
</script>

<Card flush title={t('webhook.title')} description={t('webhook.description')}>
    {#snippet actions()}<Button small icon={Plus} onclick={add}>{t('webhook.add')}</Button>{/snippet}
    <List list={webhooks}>
        {#snippet empty()}<Empty icon={WebhookIcon} title={t('webhook.none')} />{/snippet}
        {#snippet children(items)}
            <Table label={t('webhook.title')} columns={[t('webhook.url'), t('column.status')]} actions {items}>
                {#snippet row(one)}
                    <th scope="row">
                        <strong>{one.url}</strong>
                        <small>{eventNames(one)}</small>
                        {#if one.lastError}<small class="problem">{sentence(one.lastError)}</small>{/if}
                    </th>
                    <td>
                        <Badge tone={one.lastError ? 'bad' : 'good'}>
                            {t(one.lastError ? 'webhook.failing' : 'state.on')}
                        </Badge>
                        {#if one.pending > 0}<small>{t('webhook.pending', { count: one.pending })}</small>{/if}
                    </td>
                    <td class="actions">
                        <div>
                            <Button
                                small
                                variant="ghost"
                                icon={Trash}
                                label={t('action.removeItem', { name: one.url })}
                                onclick={() => remove(one)}
                            />
                        </div>
                    </td>
                {/snippet}
            </Table>
        {/snippet}
    </List>
</Card>
{#if isAdding}
    <PlanDialog title={t('webhook.add')} {plan} onclose={() => (isAdding = false)}>
        <Field
            label={t('webhook.url')}
            inputmode="url"
            placeholder="https://"
            required
            data-autofocus
            bind:value={form.url}
        />
        <fieldset class="stack tight">
            <legend class="label">{t('webhook.events')}</legend>
            {#each EVENTS as event (event)}
                <label class="row tight">
                    <input type="checkbox" value={event} bind:group={form.events} />{t(`event.${event}`)}
                </label>
            {/each}
        </fieldset>
    </PlanDialog>
{/if}
{#if secret}<SecretDialog title={t('webhook.secret')} {secret} onclose={() => (secret = '')} />{/if}

<style>
    legend {
        margin-bottom: var(--space-2);
    }
</style>
