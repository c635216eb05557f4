<script lang="ts">
    import { formatInteger } from '../../../shared/numbers';
    import type { Verified } from '../check/verify';
    import type { Outcome } from '../outcome';
    import { displayed, t } from '../text/language.svelte';

    let { outcome }: { outcome: Outcome } = $props();

    const SUMMARIES = {
        succeeded: 'validSucceeded',
        failed: 'validFailed',
        unrecorded: 'validTransaction',
        private: 'validTransaction',
        account: 'validBalance',
        token: 'validToken',
    } as const;

    const summaryOf = ({ subject, block }: Verified) =>
        t(SUMMARIES[subject.kind === 'transaction' ? subject.status : subject.kind], {
            number: formatInteger(block.number),
        });

    /** A valid proof of a failed payment must not look like a confirmation. */
    const needsCaution = ({ subject, hasOutsideWitness }: Verified) =>
        !hasOutsideWitness || (subject.kind === 'transaction' && subject.status !== 'succeeded');
</script>

{#if outcome.state === 'waiting'}
    <p class="verdict muted">{t(outcome.message)}</p>
{:else if outcome.state === 'valid'}
    <div class={['verdict', needsCaution(outcome.verified) ? 'caution' : 'good']}>
        <h2>{t('valid')}</h2>
        <p>{summaryOf(outcome.verified)}</p>
        {#if !outcome.verified.hasOutsideWitness}<p><strong>{t('noOutsideWitness')}</strong></p>{/if}
    </div>
{:else if outcome.state === 'internal'}
    <div class="verdict bad">
        <h2>{t('unusable')}</h2>
        <p>{t('internal', { error: outcome.error })}</p>
    </div>
{:else}
    <div class="verdict bad">
        <h2>{t(outcome.state)}</h2>
        {#if outcome.fileName !== null}<p><bdi>{displayed(outcome.fileName)}</bdi></p>{/if}
        <p>{t(outcome.rejection.code, outcome.rejection.values)}</p>
        <p class="muted">{t('code')}: <code>{outcome.rejection.code}</code></p>
    </div>
{/if}
