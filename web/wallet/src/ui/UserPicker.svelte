<!-- @component Finds and selects users. Every selected user stays visible, with the details that identify them. -->
<script lang="ts">
    import Search from '@lucide/svelte/icons/search';
    import X from '@lucide/svelte/icons/x';
    import { tick } from 'svelte';
    import { errorMessage, get } from '../lib/api';
    import { userLabel } from '../lib/format';
    import { t } from '../lib/i18n.svelte';
    import type { User } from '../lib/types';
    import Avatar from './Avatar.svelte';
    import Button from './Button.svelte';
    import Person from './Person.svelte';

    interface Props {
        label: string;
        users: User[];
        /** The number of users that can be selected. */
        max?: number;
        /** Searches all accounts, including disabled ones and the caller's, and shows their IDs. */
        admin?: boolean;
        /** Offered while nothing is typed. */
        suggestions?: User[];
        autofocus?: boolean;
        /** Called after the user has selected a colleague. */
        onpick?: () => void;
    }
    let { label, users = $bindable(), max = 1, admin = false, suggestions = [], autofocus, onpick }: Props = $props();

    const RESULTS_MAX = 20;
    const TYPING_PAUSE_MS = 120;
    const id = $props.id();
    let group: HTMLElement;
    let typed = $state('');
    let found = $state.raw<{ text: string; users: User[] } | null>(null);
    let problem = $state('');
    let active = $state(0);

    const text = $derived(typed.trim());
    const isUnselected = (user: User) => !users.some((selected) => selected.id === user.id);
    const options = $derived(found?.users.filter(isUnselected) ?? []);
    const offered = $derived(text ? [] : suggestions.filter(isUnselected));

    $effect(() => {
        const find = text;
        problem = '';
        if (!find) {
            found = null;
            return undefined;
        }
        const timer = setTimeout(() => void search(find), TYPING_PAUSE_MS);
        return () => clearTimeout(timer);
    });

    async function search(find: string) {
        try {
            const matches = await get<User[]>(admin ? '/api/admin/users' : '/api/users', { find, limit: RESULTS_MAX });
            if (find === text) {
                [found, active] = [{ text: find, users: matches }, 0];
            }
        } catch (error) {
            if (find === text) {
                [found, problem] = [null, errorMessage(error)];
            }
        }
    }

    /** Changes the selection. The element that had the focus disappears, so the focus moves to its successor. */
    async function select(next: User[]) {
        [users, typed, found] = [next, '', null];
        await tick();
        (group?.querySelector('input') ?? group?.querySelector('button'))?.focus();
    }

    async function pick(user: User) {
        await select([...users, user]);
        onpick?.();
    }

    function onkeydown(event: KeyboardEvent) {
        // These keys belong to an input method while it converts text. Safari reports that only by the code 229.
        if (event.isComposing || event.keyCode === 229) {
            return;
        }
        if (event.key === 'Enter' && text) {
            event.preventDefault();
            const user = options[active];
            if (user && found?.text === text) {
                void pick(user);
            }
        } else if (event.key === 'Escape' && typed) {
            event.stopPropagation();
            typed = '';
        } else if (['ArrowDown', 'ArrowUp'].includes(event.key) && options.length > 0) {
            event.preventDefault();
            active = (active + (event.key === 'ArrowDown' ? 1 : options.length - 1)) % options.length;
            document.getElementById(`${id}-${active}`)?.scrollIntoView({ block: 'nearest' });
        }
    }
</script>

<div class="picker" bind:this={group}>
    <label id="{id}-label" for={id} class="label">{label}</label>
    {#if users.length > 0}
        <ul class="selected" aria-labelledby="{id}-label">
            {#each users as user (user.id)}
                <li class="row between">
                    <Person {user} withId={admin} size={32} />
                    <Button
                        variant="ghost"
                        small
                        icon={X}
                        label={t('picker.remove', { name: userLabel(user) })}
                        onclick={() => select(users.filter((other) => other.id !== user.id))}
                    />
                </li>
            {/each}
        </ul>
    {/if}
    {#if users.length < max}
        <div class="search">
            <Search size={16} />
            <input
                {id}
                type="text"
                role="combobox"
                autocomplete="off"
                autocapitalize="off"
                spellcheck="false"
                aria-autocomplete="list"
                aria-expanded={options.length > 0}
                aria-controls="{id}-options"
                aria-activedescendant={options[active] ? `${id}-${active}` : undefined}
                data-autofocus={autofocus || undefined}
                placeholder={t(users.length > 0 ? 'picker.add' : 'picker.find')}
                bind:value={typed}
                {onkeydown}
            />
        </div>
        <ul
            id="{id}-options"
            class="options"
            role="listbox"
            aria-label={t('picker.results')}
            hidden={options.length === 0}
        >
            {#each options as user, index (user.id)}
                <!-- svelte-ignore a11y_click_events_have_key_events (The input handles the keys.) -->
                <li id="{id}-{index}" role="option" aria-selected={index === active} onclick={() => pick(user)}>
                    <Person {user} withId={admin} size={32} />
                </li>
            {/each}
        </ul>
        <p class={['small muted', { 'visually-hidden': !problem && !found }]} role="status">
            {#if problem}{problem}
            {:else if found?.users.at(-1)?.next}{t('picker.more')}
            {:else if found}{options.length > 0 ? t('picker.count', { count: options.length }) : t('picker.none')}{/if}
        </p>
        {#if offered.length > 0}
            <div class="suggestions" role="group" aria-label={t('picker.suggestions')}>
                {#each offered as user (user.id)}
                    <button
                        type="button"
                        title={userLabel(user)}
                        aria-label={userLabel(user)}
                        onclick={() => pick(user)}
                    >
                        <Avatar {user} size={24} />
                        {user.name}
                    </button>
                {/each}
            </div>
        {/if}
    {/if}
</div>

<style>
    .picker {
        display: flex;
        flex-direction: column;
        gap: 0.375rem;
        min-width: 0;
    }
    .selected {
        display: grid;
        gap: var(--space-1);
    }
    .selected li {
        min-height: var(--control-height);
        padding: var(--space-1) var(--space-1) var(--space-1) var(--space-2);
        border-radius: var(--radius);
        background: var(--sunken);
    }
    .search {
        position: relative;
        display: flex;
        align-items: center;
    }
    .search > :global(svg) {
        position: absolute;
        left: var(--space-3);
        color: var(--text-muted);
        pointer-events: none;
    }
    input {
        padding-left: 2.25rem;
    }
    .options {
        max-height: 15rem;
        padding: var(--space-1);
        border: 1px solid var(--border-strong);
        border-radius: var(--radius);
        background: var(--surface);
        overflow-y: auto;
    }
    .options li {
        padding: 0.375rem var(--space-2);
        border-radius: var(--radius-sm);
        cursor: pointer;
    }
    .options li:hover {
        background: var(--sunken);
    }
    .options li[aria-selected='true'] {
        outline: 1px solid transparent;
        background: var(--accent-soft);
    }
    .suggestions {
        display: flex;
        gap: var(--space-2);
        margin-inline: calc(-1 * var(--space-1));
        padding: var(--space-1);
        overflow-x: auto;
        scrollbar-width: none;
    }
    .suggestions button {
        display: flex;
        flex: none;
        align-items: center;
        gap: 0.375rem;
        min-height: 2.25rem;
        padding: 0 var(--space-3) 0 0.3125rem;
        border: 1px solid var(--border-strong);
        border-radius: var(--radius-full);
        font-size: var(--text-sm);
        font-weight: 500;
    }
    .suggestions button:hover {
        background: var(--sunken);
    }
    @media (hover: hover) and (min-width: 36rem) {
        .suggestions {
            flex-wrap: wrap;
        }
    }
</style>
