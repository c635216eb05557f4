<!-- @component The list of users, with the import and the duplicate accounts. -->
<script lang="ts">
    import Merge from '@lucide/svelte/icons/merge';
    import SearchX from '@lucide/svelte/icons/search-x';
    import Upload from '@lucide/svelte/icons/upload';
    import { get } from '../../lib/api';
    import { PagedList } from '../../lib/loading.svelte';
    import { navigate, route } from '../../lib/router.svelte';
    import type { User } from '../../lib/types';
    import Avatar from '../../ui/Avatar.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Empty from '../../ui/Empty.svelte';
    import List from '../../ui/List.svelte';
    import Notice from '../../ui/Notice.svelte';
    import PageHeader from '../../ui/PageHeader.svelte';
    import { reloading } from '../changes.svelte';
    import { userLink } from '../links';
    import SearchField from '../parts/SearchField.svelte';
    import Table from '../parts/Table.svelte';
    import Toolbar from '../parts/Toolbar.svelte';
    import { sharedText, t } from '../text';
    import Duplicates from './Duplicates.svelte';
    import ImportDialog from './ImportDialog.svelte';
    import MergeDialog from './MergeDialog.svelte';
    import UserStatus from './UserStatus.svelte';

    const PAGE_SIZE = 25;
    // The search is part of the route, so the browser's back button returns to its results.
    let find = $state(route.query('find'));
    let dialog = $state<'import' | 'merge'>();
    let imported = $state.raw<Record<string, number>>();

    const users = reloading(
        new PagedList<User>(async (after) => {
            const items = await get<User[]>('/api/admin/users', { find, after, limit: PAGE_SIZE });
            return { items, next: items.at(-1)?.next ?? '' };
        }),
    );

    function search(text: string) {
        if (text !== find) {
            find = text;
            navigate('#/admin/users', { find }, { replace: true });
        }
    }
    const identify = ({ id, email, emailVerified }: User) =>
        [email, id.slice(0, 8), email && !emailVerified && sharedText('user.unverified')].filter(Boolean).join(' · ');
    const onclose = () => (dialog = undefined);
</script>

<PageHeader title={t('nav.users')} description={t('users.description')}>
    <Button icon={Merge} onclick={() => (dialog = 'merge')}>{t('merge.title')}</Button>
    <Button variant="primary" icon={Upload} onclick={() => (dialog = 'import')}>{t('import.title')}</Button>
</PageHeader>
{#if imported}<Notice tone="good">{t('import.done', imported)}</Notice>{/if}
<Duplicates />
<Card flush>
    <Toolbar>
        <SearchField label={t('users.find')} placeholder={sharedText('picker.find')} bind:value={() => find, search} />
    </Toolbar>
    <List list={users}>
        {#snippet empty()}<Empty icon={SearchX} title={t('users.none')} text={t('users.noneText')} />{/snippet}
        {#snippet children(items)}
            <Table
                label={t('nav.users')}
                columns={[t('column.user'), t('column.department'), t('column.role'), t('column.status')]}
                {items}
            >
                {#snippet row(user)}
                    <th scope="row">
                        <a class="row" href={userLink(user.id)}>
                            <Avatar {user} size={36} />
                            <span class="grow">
                                <strong><bdi>{user.name}</bdi></strong> <small>{identify(user)}</small>
                            </span>
                        </a>
                    </th>
                    <td>{user.department}</td>
                    <td class={['nowrap', { muted: user.role === 'user' }]}>{sharedText(`role.${user.role}`)}</td>
                    <td><UserStatus {user} /></td>
                {/snippet}
            </Table>
        {/snippet}
    </List>
</Card>
{#if dialog === 'import'}<ImportDialog onimported={(counts) => (imported = counts)} {onclose} />
{:else if dialog === 'merge'}<MergeDialog {onclose} />{/if}

<style>
    a {
        color: inherit;
        line-height: 1.35;
        text-decoration: none;
    }
    a:hover strong {
        color: var(--accent);
        text-decoration: underline;
    }
</style>
