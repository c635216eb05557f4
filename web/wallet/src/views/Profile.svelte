<script lang="ts">
    import { get, post, errorMessage, wallet } from '../api.svelte';
    import { language, t } from '../messages.svelte';
    import { profileText } from './profile-messages';

    interface Token {
        name: string;
        scopes: string;
        atMs: number;
        expiresMs: number;
    }
    interface ChatLink {
        account: string;
        name: string;
    }
    const LIFETIMES_DAYS = [7, 30, 90, 365];
    const SCOPES = ['read', 'pay', 'bonus'] as const;
    const id = $props.id();

    let tokens = $state.raw<Token[]>([]);
    let links = $state.raw<ChatLink[]>([]);
    let days = $state(90);
    let name = $state('');
    let scopes = $state<string[]>(['read']);
    let newToken = $state('');
    let problem = $state('');
    let code = $state('');

    const load = async () => {
        tokens = await get<Token[]>('/api/tokens');
        links = await get<ChatLink[]>('/api/chat/links');
        code = (await get<{ code: string }>('/api/chat/code')).code;
    };
    $effect(() => {
        load().catch((error: unknown) => {
            problem = errorMessage(error);
        });
    });

    function expiry({ expiresMs }: Token) {
        if (expiresMs === 0) return profileText().neverExpires;
        if (expiresMs <= Date.now()) return profileText().expired;
        return profileText().expires(new Date(expiresMs).toLocaleDateString(language()));
    }

    async function act(work: () => Promise<unknown>) {
        [problem, newToken] = ['', ''];
        try {
            await work();
            await load();
        } catch (error) {
            problem = errorMessage(error);
        }
    }
    function createToken(event: SubmitEvent) {
        event.preventDefault();
        void act(async () => {
            newToken = (await post<{ token: string }>('/api/tokens', { name, scopes, days })).token;
            name = '';
        });
    }
</script>

<h1>{wallet.me?.person.name}</h1>
<p class="muted">{wallet.me?.person.email}</p>
<section class="panel">
    <h2>{t('chat')}</h2>
    <p>{profileText().linkHelp}</p>
    <p><code>/{wallet.start?.coin.symbol.toLowerCase()} link {code}</code></p>
    <p class="muted">{profileText().codeHelp}</p>
    <ul>
        {#each links as link (link.account)}
            <li>
                {link.name} <span class="muted">{link.account}</span>
                <button type="button" onclick={() => act(() => post('/api/chat/unlink', { account: link.account }))}>
                    {profileText().unlink}
                </button>
            </li>
        {/each}
    </ul>
</section>
<form class="panel tokens" onsubmit={createToken}>
    <h2>{t('tokens')}</h2>
    <p class="muted">{t('tokensHelp')}</p>
    <ul>
        {#each tokens as token (token.name)}
            <li>
                {token.name} <span class="muted">{token.scopes} · {expiry(token)}</span>
                <button type="button" onclick={() => act(() => post('/api/tokens/revoke', { name: token.name }))}>
                    {t('revoke')}
                </button>
            </li>{/each}
    </ul>
    <label for="{id}-name">{t('name')}</label>
    <input id="{id}-name" type="text" required autocomplete="off" bind:value={name} />
    <fieldset>
        <legend>{t('scopes')}</legend>
        {#each SCOPES as scope (scope)}<label>
                <input type="checkbox" value={scope} bind:group={scopes} />
                {t(scope)}
            </label>{/each}
    </fieldset>
    <label for="{id}-days">{profileText().lifetime}</label>
    <select id="{id}-days" bind:value={days}>
        {#each LIFETIMES_DAYS as count (count)}<option value={count}>{profileText().days(count)}</option>{/each}
    </select>
    <button type="submit">{t('createToken')}</button>
    <p role="status">
        {#if newToken}<code>{newToken}</code>{/if}{problem}
    </p>
</form>
