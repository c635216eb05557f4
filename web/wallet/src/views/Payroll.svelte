<script lang="ts">
    import Ago from '../../../shared/Ago.svelte';
    import { coins } from '../actions.svelte';
    import { get, errorMessage } from '../api.svelte';
    import { language, t } from '../messages.svelte';
    import Pager from '../parts/Pager.svelte';
    import PayrollBatch from '../parts/PayrollBatch.svelte';
    import PayrollUpload from '../parts/PayrollUpload.svelte';
    import { badgeOf, batchLink, type Batch } from '../payroll';

    // Without `batchName`, the page lists the batches.
    let { batchName }: { batchName: string } = $props();

    const PAGE = 20;
    let cursors = $state.raw<string[]>([]);
    let batches = $state.raw<Batch[] | null>(null);
    let problem = $state('');

    $effect(() => {
        if (batchName) return;
        get<Batch[]>('/api/admin/payrolls', { offset: cursors.at(-1) ?? '0' }).then(
            (response) => {
                [batches, problem] = [response, ''];
            },
            (error: unknown) => {
                problem = errorMessage(error);
            },
        );
    });
</script>

<h1>{t('payroll')}</h1>
{#if batchName}
    {#key batchName}<PayrollBatch name={batchName} />{/key}
{:else}
    <PayrollUpload
        onuploaded={({ name }) => {
            location.hash = batchLink(name);
            scrollTo(0, 0);
        }}
    />
    <section class="panel">
        <h2>{t('batches')}</h2>
        {#if problem}<p class="notice" role="alert">{problem}</p>{/if}
        <ol class="entries">
            {#each batches ?? [] as batch (batch.name)}
                <li>
                    <p>
                        <a href={batchLink(batch.name)}>{batch.name}</a>
                        <span class={badgeOf(batch.state)}>{t(`batch_${batch.state}`)}</span>
                    </p>
                    <p class="muted">
                        {t('peopleAndTotal', { people: batch.people, amount: coins(batch.total) })} · {batch.by} ·
                        <Ago time={batch.atMs} language={language()} />
                    </p>
                </li>
            {:else}{#if batches}<li class="empty">{t('noBatches')}</li>{/if}{/each}
        </ol>
        <Pager bind:cursors next={batches?.length === PAGE ? String(PAGE * (cursors.length + 1)) : ''} />
    </section>
{/if}
