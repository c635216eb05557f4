<script lang="ts">
    // Shows decoded values by name, with arrays and structs nested. Long lists are truncated and show their length.
    import type { Value } from '../abi/decode';
    import { plural } from '../../../shared/numbers';
    import { cut, printable } from '../../../shared/plain';
    import Id from './Id.svelte';
    import LongText from './LongText.svelte';
    import Values from './Values.svelte';

    const STEP = 50;
    let { values }: { values: Value[] } = $props();
    let limit = $state(STEP);
</script>

<dl class="values">
    {#each values.slice(0, limit) as { name, type, text, address, parts }}
        <div class={{ deep: parts && parts.length > 0 }}>
            <dt>
                {#if name}<bdi>{cut(printable(name), 100)}</bdi>
                {/if}<span class="type">{type}</span>
            </dt>
            <dd>
                {#if parts && parts.length > 0}<Values values={parts} />
                {:else if parts}<span class="muted">empty</span>
                {:else if address}<Id kind="address" value={address} full />
                {:else if text}<LongText {text} mono={type !== 'string'} />
                {:else}<span class="muted">empty text</span>{/if}
            </dd>
        </div>
    {/each}
</dl>
{#if values.length > limit}
    <button
        type="button"
        onclick={() => {
            limit += 10 * STEP;
        }}
    >
        Show more of {plural(values.length, 'value')}
    </button>
{/if}
