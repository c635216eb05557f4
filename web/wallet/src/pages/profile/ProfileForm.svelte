<!-- @component Edits the user's picture, the reading of their name and their department. -->
<script lang="ts">
    import { Action } from '../../lib/action.svelte';
    import { get, post } from '../../lib/api';
    import { toast } from '../../lib/feedback.svelte';
    import { t } from '../../lib/i18n.svelte';
    import { Resource } from '../../lib/loading.svelte';
    import { refresh } from '../../lib/session';
    import type { Page, User } from '../../lib/types';
    import ActionStatus from '../../ui/ActionStatus.svelte';
    import Avatar from '../../ui/Avatar.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Field from '../../ui/Field.svelte';
    import PictureInput from '../../ui/PictureInput.svelte';

    let { user }: { user: User } = $props();

    const id = $props.id();
    const action = new Action();
    const profile = new Resource(() => get<{ managed: boolean }>('/api/profile'));
    const departments = new Resource(() => get<Page<{ name: string }>>('/api/departments', { limit: 100 }));

    /** The fields that the user has changed. Only these are sent. */
    let changes = $state<{ picture?: string; reading?: string; department?: string }>({});

    async function save(event: SubmitEvent) {
        event.preventDefault();
        if (await action.run(() => post('/api/profile', changes))) {
            await refresh();
            changes = {};
            toast(t('state.saved'));
        }
    }
</script>

<Card title={t('settings.profile')} description={t('settings.profileHelp')}>
    <form class="stack" onsubmit={save}>
        <PictureInput label={t('settings.picture')} round current={user.picture} bind:value={changes.picture}>
            <Avatar user={{ ...user, picture: '' }} size={64} />
        </PictureInput>
        <div class="columns">
            <Field
                label={t('settings.reading')}
                hint={t('settings.readingHelp')}
                bind:value={() => changes.reading ?? user.reading, (next) => (changes.reading = next)}
            />
            <Field
                label={t('settings.department')}
                list={id}
                disabled={profile.value?.managed}
                hint={profile.value?.managed ? t('settings.managed') : ''}
                bind:value={() => changes.department ?? user.department, (next) => (changes.department = next)}
            />
        </div>
        <datalist {id}>
            {#each departments.value?.items ?? [] as { name } (name)}<option value={name}></option>{/each}
        </datalist>
        <ActionStatus {action} />
        <div class="row end">
            <Button type="submit" variant="primary" busy={action.busy}>{t('action.save')}</Button>
        </div>
    </form>
</Card>
