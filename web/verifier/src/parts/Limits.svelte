<script lang="ts">
    import { formatInteger } from '../../../shared/numbers';
    import type { Verified } from '../check/verify';
    import { t } from '../text/language.svelte';

    let { verified }: { verified: Verified } = $props();
    const { subject, block } = $derived(verified);
</script>

<section class="panel">
    <h2>{t('notChecked')}</h2>
    <ul class="limits">
        {#if subject.kind === 'token'}<li>{t('limitSlot', { slot: subject.mappingSlot })}</li>{/if}
        {#if subject.kind === 'transaction' && subject.transfers.length > 0}<li>{t('limitEvents')}</li>{/if}
        {#if !verified.isAgeChecked}<li>{t('limitAge')}</li>{/if}
        <li>{t('limitLater', { number: formatInteger(block.number) })}</li>
        <li>{t('limitOwner')}</li>
        <li>{t('limitPolicy')}</li>
    </ul>
</section>
