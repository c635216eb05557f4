<script lang="ts">
    import { ApiError, errorMessage } from '../api.svelte';

    let { href, label }: { href: string; label: string } = $props();
    let problem = $state('');

    /** Fetches the file first, because a plain download would not show why the wallet has no proof yet. */
    async function download() {
        problem = '';
        try {
            const response = await fetch(href);
            if (!response.ok) {
                throw new ApiError(response, await response.json().catch(() => null));
            }
            const link = document.createElement('a');
            link.href = URL.createObjectURL(new Blob([await response.blob()], { type: 'application/octet-stream' }));
            link.download = /filename="(.*)"/.exec(response.headers.get('content-disposition') ?? '')?.[1] ?? '';
            link.click();
            setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
        } catch (error) {
            problem = errorMessage(error);
        }
    }
</script>

<button type="button" class="link" onclick={download}>{label}</button>
{#if problem}<span class="problem" role="alert">{problem}</span>{/if}
