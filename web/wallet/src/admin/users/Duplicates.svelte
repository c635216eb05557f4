<!-- @component Lists the accounts that share an email address. It shows nothing if there are none. -->
<script lang="ts">
    import { get } from '../../lib/api';
    import { PagedList } from '../../lib/loading.svelte';
    import type { User } from '../../lib/types';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import List from '../../ui/List.svelte';
    import Person from '../../ui/Person.svelte';
    import { reloading } from '../changes.svelte';
    import { t } from '../text';
    import type { Duplicates } from '../types';
    import MergeDialog from './MergeDialog.svelte';

    /** The card is above the list of users, so it shows few addresses at a time. */
    const PAGE_SIZE = 3;
    let merging = $state.raw<User[]>();

    const groups = reloading(
        new PagedList<Duplicates>(async (after) => {
            const found = await get<Duplicates[]>('/api/admin/duplicates', { after });
            const items = found.slice(0, PAGE_SIZE);
            return { items, next: found.length > PAGE_SIZE ? (items.at(-1)?.email ?? '') : '' };
        }),
    );
</script>

{#if groups.items.length > 0 || groups.error}
    <Card flush title={t('duplicates.title')} description={t('duplicates.description')}>
        <List list={groups}>
            {#snippet empty()}{/snippet}
            {#snippet children(items)}
                <ul class="rows">
                    {#each items as { email, users } (email)}
                        <li class="row wrap end">
                            <div class="columns">
                                {#each users as user (user.id)}<Person {user} withId />{/each}
                            </div>
                            <Button small onclick={() => (merging = users)}>{t('merge.button')}</Button>
                        </li>
                    {/each}
                </ul>
            {/snippet}
        </List>
    </Card>
{/if}
{#if merging}<MergeDialog candidates={merging} onclose={() => (merging = undefined)} />{/if}

<style>
    .columns {
        flex: 1 1 16rem;
    }
</style>
