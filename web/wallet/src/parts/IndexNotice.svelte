<script lang="ts">
    import { get, wallet } from '../api.svelte';
    import { t } from '../messages.svelte';

    const POLL_MS = 3000;
    let behind = $state(false);

    async function check() {
        const status = await get<{ behind: boolean }>('/api/status').catch(() => ({ behind }));
        if (behind && !status.behind) wallet.changes++;
        behind = status.behind;
    }
    void check();
    $effect(() => {
        if (!behind) return undefined;
        const timer = setInterval(() => void check(), POLL_MS);
        return () => {
            clearInterval(timer);
        };
    });
</script>

{#if behind}<p class="notice" role="status">{t('behind')}</p>{/if}
