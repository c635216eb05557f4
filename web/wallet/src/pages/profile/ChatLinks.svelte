<!-- @component Shows the code that links a chat account to the wallet, and the linked accounts. -->
<script lang="ts">
    import { Action } from '../../lib/action.svelte';
    import { get, post } from '../../lib/api';
    import { coinSymbol } from '../../lib/format';
    import { t } from '../../lib/i18n.svelte';
    import { Resource } from '../../lib/loading.svelte';
    import ActionStatus from '../../ui/ActionStatus.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import CopyField from '../../ui/CopyField.svelte';
    import Loaded from '../../ui/Loaded.svelte';

    const action = new Action();
    const resource = new Resource(() =>
        Promise.all([
            get<{ code: string }>('/api/chat/code'),
            get<{ account: string; name: string }[]>('/api/chat/links'),
        ]),
    );
    const unlink = (account: string) => action.run(() => post('/api/chat/unlink', { account }).then(resource.reload));
</script>

<Card title={t('chat.title')} description={t('chat.help')}>
    <Loaded {resource} rows={1}>
        {#snippet children([{ code }, links])}
            <CopyField text="/{coinSymbol().toLowerCase()} link {code}" />
            <p class="small muted">{t('chat.codeHelp')}</p>
            {#each links as { account, name } (account)}
                <div class="row">
                    <p class="grow"><strong>{name}</strong> <span class="small muted">{account}</span></p>
                    <Button small onclick={() => unlink(account)}>{t('chat.unlink')}</Button>
                </div>
            {/each}
        {/snippet}
    </Loaded>
    <ActionStatus {action} />
</Card>
