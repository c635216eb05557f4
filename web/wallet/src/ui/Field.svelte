<!-- @component A labeled input. With `rows` it is a text area, and with `options` a select. -->
<script lang="ts">
    import type { HTMLInputAttributes } from 'svelte/elements';

    interface Props extends Omit<HTMLInputAttributes, 'value'> {
        label: string;
        value: string;
        hideLabel?: boolean;
        hint?: string;
        error?: string;
        /** A unit that is shown inside the input, such as the coin's symbol. */
        suffix?: string;
        rows?: number;
        options?: { value: string; label: string }[];
    }
    let { label, value = $bindable(), hideLabel, hint, error, suffix, rows, options, ...rest }: Props = $props();

    const id = $props.id();
    const attributes = $derived<Record<string, unknown>>({
        id,
        'aria-describedby': error || hint ? `${id}-note` : undefined,
        'aria-invalid': error ? true : undefined,
        ...rest,
    });
</script>

<div class="field">
    <label for={id} class={hideLabel ? 'visually-hidden' : 'label'}>{label}</label>
    {#if options}
        <select bind:value {...attributes}>
            {#each options as option (option.value)}<option value={option.value}>{option.label}</option>{/each}
        </select>
    {:else if rows}
        <textarea {rows} bind:value {...attributes}></textarea>
    {:else}
        <div class="control">
            <input
                type="text"
                autocomplete="off"
                style:padding-right={suffix ? `${suffix.length + 4}ch` : undefined}
                bind:value
                {...attributes}
            />
            {#if suffix}<span class="suffix muted small">{suffix}</span>{/if}
        </div>
    {/if}
    {#if error}
        <p id="{id}-note" class="small error" role="alert">{error}</p>
    {:else if hint}
        <p id="{id}-note" class="small muted">{hint}</p>
    {/if}
</div>

<style>
    .field {
        display: flex;
        flex-direction: column;
        gap: 0.375rem;
        min-width: 0;
    }
    .control {
        position: relative;
        display: flex;
        align-items: center;
    }
    .suffix {
        position: absolute;
        right: var(--space-3);
        pointer-events: none;
    }
    .error {
        color: var(--bad);
    }
</style>
