<!-- @component A group of radio buttons that look like chips. -->
<script lang="ts" generics="Value extends string">
    import type { Snippet } from 'svelte';

    interface Props {
        label: string;
        value: Value;
        /** `name` replaces the label for screen readers. */
        options: { value: Value; label: string; name?: string; lang?: string }[];
        hideLabel?: boolean;
        /** Shown after the last chip. */
        children?: Snippet;
    }
    let { label, value = $bindable(), options, hideLabel = false, children }: Props = $props();
    const name = $props.id();
</script>

<fieldset>
    <legend class={hideLabel ? 'visually-hidden' : 'label'}>{label}</legend>
    <div class="row tight wrap">
        {#each options as option (option.value)}
            <label lang={option.lang}>
                <input type="radio" {name} value={option.value} aria-label={option.name} bind:group={value} />
                {option.label}
            </label>
        {/each}
        {@render children?.()}
    </div>
</fieldset>

<style>
    .label {
        margin-bottom: 0.375rem;
    }
    label {
        position: relative;
        display: inline-flex;
        align-items: center;
        justify-content: center;
        min-width: 3rem;
        min-height: calc(var(--control-height) - 0.25rem);
        padding: 0 0.875rem;
        border: 1px solid var(--border-strong);
        border-radius: var(--radius-full);
        background: var(--surface);
        font-size: 0.875rem;
        font-weight: 500;
    }
    input[type='radio'] {
        position: absolute;
        inset: 0;
        width: 100%;
        height: 100%;
        border-radius: inherit;
        appearance: none;
        cursor: pointer;
    }
    label:has(:checked) {
        border-color: var(--accent);
        background: var(--accent-soft);
        box-shadow: inset 0 0 0 1px var(--accent);
        color: var(--accent);
    }
    @media (forced-colors: active) {
        label:has(:checked) {
            border-width: 3px;
        }
    }
</style>
