<!-- @component Links to sibling pages that look like tabs. They scroll sideways if they do not fit. -->
<script lang="ts">
    import Badge from './Badge.svelte';

    interface Props {
        label: string;
        links: { href: string; label: string; current: boolean; count?: number }[];
    }
    let { label, links }: Props = $props();

    function reveal(link: HTMLElement) {
        const list = link.parentElement as HTMLElement;
        list.scrollLeft = link.offsetLeft - (list.clientWidth - link.clientWidth) / 2;
    }
</script>

<nav class="tabs" aria-label={label}>
    {#each links as link (link.href)}
        <a href={link.href} aria-current={link.current ? 'page' : undefined} {@attach link.current && reveal}>
            {link.label}
            {#if link.count}<Badge tone="accent">{link.count}</Badge>{/if}
        </a>
    {/each}
</nav>
