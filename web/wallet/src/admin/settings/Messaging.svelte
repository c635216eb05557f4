<!-- @component The state of email and Slack, which the operator configures, and Slack's channel. -->
<script lang="ts">
    import { Action } from '../../lib/action.svelte';
    import { get, post } from '../../lib/api';
    import { toast } from '../../lib/feedback.svelte';
    import { Resource } from '../../lib/loading.svelte';
    import type { TestEmail } from '../../lib/types';
    import ActionStatus from '../../ui/ActionStatus.svelte';
    import Badge from '../../ui/Badge.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import Field from '../../ui/Field.svelte';
    import Loaded from '../../ui/Loaded.svelte';
    import Notice from '../../ui/Notice.svelte';
    import { sentence } from '../describe';
    import { sharedText, t } from '../text';
    import type { Integrations } from '../types';

    const integrations = new Resource(() => get<Integrations>('/api/admin/integrations'));
    const emailAction = new Action();
    const slackAction = new Action();
    let channel = $derived(integrations.value?.slack.channel ?? '');

    const sendTest = () =>
        emailAction.run(async () => {
            const { state, failure, to } = await post<TestEmail>('/api/admin/integrations/test-email');
            if (state === 'failed') {
                throw new Error(failure);
            }
            toast(t(state === 'done' ? 'email.sent' : 'email.sending', { to }));
        });

    function saveChannel(event: SubmitEvent) {
        event.preventDefault();
        void slackAction.run(async () => {
            integrations.value = await post<Integrations>('/api/admin/integrations', { slackChannel: channel.trim() });
            toast(sharedText('state.saved'));
        });
    }
</script>

{#snippet status(isOn: boolean)}<Badge tone={isOn ? 'good' : 'neutral'}>
        {t(isOn ? 'state.on' : 'state.off')}
    </Badge>{/snippet}

<Loaded resource={integrations}>
    {#snippet children({ email, slack, outbox })}
        {#if outbox.failed > 0 || (outbox.pending > 0 && outbox.lastError)}
            <Notice tone="warn">
                {t('outbox.state', { pending: outbox.pending, failed: outbox.failed })}
                {sentence(outbox.lastError)}
            </Notice>
        {/if}
        <div class="columns loose" style:--column-width="20rem">
            <Card title={t('email.title')} description={t('email.description')}>
                {#snippet actions()}{@render status(email.configured)}{/snippet}
                {#if email.configured}
                    <p class="small">{t('email.from', { from: email.from })}</p>
                    <div><Button small busy={emailAction.busy} onclick={sendTest}>{t('email.test')}</Button></div>
                    <ActionStatus action={emailAction} />
                {:else}
                    <p class="small">{t('email.off')}</p>
                {/if}
            </Card>
            <Card title="Slack" description={t('slack.description')}>
                {#snippet actions()}{@render status(slack.configured || slack.commands)}{/snippet}
                {#if slack.configured}
                    <form class="stack tight" onsubmit={saveChannel}>
                        <Field label={t('slack.channel')} hint={t('slack.hint')} maxlength={80} bind:value={channel} />
                        <div>
                            <Button small type="submit" busy={slackAction.busy}>{sharedText('action.save')}</Button>
                        </div>
                        <ActionStatus action={slackAction} />
                    </form>
                {:else}
                    <p class="small">{t(slack.commands ? 'slack.commandsOnly' : 'slack.off')}</p>
                {/if}
                <p class="small">
                    <a href="/api/admin/slack-manifest" download="slack-manifest.json">{t('slack.manifest')}</a>
                </p>
            </Card>
        </div>
    {/snippet}
</Loaded>
