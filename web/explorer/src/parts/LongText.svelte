<script lang="ts">
    // Shows untrusted text, truncated at first, with a button to show more.
    import { plural } from '../../../shared/numbers';
    import { printable } from '../../../shared/plain';

    let { text, mono = false }: { text: string; mono?: boolean } = $props();
    let limit = $state(600);
</script>

<bdi class={['text', { mono }]}>{printable(text.slice(0, limit))}{text.length > limit ? '…' : ''}</bdi>
{#if text.length > limit}
    <button
        type="button"
        class="link"
        onclick={() => {
            limit *= 20;
        }}
    >
        Show more of {plural(text.length, 'character')}
    </button>
{/if}
