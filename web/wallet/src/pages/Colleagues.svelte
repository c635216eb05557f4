<!-- @component The searchable list of colleagues. -->
<script lang="ts">
    import Heart from '@lucide/svelte/icons/heart';
    import Search from '@lucide/svelte/icons/search';
    import { get } from '../lib/api';
    import { language, t } from '../lib/i18n.svelte';
    import { PagedList } from '../lib/loading.svelte';
    import type { User } from '../lib/types';
    import Button from '../ui/Button.svelte';
    import Card from '../ui/Card.svelte';
    import Empty from '../ui/Empty.svelte';
    import Field from '../ui/Field.svelte';
    import List from '../ui/List.svelte';
    import PageHeader from '../ui/PageHeader.svelte';
    import Person from '../ui/Person.svelte';
    import { openThanks } from './thanks/thanks.svelte';

    const PAGE_SIZE = 100;
    const TYPING_PAUSE_MS = 200;
    let typed = $state('');
    let find = $state('');

    $effect(() => {
        const text = typed.trim();
        const timer = setTimeout(() => (find = text), TYPING_PAUSE_MS);
        return () => clearTimeout(timer);
    });
    const list = new PagedList(async (after) => {
        const users = await get<User[]>('/api/users', { find, after, limit: PAGE_SIZE });
        // The API has no alphabetical order, so only each page can be sorted.
        const { compare } = new Intl.Collator(language());
        const sortKey = (user: User) => (language() === 'ja' && user.reading) || user.name;
        const items = find ? users : users.toSorted((one, other) => compare(sortKey(one), sortKey(other)));
        return { items, next: users.at(-1)?.next ?? '' };
    });
</script>

<div class="narrow stack">
    <PageHeader title={t('nav.people')} />
    <Field type="search" label={t('picker.find')} hideLabel placeholder={t('picker.find')} bind:value={typed} />
    <Card flush>
        <List {list}>
            {#snippet children(users)}
                <ul class="rows">
                    {#each users as user (user.id)}
                        <li class="row">
                            <a class="plain-link grow" href="#/people/{user.id}"><Person {user} size={40} /></a>
                            <Button
                                small
                                icon={Heart}
                                label={t('thanks.to', { name: user.name })}
                                onclick={() => openThanks([user])}
                            />
                        </li>
                    {/each}
                </ul>
            {/snippet}
            {#snippet empty()}<Empty icon={Search} title={t('picker.none')} />{/snippet}
        </List>
    </Card>
</div>
