<!-- @component Links to the sections of a page, which the query field `tab` selects. -->
<script lang="ts" module>
    import { route } from '../../lib/router.svelte';

    /** Returns the section that the route names, or else the first one. */
    export const currentSection = <Name extends string>(names: readonly [Name, ...Name[]]) =>
        names.find((name) => name === route.query('tab')) ?? names[0];
</script>

<script lang="ts" generics="Name extends string">
    import { t } from '../text';

    interface Props {
        page: string;
        names: readonly [Name, ...Name[]];
        label: (name: Name) => string;
    }
    let { page, names, label }: Props = $props();
</script>

<nav aria-label={t('nav.sections')}>
    {#each names as name (name)}
        <a href="#/admin/{page}?tab={name}" aria-current={name === currentSection(names) || undefined}>{label(name)}</a>
    {/each}
</nav>

<style>
    nav {
        display: flex;
        align-self: flex-start;
        gap: 0.125rem;
        max-width: 100%;
        padding: 0.1875rem;
        border-radius: var(--radius);
        background: var(--sunken);
        overflow-x: auto;
        scrollbar-width: none;
    }
    a {
        flex: 1 0 auto;
        padding: var(--space-2) var(--space-4);
        border-radius: 0.5rem;
        color: var(--text-muted);
        font-size: var(--text-sm);
        font-weight: 600;
        text-align: center;
        text-decoration: none;
        outline-offset: -2px;
    }
    a:hover {
        color: var(--text);
    }
    a[aria-current] {
        background: var(--surface);
        box-shadow: 0 0 0 1px var(--border-strong);
        color: var(--text);
    }
    @media (max-width: 36rem) {
        nav {
            align-self: stretch;
        }
        a {
            padding: 0.625rem var(--space-2);
        }
    }
</style>
