<script lang="ts">
    import { untrack } from 'svelte';
    import { Activity } from '../actions.svelte';
    import { get, post, userLabel, type User } from '../api.svelte';
    import { t } from '../messages.svelte';
    import ActivityStatus from './ActivityStatus.svelte';
    import Pager from './Pager.svelte';
    import UserDetails from './UserDetails.svelte';

    let { revision, onchange }: { revision: number; onchange: () => void } = $props();

    const PAGE = 25;
    const id = $props.id();
    const activity = new Activity(() => {
        onchange();
    });
    let find = $state('');
    /** The cursors of the pages up to the current one. */
    let cursors = $state.raw<string[]>([]);
    let users = $state.raw<User[]>([]);
    let latestRequest = 0;

    async function load(query: Record<string, string>) {
        const request = ++latestRequest;
        try {
            const page = await get<User[]>('/api/admin/users', query);
            if (request === latestRequest) users = page;
        } catch (error) {
            activity.fail(error);
        }
    }
    $effect(() => {
        void revision;
        const query = { find, after: cursors.at(-1) ?? '', limit: String(PAGE) };
        untrack(() => void load(query));
    });

    const change = (person: User, to: Partial<Record<'role' | 'active', string>>, question: string) =>
        activity.run(async () => {
            const { state } = await post<{ state?: string }>('/api/admin/user', { person: person.id, ...to });
            return t(state === 'proposed' ? 'proposed' : 'done');
        }, question);

    const isLocked = (person: User) => activity.busy || person.mergedInto !== '';

    // Each control shows the stored value until the server has accepted the change.
    function changeRole(person: User, select: HTMLSelectElement) {
        const role = select.value as User['role'];
        select.value = person.role;
        void change(person, { role }, t('askRole', { user: userLabel(person), role: t(role) }));
    }
    function toggleActive(person: User, box: HTMLInputElement) {
        box.checked = person.active;
        void change(
            person,
            { active: String(!person.active) },
            person.active ? t('askDisable', { user: userLabel(person) }) : '',
        );
    }
</script>

<section class="panel members" aria-labelledby="{id}-title">
    <h2 id="{id}-title">{t('users')}</h2>
    <div class="admin">
        <label for="{id}-find">{t('findUsers')}</label>
        <input
            id="{id}-find"
            type="search"
            autocomplete="off"
            placeholder={t('find')}
            bind:value={find}
            oninput={() => {
                cursors = [];
            }}
        />
    </div>
    <ActivityStatus {activity} />
    <table>
        <thead>
            <tr>
                <th scope="col">{t('person')}</th><th scope="col">{t('role')}</th><th scope="col">{t('active')}</th>
            </tr>
        </thead>
        <tbody>
            {#each users as person (person.id)}
                <tr>
                    <th scope="row"><UserDetails user={person} withId /></th>
                    <td>
                        <select
                            aria-label="{t('role')}: {userLabel(person)}"
                            value={person.role}
                            disabled={isLocked(person)}
                            onchange={(event) => {
                                changeRole(person, event.currentTarget);
                            }}
                        >
                            {#each ['user', 'auditor', 'admin'] as const as role (role)}<option value={role}>
                                    {t(role)}
                                </option>{/each}
                        </select>
                    </td>
                    <td>
                        <input
                            type="checkbox"
                            aria-label="{t('active')}: {userLabel(person)}"
                            checked={person.active}
                            disabled={isLocked(person)}
                            onchange={(event) => {
                                toggleActive(person, event.currentTarget);
                            }}
                        />
                    </td>
                </tr>
            {/each}
        </tbody>
    </table>
    <Pager bind:cursors next={users.at(-1)?.next ?? ''} />
</section>
