<script lang="ts">
    import { get, post, errorMessage, wallet } from '../api.svelte';
    import { t } from '../messages.svelte';

    interface Token {
        name: string;
        scopes: string;
        atMs: number;
    }
    const SCOPES = ['read', 'pay', 'bonus'] as const;
    const id = $props.id();

    let tokens = $state.raw<Token[]>([]);
    let name = $state('');
    let scopes = $state<string[]>(['read']);
    let newToken = $state('');
    let problem = $state('');
    let code = $state('');

    const load = async () => {
        tokens = await get<Token[]>('/api/tokens');
        code = (await get<{ code: string }>('/api/chat/code')).code;
    };
    $effect(() => {
        void load();
    });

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
            newToken = (await post<{ token: string }>('/api/tokens', { name, scopes })).token;
            name = '';
        });
    }
</script>

<h1>{wallet.me?.person.name}</h1>
<p class="muted">{wallet.me?.person.email}</p>
<section class="panel">
    <h2>{t('chat')}</h2>
    <p>{t('chatHelp')}</p>
    <p><code>link {code}</code></p>
</section>
<form class="panel tokens" onsubmit={createToken}>
    <h2>{t('tokens')}</h2>
    <p class="muted">{t('tokensHelp')}</p>
    <ul>
        {#each tokens as token (token.name)}
            <li>
                {token.name} <span class="muted">{token.scopes}</span>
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
    <button type="submit">{t('createToken')}</button>
    <p role="status">
        {#if newToken}<code>{newToken}</code>{/if}{problem}
    </p>
</form>
