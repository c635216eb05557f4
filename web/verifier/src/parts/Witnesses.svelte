<script lang="ts">
    import { formatInteger } from '../../../shared/numbers';
    import { ago } from '../../../shared/time';
    import { CLOCK_SKEW_MAX_S } from '../check/checkpoint';
    import type { Verified } from '../check/verify';
    import { dateText, displayed, selected, t } from '../text/language.svelte';
    import Fact from './Fact.svelte';

    /** The last second that a JavaScript date can hold. */
    const TIME_MAX_S = 8.64e12;

    let { verified }: { verified: Verified } = $props();
    const nowMs = Date.now();

    const ageText = (timeS: number) =>
        timeS > nowMs / 1000 + CLOCK_SKEW_MAX_S ? t('future') : ago(timeS * 1000, nowMs, selected.language);
</script>

<section class="panel">
    <h2>{t('checkpoint')}</h2>
    <dl class="facts">
        <Fact label={t('log')} mono>{displayed(verified.origin)}</Fact>
        <Fact label={t('covers')}>{t('blocksUpTo', { number: formatInteger(verified.lastBlock) })}</Fact>
        {#each verified.witnesses as { name, keyName, timeS, isMember } (name)}
            <Fact label={displayed(name)}>
                {#if timeS === null}{t('notSigned')}
                {:else}{dateText(Math.min(timeS, TIME_MAX_S) * 1000)} <span class="whole">({ageText(timeS)})</span>{/if}
                <span class="text muted">{isMember ? t('member') : `${t('witness')} · ${displayed(keyName)}`}</span>
            </Fact>
        {/each}
    </dl>
</section>
