<!-- @component The reported posts and the recent ones, which an administrator can hide, restore or reverse. -->
<script lang="ts">
    import ShieldCheck from '@lucide/svelte/icons/shield-check';
    import { get } from '../../lib/api';
    import { PagedList } from '../../lib/loading.svelte';
    import type { Page, Post } from '../../lib/types';
    import Card from '../../ui/Card.svelte';
    import Empty from '../../ui/Empty.svelte';
    import List from '../../ui/List.svelte';
    import PageHeader from '../../ui/PageHeader.svelte';
    import { reloading } from '../changes.svelte';
    import Sections, { currentSection } from '../parts/Sections.svelte';
    import { t } from '../text';
    import type { ReportedPost } from '../types';
    import ModeratedPost from './ModeratedPost.svelte';

    const SECTIONS = ['open', 'closed', 'posts'] as const;
    const section = $derived(currentSection(SECTIONS));

    const list = reloading(
        new PagedList<ReportedPost>(async (after) => {
            if (section !== 'posts') {
                return get<Page<ReportedPost>>('/api/admin/reports', { state: section, after });
            }
            const { items, next } = await get<Page<Post>>('/api/posts', { filter: 'everyone', after });
            return {
                items: items.map((post) => ({ post, reports: [], reportCount: 0, outcome: '', reason: '' })),
                next,
            };
        }),
    );
</script>

<PageHeader title={t('nav.moderation')} description={t('moderation.description')} />
<Sections page="moderation" names={SECTIONS} label={(name) => t(`moderation.${name}`)} />
<Card flush>
    <List {list}>
        {#snippet empty()}
            <Empty icon={ShieldCheck} title={t(`moderation.${section}.none`)} text={t(`moderation.${section}.text`)} />
        {/snippet}
        {#snippet children(items)}
            <ul class="rows">
                {#each items as item (item.post.id)}<li><ModeratedPost {item} /></li>{/each}
            </ul>
        {/snippet}
    </List>
</Card>
