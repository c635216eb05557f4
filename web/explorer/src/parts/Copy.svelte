<script lang="ts">
    let { text, what }: { text: string; what: string } = $props();
    let copied = $state(false);

    async function copy() {
        if (navigator.clipboard) await navigator.clipboard.writeText(text);
        else copyOldWay();
        copied = true;
        setTimeout(() => {
            copied = false;
        }, 1500);
    }

    /** Copies without the Clipboard API, which browsers offer only over HTTPS or on localhost. */
    function copyOldWay() {
        const field = document.createElement('textarea');
        field.value = text;
        document.body.append(field);
        field.select();
        document.execCommand('copy');
        field.remove();
    }
</script>

<button
    type="button"
    class="copy"
    onclick={copy}
    aria-label={copied ? `Copied the ${what}` : `Copy the ${what}`}
    title="Copy"
>
    <svg viewBox="0 0 16 16" aria-hidden="true">
        {#if copied}<path d="M3 8.5l3.5 3.5L13 4.5" />{:else}<path d="M5.5 5.5h8v8h-8zM10.5 5.5v-3h-8v8h3" />{/if}
    </svg>
</button>
