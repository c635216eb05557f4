<!-- @component The feed, with the user's balance and allowance. -->
<script lang="ts">
    import Heart from '@lucide/svelte/icons/heart';
    import { MediaQuery } from 'svelte/reactivity';
    import { t } from '../lib/i18n.svelte';
    import { navigate, route } from '../lib/router.svelte';
    import type { Me } from '../lib/types';
    import IndexNotice from '../shell/IndexNotice.svelte';
    import Avatar from '../ui/Avatar.svelte';
    import Button from '../ui/Button.svelte';
    import Empty from '../ui/Empty.svelte';
    import PageHeader from '../ui/PageHeader.svelte';
    import Tabs from '../ui/Tabs.svelte';
    import Feed from './feed/Feed.svelte';
    import Suggestions from './feed/Suggestions.svelte';
    import Summary from './feed/Summary.svelte';
    import { openThanks } from './thanks/thanks.svelte';

    let { me }: { me: Me } = $props();

    const FILTERS = ['everyone', 'department', 'me'] as const;
    const filter = $derived(FILTERS.find((known) => known === route.query('filter')) ?? 'everyone');
    const hasSideColumn = new MediaQuery('min-width: 70rem');
</script>

<PageHeader title={t('nav.home')} hidden />
<div class="home">
    <div class="side stack">
        <Summary {me} />
        {#if hasSideColumn.current}<Suggestions userId={me.person.id} />{/if}
    </div>
    <div class="feed stack tight">
        <button type="button" class="composer row" onclick={() => openThanks()}>
            <Avatar user={me.person} size={36} />
            <span class="grow muted">{t('home.prompt')}</span>
            <span class="heart"><Heart size={18} /></span>
        </button>
        <IndexNotice />
        <Tabs
            label={t('feed.filter')}
            tabs={FILTERS.map((value) => ({ value, label: t(`feed.${value}`) }))}
            bind:value={() => filter, (next) => navigate('#/home', { filter: next }, { replace: true })}
        >
            <Feed query={{ filter }}>
                {#snippet empty()}
                    {#if filter === 'department' && !me.person.department}
                        <Empty title={t('feed.noDepartment')} text={t('feed.noDepartmentText')}>
                            <Button href="#/profile?tab=settings">{t('profile.edit')}</Button>
                        </Empty>
                    {:else}
                        <Empty icon={Heart} title={t('feed.empty')} text={t('feed.emptyText')}>
                            <Button variant="primary" onclick={() => openThanks()}>{t('feed.start')}</Button>
                        </Empty>
                    {/if}
                {/snippet}
            </Feed>
        </Tabs>
    </div>
</div>

<style>
    .home {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        align-items: start;
        gap: var(--space-3);
    }
    .composer {
        padding: 0.625rem var(--space-4) 0.625rem var(--space-3);
        border: 1px solid var(--border);
        border-radius: var(--radius-lg);
        background: var(--surface);
        box-shadow: var(--shadow);
        text-align: start;
    }
    .composer:hover {
        border-color: var(--border-strong);
    }
    .heart {
        display: grid;
        color: var(--accent);
    }
    @media (min-width: 70rem) {
        .home {
            grid-template-columns: minmax(0, 1fr) 19rem;
            gap: var(--space-6);
        }
        .feed {
            grid-area: 1 / 1;
        }
        .side {
            position: sticky;
            top: var(--space-6);
            grid-area: 1 / 2;
        }
        .composer {
            padding: var(--space-4) 1.25rem;
        }
    }
</style>
