<script lang="ts">
    import { get, errorMessage, type User } from '../api.svelte';
    import { t } from '../messages.svelte';
    import UserDetails from './UserDetails.svelte';

    let {
        label,
        path,
        user = $bindable(),
    }: { label: string; path: '/api/users' | '/api/admin/users'; user: User | null } = $props();

    const id = $props.id();
    const withId = $derived(path === '/api/admin/users');
    let typed = $state('');
    let found = $state.raw<User[] | null>(null);
    let problem = $state('');

    // Typing clears the choice, so an action never applies to a user who is not shown.
    async function search(text: string) {
        [typed, user, found, problem] = [text, null, null, ''];
        if (!text) return;
        try {
            const users = await get<User[]>(path, { find: text, limit: '20' });
            if (typed === text) found = users;
        } catch (error) {
            if (typed === text) problem = errorMessage(error);
        }
    }

    function choose(person: User) {
        [user, typed, found] = [person, '', null];
    }
</script>

<label for={id}>{label}</label>
<div class="choose">
    <input
        {id}
        type="search"
        autocomplete="off"
        placeholder={t('find')}
        value={user?.name ?? typed}
        oninput={(event) => search(event.currentTarget.value)}
    />
    {#if user}<p><UserDetails {user} {withId} /></p>
    {:else if found?.length}
        <ul>
            {#each found as person (person.id)}<li>
                    <button
                        type="button"
                        onclick={() => {
                            choose(person);
                        }}
                    >
                        <UserDetails user={person} {withId} />
                    </button>
                </li>{/each}
            {#if found.at(-1)?.next}<li class="muted">{t('moreMatches')}</li>{/if}
        </ul>
    {:else if found}<p class="muted">{t('noMatch')}</p>
    {:else if problem}<p class="problem" role="alert">{problem}</p>{/if}
</div>
