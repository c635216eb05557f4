<script lang="ts">
    import { startAdding, adding } from './adding.svelte';
    import { startLive } from './node/live.svelte';
    import { messageOf } from './node/rpc';
    import Unreachable from './parts/Unreachable.svelte';
    import Notice from './parts/Notice.svelte';
    import Top from './parts/Top.svelte';
    import { here } from './route.svelte';
    import Home from './views/Home.svelte';

    let inspect = $state.raw<typeof import('./inspect') | null>(null);
    let problem = $state('');
    let over = $state(false);
    let main: HTMLElement;
    let first = true;

    startLive();

    async function fetchInspect() {
        problem = '';
        try {
            inspect = await import('./inspect');
        } catch (error) {
            problem = messageOf(error);
        }
    }

    $effect(() => {
        if (!inspect && (adding.current || !['home', 'unknown'].includes(here.route.view))) void fetchInspect();
    });

    $effect(() => {
        void here.route;
        if (!first) {
            scrollTo(0, 0);
            // Screen readers announce the new view, and keyboard navigation starts there.
            main.focus({ preventScroll: true });
        }
        first = false;
    });

    const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes('Files') ?? false;

    function dragover(event: DragEvent) {
        if (!hasFiles(event)) return;
        event.preventDefault();
        over = true;
    }

    function drop(event: DragEvent) {
        over = false;
        if (!hasFiles(event)) return;
        event.preventDefault();
        const shown = here.route.view === 'address' ? here.route.value : null;
        startAdding(adding.current?.address ?? shown, [...event.dataTransfer!.files]);
    }
</script>

<svelte:window
    ondragover={dragover}
    ondrop={drop}
    ondragleave={(event) => {
        if (!event.relatedTarget) over = false;
    }}
/>

<Top />
<main bind:this={main} tabindex="-1">
    {#key here.route}
        {#if here.route.view === 'home'}
            <Home />
        {:else if here.route.view === 'unknown'}
            <h1>Page not found</h1>
            <Notice>
                This URL is not a page of the explorer. Search above, or go to <a href="#/">the newest blocks</a>.
            </Notice>
        {:else if inspect}
            {#if here.route.view === 'block'}<inspect.Block id={here.route.value} />
            {:else if here.route.view === 'tx'}<inspect.Transaction hash={here.route.value} />
            {:else if here.route.view === 'address'}<inspect.Address address={here.route.value} />
            {:else if here.route.view === 'organisations'}<inspect.Organisations />
            {:else}<inspect.Abis />{/if}
        {:else if problem}
            <h1>Not loaded</h1>
            <Notice retry={fetchInspect}>This part of the page could not be loaded: {problem}</Notice>
        {/if}
    {/key}
</main>
<footer>
    <p>The node serves this page itself. The page contacts no other server.</p>
    <p><a href="./licences.txt">Licences</a></p>
</footer>
<Unreachable />
{#if over}<div class="drop" aria-hidden="true"><p>Drop the ABI here</p></div>{/if}
{#if inspect && adding.current}
    {#key adding.current}<inspect.AbiDialog addition={adding.current} />{/key}
{/if}
