<!-- @component A user's avatar and name, with the details that tell namesakes apart. -->
<script lang="ts">
    import { userDetails } from '../lib/format';
    import type { User } from '../lib/types';
    import Avatar from './Avatar.svelte';

    let { user, withId = false, size = 36 }: { user: User; withId?: boolean; size?: number } = $props();
</script>

<span class="row person">
    <Avatar {user} {size} />
    <span class="grow">
        <strong><bdi>{user.name}</bdi></strong>
        <span class="details small muted">{userDetails(user, withId)}</span>
    </span>
</span>

<style>
    .person {
        line-height: 1.35;
        text-align: start;
    }
    .details {
        display: block;
    }
</style>
