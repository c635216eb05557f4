<!-- @component Colleagues whom the user may want to thank, each with a button that opens the form for them. -->
<script lang="ts">
    import Heart from '@lucide/svelte/icons/heart';
    import { t } from '../../lib/i18n.svelte';
    import { Resource } from '../../lib/loading.svelte';
    import Avatar from '../../ui/Avatar.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import { openThanks, suggestColleagues } from '../thanks/thanks.svelte';

    let { userId }: { userId: string } = $props();

    const id = $derived(userId);
    const colleagues = new Resource(() => suggestColleagues(id));
</script>

{#if colleagues.value?.length}
    <Card>
        <h2 class="small muted">{t('home.suggestions')}</h2>
        <ul class="stack">
            {#each colleagues.value.slice(0, 5) as user (user.id)}
                <li class="row">
                    <Avatar {user} size={34} />
                    <div class="grow">
                        <a class="name plain-link truncate" href="#/people/{user.id}">{user.name}</a>
                        <p class="small muted truncate">{user.department || user.email}</p>
                    </div>
                    <Button
                        small
                        icon={Heart}
                        label={t('thanks.to', { name: user.name })}
                        onclick={() => openThanks([user])}
                    />
                </li>
            {/each}
        </ul>
    </Card>
{/if}

<style>
    h2 {
        font-weight: 500;
    }
    ul {
        gap: var(--space-3);
        line-height: 1.35;
    }
    .name {
        display: block;
        font-size: 0.875rem;
        font-weight: 600;
    }
</style>
