<!-- @component The company values from which users choose when they give thanks. -->
<script lang="ts">
    import ArrowUp from '@lucide/svelte/icons/arrow-up';
    import Plus from '@lucide/svelte/icons/plus';
    import Sparkles from '@lucide/svelte/icons/sparkles';
    import Trash from '@lucide/svelte/icons/trash';
    import { tick, untrack } from 'svelte';
    import { Action } from '../../lib/action.svelte';
    import { confirm } from '../../lib/feedback.svelte';
    import { formatList, languageName } from '../../lib/format';
    import { LANGUAGES } from '../../lib/i18n.svelte';
    import type { Company } from '../../lib/types';
    import ActionStatus from '../../ui/ActionStatus.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Empty from '../../ui/Empty.svelte';
    import Field from '../../ui/Field.svelte';
    import { sharedText, t } from '../text';
    import { saveCompany } from './company';

    let { company }: { company: Company } = $props();

    const VALUES_MAX = 12;
    const ID_BYTES_MAX = 32;
    /** The field `name` is the English one. */
    const TRANSLATED = LANGUAGES.map(({ value }) => value).filter((code) => code !== 'en');
    const action = new Action();
    /** A new value has no ID until it is saved. */
    const values = $state(
        untrack(() => company.values.map(({ id, name, names }) => ({ id, name, names: { ...names } }))),
    );
    let form: HTMLFormElement;

    const firstTranslation = (names: Record<string, string>) => Object.values(names).find(Boolean) ?? '';

    /** Returns an ID that resembles the name, because old posts show the ID once their value is removed. */
    function newId(name: string) {
        const taken = ['reaction', 'reversal', 'reward', ...values.map(({ id }) => id)];
        const letters = [...name.trim().replace(/\s+/g, ' ')];
        for (let attempt = 1; ; attempt++) {
            const id = () => letters.join('').trim() + (attempt > 1 ? ` ${attempt}` : '');
            while (new TextEncoder().encode(id()).length > ID_BYTES_MAX) {
                letters.pop();
            }
            if (!taken.includes(id())) {
                return id();
            }
        }
    }

    async function add() {
        values.push({ id: '', name: '', names: {} });
        await tick();
        form.querySelector<HTMLElement>('li:last-child input')?.focus();
    }

    async function save(event: SubmitEvent) {
        event.preventDefault();
        const removed = company.values.filter((old) => !values.some(({ id }) => id === old.id));
        const body = t('values.removeText', { names: formatList(removed.map(({ name }) => name)) });
        const question = { title: t('values.remove'), body, action: t('values.remove'), danger: true };
        if (removed.length > 0 && !(await confirm(question))) {
            return;
        }
        for (const value of values) {
            value.id ||= newId(value.name.trim() || firstTranslation(value.names));
        }
        await action.run(() => saveCompany({ values }));
    }
</script>

<form class="stack" onsubmit={save} bind:this={form}>
    <Card flush title={t('values.title')} description={t('values.description', { count: VALUES_MAX })}>
        {#snippet actions()}
            <Button small icon={Plus} disabled={values.length >= VALUES_MAX} onclick={add}>{t('values.add')}</Button>
        {/snippet}
        {#if values.length === 0}<Empty icon={Sparkles} title={t('values.none')} />{/if}
        <ol class="rows">
            {#each values as value, index (value)}
                {const name = $derived(value.name || firstTranslation(value.names) || String(index + 1))}
                <li class="row">
                    <div class="columns grow" style:--column-width="12rem">
                        <Field
                            label={t('values.name')}
                            required={!firstTranslation(value.names)}
                            maxlength={40}
                            bind:value={value.name}
                        />
                        {#each TRANSLATED as code (code)}
                            <Field
                                label={t('values.nameIn', { language: languageName(code) })}
                                lang={code}
                                maxlength={40}
                                bind:value={() => value.names[code] ?? '', (next) => (value.names[code] = next)}
                            />
                        {/each}
                    </div>
                    <div class="buttons row tight end">
                        {#if index > 0}
                            <Button
                                small
                                variant="ghost"
                                icon={ArrowUp}
                                label={t('values.up', { name })}
                                onclick={() => values.splice(index - 1, 0, ...values.splice(index, 1))}
                            />
                        {/if}
                        <Button
                            small
                            variant="ghost"
                            icon={Trash}
                            label={t('action.removeItem', { name })}
                            onclick={() => values.splice(index, 1)}
                        />
                    </div>
                </li>
            {/each}
        </ol>
    </Card>
    <ActionStatus {action} />
    <div class="row end">
        <Button type="submit" variant="primary" busy={action.busy}>{sharedText('action.save')}</Button>
    </div>
</form>

<style>
    .columns {
        row-gap: var(--space-2);
    }
    .buttons {
        flex: none;
        align-self: flex-end;
        min-width: 5rem;
        min-height: var(--control-height);
    }
</style>
