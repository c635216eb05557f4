<script lang="ts">
    import { Rejection } from './check/rejection';
    import { readInput, roleOf, type Input, type Role } from './inputs';
    import { outcomeOf, type Outcome } from './outcome';
    import Facts from './parts/Facts.svelte';
    import Limits from './parts/Limits.svelte';
    import Source from './parts/Source.svelte';
    import Verdict from './parts/Verdict.svelte';
    import Witnesses from './parts/Witnesses.svelte';
    import { durationText, selected, t } from './text/language.svelte';

    const HOUR_S = 3_600;
    const AGE_DAYS = [1, 7, 30, 365];
    const LICENCES = document.querySelector<HTMLTemplateElement>('#licences')?.content.textContent;

    const inputs = $state<Record<Role, Input | null>>({ proof: null, policy: null });
    let ageMaxS = $state<number | null>(null);
    let outcome = $state.raw<Outcome>({ state: 'waiting', message: 'needBoth' });
    let isDragging = $state(false);
    const otherLanguage = $derived(selected.language === 'ja' ? 'en' : 'ja');

    $effect(() => {
        document.documentElement.lang = selected.language;
    });

    $effect(() => {
        // A verdict must never stay on the screen beside inputs that it does not describe.
        let isCurrent = true;
        outcome = { state: 'waiting', message: 'checking' };
        void outcomeOf(inputs.proof, inputs.policy, ageMaxS).then((result) => {
            if (isCurrent) {
                outcome = result;
            }
        });
        return () => {
            isCurrent = false;
        };
    });

    const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes('Files') ?? false;

    function dragover(event: DragEvent) {
        if (hasFiles(event)) {
            event.preventDefault();
            isDragging = true;
        }
    }

    async function drop(event: DragEvent) {
        isDragging = false;
        if (!hasFiles(event)) {
            return;
        }
        event.preventDefault();
        const files = [...event.dataTransfer!.files];
        const dropped = await Promise.all(files.slice(0, 2).map(readInput));
        if (new Set(dropped.map(roleOf)).size < files.length) {
            outcome = { state: 'unusable', rejection: new Rejection('file_count'), fileName: null };
            return;
        }
        for (const input of dropped) {
            inputs[roleOf(input)] = input;
        }
    }
</script>

<svelte:head><title>{t('title')} · Otento</title></svelte:head>
<svelte:window
    ondragover={dragover}
    ondrop={drop}
    ondragleave={(event) => {
        isDragging &&= event.relatedTarget !== null;
    }}
/>

<header class="top">
    <p class="home">
        <svg viewBox="0 0 32 32" aria-hidden="true">
            <path d="M5 20a11 11 0 0 1 22 0z" /><path class="horizon" d="M3 25h26" />
        </svg>
        Otento
    </p>
    <button
        type="button"
        lang={otherLanguage}
        onclick={() => {
            selected.language = otherLanguage;
        }}
    >
        {otherLanguage === 'ja' ? '日本語' : 'English'}
    </button>
</header>
<main>
    <div class="heading"><h1>{t('title')}</h1></div>
    <p class="muted">{t('introduction')}</p>
    <div class="sources">
        <Source role="proof" bind:input={inputs.proof} />
        <Source role="policy" bind:input={inputs.policy} />
    </div>
    <p class="age">
        <label for="age">{t('ageMax')}</label>
        <select id="age" bind:value={ageMaxS}>
            <option value={null}>{t('ageNone')}</option>
            <option value={HOUR_S}>{durationText(1, 'hour')}</option>
            {#each AGE_DAYS as days (days)}<option value={days * 24 * HOUR_S}>
                    {durationText(days, 'day')}
                </option>{/each}
        </select>
    </p>
    <div role="status"><Verdict {outcome} /></div>
    {#if outcome.state === 'valid'}
        <Facts verified={outcome.verified} />
        <Witnesses verified={outcome.verified} />
        <Limits verified={outcome.verified} />
    {/if}
</main>
<footer>
    <p>{t('footer')}</p>
    <details>
        <summary>{t('licences')}</summary>
        <p class="text" lang="en">{LICENCES}</p>
    </details>
</footer>
{#if isDragging}<div class="drop" aria-hidden="true"><p>{t('drop')}</p></div>{/if}
