<script lang="ts">
    import { Activity } from '../actions.svelte';
    import { accountLabel, get, post, type User } from '../api.svelte';
    import { t } from '../messages.svelte';
    import ActivityStatus from './ActivityStatus.svelte';
    import Pager from './Pager.svelte';
    import UserDetails from './UserDetails.svelte';
    import UserPicker from './UserPicker.svelte';

    let { revision, onchange }: { revision: number; onchange: () => void } = $props();

    const id = $props.id();
    const activity = new Activity(() => {
        onchange();
    });
    let groups = $state.raw<{ email: string; users: User[]; next?: string }[]>([]);
    let cursors = $state.raw<string[]>([]);
    let duplicate = $state<User | null>(null);
    let kept = $state<User | null>(null);

    $effect(() => {
        void revision;
        get<typeof groups>('/api/admin/duplicates', { after: cursors.at(-1) ?? '' }).then(
            (response) => {
                groups = response;
            },
            (error: unknown) => {
                activity.fail(error);
            },
        );
    });

    function merge() {
        if (!duplicate || !kept) return;
        const body = { duplicate: duplicate.id, into: kept.id };
        void activity.run(
            async () => {
                const { state } = await post<{ state: string }>('/api/admin/merge', body);
                [duplicate, kept] = [null, null];
                return t(state === 'proposed' ? 'proposed' : 'done');
            },
            t('askMerge', { user: accountLabel(duplicate), into: accountLabel(kept) }),
        );
    }
</script>

<section class="panel admin" aria-labelledby="{id}-title">
    <h2 id="{id}-title">{t('mergeTitle')}</h2>
    <UserPicker label={t('duplicate')} path="/api/admin/users" bind:user={duplicate} />
    <UserPicker label={t('keep')} path="/api/admin/users" bind:user={kept} />
    <div class="actions">
        <button
            type="button"
            disabled={activity.busy || !duplicate || !kept || duplicate.id === kept.id}
            onclick={merge}
        >
            {t('merge')}
        </button>
        <ActivityStatus {activity} />
    </div>
    {#if groups.length > 0}
        <ul class="entries">
            {#each groups as { email, users } (email)}
                <li>
                    <p><strong>{t('sharedAddress', { email })}</strong></p>
                    {#each users as user (user.id)}<p><UserDetails {user} withId /></p>{/each}
                </li>
            {/each}
        </ul>
    {/if}
    <Pager bind:cursors next={groups.at(-1)?.next ?? ''} />
</section>
