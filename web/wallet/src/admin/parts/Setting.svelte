<!-- @component A row with an explanation and the button that acts on it. -->
<script lang="ts">
    import type { Snippet } from 'svelte';

    let { title, text, children }: { title: string; text: string; children: Snippet } = $props();
</script>

<li class="row wrap between">
    <div>
        <h3>{title}</h3>
        <p class="small muted">{text}</p>
    </div>
    {@render children()}
</li>

<style>
    div {
        flex: 1 1 auto;
    }
</style>
