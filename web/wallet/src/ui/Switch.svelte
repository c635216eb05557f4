<!-- @component A labeled setting that is on or off. -->
<script lang="ts">
    interface Props {
        label: string;
        checked: boolean;
        hint?: string;
        disabled?: boolean;
    }
    let { label, checked = $bindable(), hint, disabled = false }: Props = $props();
    const id = $props.id();
</script>

<div class="row between">
    <div class="grow">
        <label for={id}>{label}</label>
        {#if hint}<p id="{id}-hint" class="small muted">{hint}</p>{/if}
    </div>
    <input
        {id}
        type="checkbox"
        role="switch"
        aria-describedby={hint ? `${id}-hint` : undefined}
        {disabled}
        bind:checked
    />
</div>

<style>
    label {
        font-weight: 500;
    }
    input[role='switch'] {
        flex: none;
        width: 2.625rem;
        height: 1.5rem;
        padding: 0.1875rem;
        border-radius: var(--radius-full);
        background: var(--border-control);
        appearance: none;
        cursor: pointer;
    }
    input::before {
        display: block;
        width: 1.125rem;
        height: 1.125rem;
        border-radius: 50%;
        outline: 1px solid transparent;
        background: var(--surface);
        content: '';
        transition: translate 0.15s;
    }
    input[role='switch']:checked {
        background: var(--accent);
    }
    input:checked::before {
        translate: 1.125rem;
    }
    input:disabled {
        opacity: 0.4;
        cursor: not-allowed;
    }
</style>
