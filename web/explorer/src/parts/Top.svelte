<script lang="ts">
    import { live } from '../node/live.svelte';
    import { permissions } from '../node/permissions.svelte';
    import { messageOf } from '../node/rpc';
    import { here } from '../route.svelte';
    import { ACCEPTED, find } from '../search';
    import { formatInteger } from '../../../shared/numbers';

    let typed = $state('');
    let problem = $state('');
    let searching = $state(false);

    $effect(() => {
        void here.route;
        [typed, problem] = ['', ''];
    });

    $effect(() => {
        if (live.state === 'live') void permissions.load();
    });

    async function search(event: SubmitEvent) {
        event.preventDefault();
        problem = '';
        searching = true;
        try {
            location.hash = await find(typed);
        } catch (error) {
            problem = messageOf(error);
        }
        searching = false;
    }
</script>

<header class="top">
    <a class="home" href="#/" aria-label="Otento, home">
        <svg viewBox="0 0 32 32" aria-hidden="true">
            <path d="M5 20a11 11 0 0 1 22 0z" /><path class="horizon" d="M3 25h26" />
        </svg>
        <span>Otento</span>
    </a>
    <form class="search" role="search" onsubmit={search}>
        <input
            type="search"
            aria-label="Search: {ACCEPTED}"
            placeholder="Block, transaction or address"
            autocomplete="off"
            autocapitalize="off"
            spellcheck="false"
            enterkeyhint="search"
            bind:value={typed}
            oninput={() => {
                problem = '';
            }}
            aria-invalid={problem !== ''}
            aria-describedby="search-problem"
        />
        <button type="submit" disabled={searching}>Search</button>
        <p class="problem" id="search-problem" role="alert">{problem}</p>
    </form>
    <nav aria-label="Pages">
        {#if permissions.value}
            <a href="#/organisations" aria-current={here.route.view === 'organisations' ? 'page' : undefined}>
                Organisations
            </a>
        {/if}
        <a href="#/abis" aria-current={here.route.view === 'abis' ? 'page' : undefined}>ABIs</a>
    </nav>
    <a
        class="state {live.state}"
        href={live.number === null ? '#/' : `#/block/${live.number}`}
        title="The newest block"
    >
        <span class="dot" aria-hidden="true"></span>
        {#if live.number !== null}<span class="sr">Newest block </span>{formatInteger(
                live.number,
            )}{:else}connecting{/if}
    </a>
</header>
