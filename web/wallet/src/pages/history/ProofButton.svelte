<!-- @component Downloads a proof, or says why the wallet has none yet. -->
<script lang="ts">
    import ShieldCheck from '@lucide/svelte/icons/shield-check';
    import { Action } from '../../lib/action.svelte';
    import { download } from '../../lib/api';
    import ActionStatus from '../../ui/ActionStatus.svelte';
    import Button from '../../ui/Button.svelte';

    let { path, label, quiet = false }: { path: string; label: string; quiet?: boolean } = $props();
    const action = new Action();
</script>

<Button
    variant={quiet ? 'ghost' : 'secondary'}
    small
    icon={ShieldCheck}
    busy={action.busy}
    onclick={() => action.run(() => download(path))}
>
    {label}
</Button>
{#if action.error}<div class="problem"><ActionStatus {action} /></div>{/if}

<style>
    .problem {
        width: 100%;
    }
</style>
