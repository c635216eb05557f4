<script lang="ts">
    import type { User } from '../api.svelte';
    import { t } from '../messages.svelte';

    // Duplicates can share a name and an address, so administrators also see the start of the ID.
    let { user, withId = false }: { user: User; withId?: boolean } = $props();

    const details = $derived([
        user.email,
        withId || !user.email ? user.id.slice(0, 8) : '',
        user.email && !user.emailVerified ? t('unverified') : '',
        user.mergedInto ? t('merged') : user.active ? '' : t('disabled'),
    ]);
</script>

{user.name} <span class="muted">{details.filter(Boolean).join(' · ')}</span>
