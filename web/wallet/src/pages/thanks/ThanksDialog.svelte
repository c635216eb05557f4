<!-- @component The form for thanking one or several colleagues. Only the recipient and the message have no default. -->
<script lang="ts">
    import Heart from '@lucide/svelte/icons/heart';
    import { onDestroy } from 'svelte';
    import { Action } from '../../lib/action.svelte';
    import { fromUnits, suggestAmounts, toUnits, typedUnits } from '../../lib/amounts';
    import { toast } from '../../lib/feedback.svelte';
    import { coins, formatList, formatNumber, valueName } from '../../lib/format';
    import { t } from '../../lib/i18n.svelte';
    import { Resource } from '../../lib/loading.svelte';
    import { wallet } from '../../lib/state.svelte';
    import type { Me } from '../../lib/types';
    import ActionStatus from '../../ui/ActionStatus.svelte';
    import Button from '../../ui/Button.svelte';
    import Choices from '../../ui/Choices.svelte';
    import Dialog from '../../ui/Dialog.svelte';
    import Field from '../../ui/Field.svelte';
    import Notice from '../../ui/Notice.svelte';
    import UserPicker from '../../ui/UserPicker.svelte';
    import { suggestColleagues, thanks } from './thanks.svelte';

    let { me }: { me: Me } = $props();

    const RECIPIENTS_MAX = 20;
    const MESSAGE_LENGTH_MAX = 280;
    const SUGGESTED_SHARES = [0.05, 0.1, 0.2, 0.5];
    const VALUE_STORAGE_KEY = 'lastValue';

    const id = $props.id();
    const action = new Action();
    const userId = $derived(me.person.id);
    const colleagues = new Resource(() => suggestColleagues(userId));
    // The suggestions do not change while the form is open, so the user sends the amount that they saw.
    const amounts = suggestAmounts(SUGGESTED_SHARES);
    const values = (wallet.company?.values ?? []).map((known) => known.id);

    let to = $state(thanks.to);
    let message = $state('');
    let suggested = $state(amounts[1] ?? amounts[0] ?? '');
    let typed = $state('');
    let value = $state(values.find((known) => known === localStorage.getItem(VALUE_STORAGE_KEY)) ?? values[0] ?? '');

    const amount = $derived(typed || suggested);
    const left = $derived(toUnits(me.toGiveAway));
    const total = $derived((typedUnits(amount) ?? 0n) * BigInt(Math.max(1, to.length)));

    let isOpen = true;
    onDestroy(() => (isOpen = false));

    function focusMessage() {
        if (to.length === 1 && !message) {
            document.getElementById(id)?.querySelector('textarea')?.focus();
        }
    }

    async function send() {
        if (to.length === 0) {
            action.error = t('picker.required');
            return;
        }
        const names = formatList(to.map((user) => t('user.polite', { name: user.name })));
        localStorage.setItem(VALUE_STORAGE_KEY, value);
        if (await action.pay('/api/posts', { to: to.map((user) => user.id), amount, value, message })) {
            toast(t('thanks.sent', { names }));
            wallet.feedChanges++;
            // The user may have closed this form and opened another one meanwhile.
            thanks.open &&= !isOpen;
        }
    }
</script>

<Dialog title={t('thanks.open')} onclose={() => (thanks.open = false)} onsubmit={send}>
    {#if left === 0n && !action.busy}<Notice tone="warn">{t('thanks.nothingLeft')}</Notice>{/if}
    <fieldset {id} class="stack" inert={action.busy}>
        <UserPicker
            label={t('form.to')}
            max={RECIPIENTS_MAX}
            suggestions={to.length === 0 ? colleagues.value : []}
            autofocus={to.length === 0}
            onpick={focusMessage}
            bind:users={to}
        />
        <Field
            label={t('form.message')}
            rows={3}
            required
            maxlength={MESSAGE_LENGTH_MAX}
            placeholder={t('thanks.placeholder')}
            hint={t('thanks.public')}
            data-autofocus={thanks.to.length > 0 || undefined}
            bind:value={message}
        />
        <Choices
            label={t(to.length > 1 ? 'thanks.amountEach' : 'form.amount')}
            options={amounts.map((option) => ({ value: option, label: formatNumber(option) }))}
            bind:value={() => (typed ? '' : suggested), (next) => ([suggested, typed] = [next, ''])}
        >
            <input
                class={['other', { used: typed }]}
                type="text"
                inputmode="decimal"
                autocomplete="off"
                aria-label={t('thanks.otherAmount')}
                placeholder={t('thanks.other')}
                bind:value={typed}
            />
        </Choices>
        {#if values.length > 0}
            <Choices
                label={t('thanks.value')}
                options={values.map((option) => ({ value: option, label: valueName(option) }))}
                bind:value
            />
        {/if}
    </fieldset>
    <ActionStatus {action} />
    {#snippet footer()}
        <p class={['summary small', total > left ? 'over' : 'muted']} aria-live="polite">
            {#if to.length > 1 && total > 0n}<strong>
                    {t('thanks.total', { amount: coins(fromUnits(total)) })}
                </strong>{/if}
            <span>{t(total > left ? 'thanks.onlyLeft' : 'thanks.left', { amount: coins(me.toGiveAway) })}</span>
        </p>
        <Button type="submit" variant="primary" icon={Heart} busy={action.busy}>{t('thanks.send')}</Button>
    {/snippet}
</Dialog>

<style>
    .other {
        width: 5.5rem;
        min-height: calc(var(--control-height) - 0.25rem);
        padding-block: 0;
        border-radius: var(--radius-full);
        text-align: center;
    }
    .used {
        border-color: var(--accent);
        background: var(--accent-soft);
    }
    .summary {
        display: grid;
        flex: 100 1 8rem;
        line-height: 1.35;
    }
    .over {
        color: var(--bad);
    }
</style>
