<!-- @component The top of a profile: picture, name, reading and department, with actions as children. -->
<script lang="ts">
    import type { Snippet } from 'svelte';
    import { coinName } from '../../lib/format';
    import type { User } from '../../lib/types';
    import Avatar from '../../ui/Avatar.svelte';

    let { user, children }: { user: User; children: Snippet } = $props();
</script>

<svelte:head><title>{user.name} · {coinName()}</title></svelte:head>

<div class="header row wrap">
    <div class="identity row">
        <Avatar {user} size={72} />
        <div class="grow">
            <h1><bdi>{user.name}</bdi></h1>
            {#if user.reading}<p class="small muted">{user.reading}</p>{/if}
            <p class="small muted">{[user.department, user.email].filter(Boolean).join(' · ')}</p>
        </div>
    </div>
    <div class="row tight wrap">{@render children()}</div>
</div>

<style>
    .header,
    .identity {
        gap: var(--space-4);
    }
    .identity {
        flex: 1 1 auto;
    }
</style>
