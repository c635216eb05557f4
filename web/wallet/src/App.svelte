<script lang="ts">
    import { logIn, logOut, reconnect, refresh, errorMessage, wallet, watch } from './api.svelte';
    import Amount from './parts/Amount.svelte';
    import Entries from './parts/Entries.svelte';
    import Confirmation from './parts/Confirmation.svelte';
    import IndexNotice from './parts/IndexNotice.svelte';
    import Pay from './parts/Pay.svelte';
    import Audit from './views/Audit.svelte';
    import Profile from './views/Profile.svelte';
    import Admin from './views/Admin.svelte';
    import Payroll from './views/Payroll.svelte';
    import Status from './views/Status.svelte';
    import { changeLanguage, language, t, type MessageKey } from './messages.svelte';

    const VIEWS: { view: MessageKey; roles: string[] }[] = [
        { view: 'home', roles: ['user', 'auditor', 'admin'] },
        { view: 'history', roles: ['user', 'auditor', 'admin'] },
        { view: 'profile', roles: ['user', 'auditor', 'admin'] },
        { view: 'audit', roles: ['auditor', 'admin'] },
        { view: 'payroll', roles: ['admin'] },
        { view: 'administration', roles: ['admin'] },
    ];
    const RECONNECT_MS = 2000;

    let hash = $state(location.hash);
    let problem = $state('');
    const allowedViews = $derived(VIEWS.filter(({ roles }) => wallet.me && roles.includes(wallet.me.person.role)));
    // #/office is an alias that keeps bookmarks working.
    const currentHash = $derived(hash === '#/office' ? '#/administration' : hash.split('?')[0]);
    const batchName = $derived(new URLSearchParams(hash.split('?')[1]).get('batch') ?? '');
    const ledgerIsDown = $derived(wallet.me?.ledger === false);
    const view = $derived(
        hash === '#/status' ? 'status' : (allowedViews.find((one) => `#/${one.view}` === currentHash)?.view ?? 'home'),
    );

    void refresh().then(watch);
    $effect(() => {
        if (!wallet.offline && !ledgerIsDown) return undefined;
        const timer = setInterval(() => void reconnect(), RECONNECT_MS);
        return () => {
            clearInterval(timer);
        };
    });
    $effect(() => {
        document.documentElement.lang = language();
    });

    async function choose(person: string) {
        problem = '';
        await logIn(person).catch((error: unknown) => {
            problem = errorMessage(error);
        });
    }
</script>

<svelte:window
    onhashchange={() => {
        hash = location.hash;
    }}
/>
<svelte:head><title>{wallet.start?.coin.name ?? t('wallet')}</title></svelte:head>

<header class="top">
    <a class="home" href="#/home">
        <svg viewBox="0 0 32 32" aria-hidden="true">
            <path d="M5 20a11 11 0 0 1 22 0z" /><path class="horizon" d="M3 25h26" />
        </svg>
        <span>{wallet.start?.coin.name ?? t('wallet')}</span>
    </a>
    <nav aria-label={t('wallet')}>
        {#each allowedViews as one (one.view)}<a
                href="#/{one.view}"
                aria-current={view === one.view ? 'page' : undefined}
            >
                {t(one.view)}
            </a>{/each}
    </nav>
    <p class="self">
        {#if wallet.me}<span>{wallet.me.person.name}</span>
            <button type="button" class="link" onclick={logOut}>{t('logOut')}</button>{/if}
        <button type="button" class="link" onclick={changeLanguage} lang={language() === 'ja' ? 'en' : 'ja'}>
            {t('language')}
        </button>
    </p>
</header>
<main>
    {#if wallet.me}
        {#if wallet.me.paused}<p class="notice" role="status">{t('paused')}</p>{/if}
        {#if ledgerIsDown}<p class="notice" role="status">{t('ledgerDown')}</p>{/if}
        {#if view === 'home'}
            <section class="balance">
                <h1><span class="label">{t('balance')}</span> <Amount value={wallet.me.balance} /></h1>
                <p class="muted">{t('allowanceLeft')}: <Amount value={wallet.me.toGiveAway} /></p>
            </section>
            <div class="forms"><Pay /><Pay bonus /></div>
            <section class="panel">
                <h2>{t('bonuses')}</h2>
                <IndexNotice />
                <Entries path="/api/feed" />
            </section>
        {:else if view === 'history'}
            <h1>{t('history')}</h1>
            <IndexNotice />
            <p><a href="/api/history.csv" download>{t('exportCsv')}</a></p>
            <section class="panel"><Entries path="/api/history" /></section>
        {:else if view === 'status'}<Status />
        {:else if view === 'profile'}<Profile />
        {:else if view === 'audit'}<Audit />
        {:else if view === 'payroll'}<Payroll {batchName} />
        {:else if view === 'administration'}<Admin />{/if}
    {:else if !wallet.loggedOut}
        {#if view === 'status'}<Status />{:else if wallet.offline}<h1>{t('wallet')}</h1>{/if}
    {:else if wallet.start}
        <h1>{t('logInTitle')}</h1>
        {#if wallet.start.logIn === 'demo'}
            <p class="muted">{t('demo')}</p>
            <ul class="choose-self">
                {#each wallet.start.people as person (person.id)}
                    <li>
                        <button type="button" onclick={() => choose(person.id)}>
                            {person.name} <span class="muted">{t(person.role)}</span>
                        </button>
                    </li>{/each}
            </ul>
        {:else if wallet.start.logIn === 'openid'}<p><a class="button" href="/login">{t('logIn')}</a></p>
        {:else}<p>{t('noLogIn')}</p>{/if}
        <p role="alert" class="problem">{problem}</p>
    {/if}
    <Confirmation />
</main>
<footer>
    {#if !wallet.loggedOut}<p>
            <a href="#/status" aria-current={view === 'status' ? 'page' : undefined}>{t('status')}</a>
        </p>{/if}
    <p><a href="./openapi.json">API</a></p>
    <p><a href="./licences.txt">Licences</a></p>
</footer>
<div class="gone" role="status">
    {#if wallet.offline}<p>{t('offline')}</p>{/if}
</div>
