<!-- @component Says whether an account is active, disabled or merged. -->
<script lang="ts">
    import type { User } from '../../lib/types';
    import Badge from '../../ui/Badge.svelte';
    import { t } from '../text';

    let { user }: { user: User } = $props();
</script>

<Badge tone={user.active ? 'good' : 'neutral'}>
    {t(user.mergedInto ? 'user.merged' : user.active ? 'user.active' : 'user.disabled')}
</Badge>
