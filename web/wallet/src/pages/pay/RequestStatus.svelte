<!-- @component A payment request's status as a badge. -->
<script lang="ts">
    import { t } from '../../lib/i18n.svelte';
    import type { PaymentRequest } from '../../lib/types';
    import Badge from '../../ui/Badge.svelte';

    let { request }: { request: PaymentRequest } = $props();
    const TONES = { open: 'warn', paid: 'good', canceled: 'neutral' } as const;
</script>

{#if request.reusable && request.status === 'open'}
    <Badge tone="good">{t('request.timesPaid', { count: request.timesPaid })}</Badge>
{:else if request.reversed}
    <Badge>{t('request.reversed')}</Badge>
{:else}
    <Badge tone={TONES[request.status]}>{t(`request.${request.status}`)}</Badge>
{/if}
