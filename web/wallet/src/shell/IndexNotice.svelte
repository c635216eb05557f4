<!-- @component Warns while the wallet's index is behind the blockchain, and reloads the lists when it has caught up. -->
<script lang="ts">
    import { get } from '../lib/api';
    import { t } from '../lib/i18n.svelte';
    import { wallet } from '../lib/state.svelte';
    import Notice from '../ui/Notice.svelte';

    const POLL_MS = 3000;
    let behind = $state(false);

    async function check() {
        const status = await get<{ behind: boolean }>('/api/status').catch(() => ({ behind }));
        if (behind && !status.behind) {
            wallet.changes++;
        }
        behind = status.behind;
    }
    // Open pages do not poll, because thousands of them would load the nodes.
    $effect(() => {
        if (!wallet.offline) {
            void check();
        }
    });
    $effect(() => {
        const timer = behind ? setInterval(() => void check(), POLL_MS) : undefined;
        return () => clearInterval(timer);
    });
</script>

<svelte:document onvisibilitychange={() => document.hidden || check()} />

{#if behind}<Notice tone="warn">{t('state.behind')}</Notice>{/if}
