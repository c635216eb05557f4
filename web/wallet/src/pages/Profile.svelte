<!-- @component The user's own profile, settings and connections. -->
<script lang="ts">
    import LogOut from '@lucide/svelte/icons/log-out';
    import { Action } from '../lib/action.svelte';
    import { t } from '../lib/i18n.svelte';
    import { navigate, route } from '../lib/router.svelte';
    import { logOut } from '../lib/session';
    import type { Me } from '../lib/types';
    import ActionStatus from '../ui/ActionStatus.svelte';
    import Button from '../ui/Button.svelte';
    import Tabs from '../ui/Tabs.svelte';
    import ChatLinks from './profile/ChatLinks.svelte';
    import NotificationSettings from './profile/NotificationSettings.svelte';
    import Preferences from './profile/Preferences.svelte';
    import ProfileForm from './profile/ProfileForm.svelte';
    import ProfileHeader from './profile/ProfileHeader.svelte';
    import Recognition from './profile/Recognition.svelte';
    import Tokens from './profile/Tokens.svelte';

    let { me }: { me: Me } = $props();

    const TABS = ['activity', 'settings', 'connections'] as const;
    const tab = $derived(TABS.find((known) => known === route.query('tab')) ?? 'activity');
    const action = new Action();

    async function leave() {
        await logOut();
        navigate('#/home');
    }
</script>

<div class="narrow stack">
    <ProfileHeader user={me.person}>
        <Button small icon={LogOut} busy={action.busy} onclick={() => action.run(leave)}>{t('profile.logOut')}</Button>
    </ProfileHeader>
    <ActionStatus {action} />
    <Tabs
        label={t('nav.profile')}
        tabs={TABS.map((value) => ({ value, label: t(`profile.${value}`) }))}
        bind:value={() => tab, (next) => navigate('#/profile', { tab: next }, { replace: true })}
    >
        {#if tab === 'activity'}
            <Recognition userId={me.person.id} />
        {:else}
            {#if tab === 'settings'}
                <ProfileForm user={me.person} />
                <Preferences />
                <NotificationSettings />
            {:else}
                <ChatLinks />
                <Tokens />
            {/if}
            <p class="links row wrap small">
                <a href="#/status">{t('status.title')}</a>
                <a href="./openapi.json">{t('profile.api')}</a>
                <a href="./licences.txt">{t('profile.licences')}</a>
            </p>
        {/if}
    </Tabs>
</div>

<style>
    .links {
        justify-content: center;
    }
    a {
        padding: var(--space-1);
        color: var(--text-muted);
    }
</style>
