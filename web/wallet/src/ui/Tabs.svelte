<!-- @component Tabs that switch the content below them. `children` shows the content of the selected tab. -->
<script lang="ts" generics="Value extends string">
    import { Tabs } from 'bits-ui';
    import type { Snippet } from 'svelte';

    interface Props {
        label: string;
        value: Value;
        tabs: { value: Value; label: string }[];
        children: Snippet;
    }
    let { label, value = $bindable(), tabs, children }: Props = $props();
</script>

<Tabs.Root class="stack" bind:value={() => value, (next) => (value = next as Value)}>
    <Tabs.List class="tabs" aria-label={label}>
        {#each tabs as tab (tab.value)}<Tabs.Trigger value={tab.value}>{tab.label}</Tabs.Trigger>{/each}
    </Tabs.List>
    {#each tabs as tab (tab.value)}
        <Tabs.Content value={tab.value} tabindex={-1}>
            {#if tab.value === value}<div class="stack">{@render children()}</div>{/if}
        </Tabs.Content>
    {/each}
</Tabs.Root>
