<script lang="ts">
    import type { Activity } from '../actions.svelte';

    let { activity }: { activity: Activity } = $props();
</script>

<p role="status" class={{ 'action-status': true, problem: activity.failed }}>{activity.status}</p>
