<script lang="ts">
    import { clockSeconds } from '../../shared/time';
    import { fleet, spansOf } from './fleet.svelte';

    const LENGTHS: [string, number][] = [
        ['10 minutes', 600_000],
        ['1 hour', 3_600_000],
        ['1 day', 86_400_000],
    ];
    let length = $state(600_000);

    const now = $derived(fleet.response?.nowMs ?? 0);
    // If the history is shorter than the selected range, stretch it to the full width.
    const start = $derived(Math.max(now - length, Math.min(fleet.response?.sinceMs ?? 0, now - 30_000)));
    const names = $derived([
        ...new Set([
            ...(fleet.response?.status.nodes ?? []).map((node) => node.name),
            ...(fleet.response?.history ?? []).map((change) => change.node),
        ]),
    ]);
    const rows = $derived(
        names
            .map((name) => ({ name, spans: spansOf(fleet.response?.history ?? [], name, start, now) }))
            .filter((row) => row.spans.length > 0),
    );
    const share = (time: number) => (100 * (time - start)) / (now - start);
    const spoken = (spans: { state: string; from: number }[]) =>
        spans.map((span) => `${span.state} from ${clockSeconds(span.from)}`).join(', ');
</script>

<section class="panel history">
    <div class="history-head">
        <h2 id="history">States over time</h2>
        <div class="steps" role="group" aria-label="Time range">
            {#each LENGTHS as [name, value] (value)}
                <button
                    type="button"
                    aria-pressed={length === value}
                    onclick={() => {
                        length = value;
                    }}
                >
                    {name}
                </button>
            {/each}
        </div>
    </div>
    <ul aria-labelledby="history">
        {#each rows as { name, spans } (name)}
            <li>
                <span class="name">{name}</span>
                <svg viewBox="0 0 100 10" preserveAspectRatio="none" role="img" aria-label="{name}: {spoken(spans)}">
                    {#each spans as { state, from, to } (from)}
                        <rect
                            class={state.replace(' ', '-')}
                            x={share(from)}
                            width={Math.max(share(to) - share(from), 0.2)}
                            height="10"
                        >
                            <title>{state}, {clockSeconds(from)} to {clockSeconds(to)}</title>
                        </rect>
                    {/each}
                </svg>
            </li>
        {/each}
    </ul>
    <p class="axis muted"><span>{clockSeconds(start)}</span><span>{clockSeconds(now)}</span></p>
    <p class="legend muted">
        {#each ['in sync', 'starting', 'leaving', 'ended'] as state (state)}<span>
                <i class={state.replace(' ', '-')}></i>{state}
            </span>{/each}
    </p>
</section>
