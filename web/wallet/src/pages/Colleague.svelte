<!-- @component A colleague's profile. -->
<script lang="ts">
    import Heart from '@lucide/svelte/icons/heart';
    import Send from '@lucide/svelte/icons/send';
    import { getIfFound } from '../lib/api';
    import { t } from '../lib/i18n.svelte';
    import { Resource } from '../lib/loading.svelte';
    import { wallet } from '../lib/state.svelte';
    import type { User } from '../lib/types';
    import Badge from '../ui/Badge.svelte';
    import Button from '../ui/Button.svelte';
    import Empty from '../ui/Empty.svelte';
    import Loaded from '../ui/Loaded.svelte';
    import PageHeader from '../ui/PageHeader.svelte';
    import ProfileHeader from './profile/ProfileHeader.svelte';
    import Recognition from './profile/Recognition.svelte';
    import { openThanks } from './thanks/thanks.svelte';

    let { id }: { id: string } = $props();

    const resource = new Resource(() => getIfFound<User>('/api/profile', { person: id }));
</script>

<div class="narrow stack loose">
    {#if !resource.value}<PageHeader title={t('nav.people')} back="#/people" />{/if}
    <Loaded {resource}>
        {#snippet children(user)}
            {#if user}
                <ProfileHeader {user}>
                    {#if user.id === wallet.me?.person.id}
                        <Button href="#/profile?tab=settings">{t('profile.edit')}</Button>
                    {:else if user.active}
                        <Button variant="primary" icon={Heart} onclick={() => openThanks([user])}>
                            {t('thanks.open')}
                        </Button>
                        <Button icon={Send} href="#/pay?to={user.id}">{t('nav.pay')}</Button>
                    {:else}
                        <Badge>{t('profile.inactive')}</Badge>
                    {/if}
                </ProfileHeader>
                <Recognition userId={user.id} />
            {:else}
                <Empty title={t('picker.none')} />
            {/if}
        {/snippet}
    </Loaded>
</div>
