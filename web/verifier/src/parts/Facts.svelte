<script lang="ts">
    import { ether, formatInteger } from '../../../shared/numbers';
    import type { Verified } from '../check/verify';
    import { dateText, t } from '../text/language.svelte';
    import Fact from './Fact.svelte';

    const PAGE = 50;

    let { verified }: { verified: Verified } = $props();
    let shown = $state(PAGE);
    const { subject, block } = $derived(verified);
</script>

{#snippet units(amount: bigint)}
    <strong>{formatInteger(amount)}</strong> <span class="muted">{t('units')}</span>
{/snippet}

<section class="panel">
    <h2>{t(subject.kind)}</h2>
    <dl class="facts">
        {#if subject.kind === 'transaction'}
            <Fact label={t('hash')} mono>{subject.hash}</Fact>
            <Fact label={t('status')}>{t(subject.status)}</Fact>
            <Fact label={t('from')} mono>{subject.from}</Fact>
            <Fact label={t('to')} mono={subject.to !== null}>{subject.to ?? t('newContract')}</Fact>
            <Fact label={t('value')}>{ether(subject.value)}</Fact>
        {:else if subject.kind === 'account'}
            <Fact label={t('address')} mono>{subject.address}</Fact>
            <Fact label={t('balance')}>
                <strong>{ether(subject.balance)}</strong>
                {#if !subject.exists}<span class="muted">{t('absent')}</span>{/if}
            </Fact>
            <Fact label={t('nonce')}>{formatInteger(subject.nonce)}</Fact>
        {:else}
            <Fact label={t('holder')} mono>{subject.holder}</Fact>
            <Fact label={t('balance')}>{@render units(subject.balance)}</Fact>
            <Fact label={t('contract')}>
                <span class="mono">{subject.contract}</span>
                {#if !subject.isContract}<span class="problem">{t('notContract')}</span>{/if}
            </Fact>
            <Fact label={t('mappingSlot')}>{subject.mappingSlot}</Fact>
        {/if}
        <Fact label={t('block')}>{formatInteger(block.number)}</Fact>
        <Fact label={t('blockTime')}>{block.timeMs === null ? t('noTime') : dateText(block.timeMs)}</Fact>
        <Fact label={t('blockHash')} mono>{block.hash}</Fact>
    </dl>
</section>
{#if subject.kind === 'transaction' && subject.transfers.length > 0}
    <section class="panel">
        <h2>{t('transfers')}</h2>
        <ol class="transfers">
            {#each subject.transfers.slice(0, shown) as transfer, i (i)}
                <li>
                    <dl class="facts">
                        <Fact label={t('amount')}>{@render units(transfer.amount)}</Fact>
                        <Fact label={t('from')} mono>{transfer.from}</Fact>
                        <Fact label={t('to')} mono>{transfer.to}</Fact>
                        <Fact label={t('contract')} mono>{transfer.contract}</Fact>
                    </dl>
                </li>
            {/each}
        </ol>
        {#if shown < subject.transfers.length}
            <button
                type="button"
                onclick={() => {
                    shown *= 2;
                }}
            >
                {t('more', { count: formatInteger(subject.transfers.length - shown) })}
            </button>
        {/if}
    </section>
{/if}
