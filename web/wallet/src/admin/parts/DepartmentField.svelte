<!-- @component An input for a department, which suggests the existing ones. -->
<script lang="ts">
    import { get } from '../../lib/api';
    import { Resource } from '../../lib/loading.svelte';
    import type { Page } from '../../lib/types';
    import Field from '../../ui/Field.svelte';
    import { t } from '../text';

    let { value = $bindable(), hint, required }: { value: string; hint?: string; required?: boolean } = $props();

    const id = $props.id();
    const known = new Resource(() => get<Page<{ name: string }>>('/api/departments', { find: value.trim() }));
</script>

<Field label={t('column.department')} list={id} maxlength={100} {hint} {required} bind:value />
<datalist {id}>
    {#each known.value?.items ?? [] as { name } (name)}<option value={name}></option>{/each}
</datalist>
