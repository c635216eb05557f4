<!-- @component Chooses whether notifications also arrive by email and in Slack. -->
<script lang="ts">
    import { errorMessage, get, post } from '../../lib/api';
    import { toast } from '../../lib/feedback.svelte';
    import { t } from '../../lib/i18n.svelte';
    import { Resource } from '../../lib/loading.svelte';
    import Card from '../../ui/Card.svelte';
    import Loaded from '../../ui/Loaded.svelte';
    import Switch from '../../ui/Switch.svelte';

    const CHANNELS = ['email', 'slack'] as const;
    type Channel = (typeof CHANNELS)[number];
    type Settings = Record<Channel | `${Channel}Available`, boolean>;

    const resource = new Resource(() => get<Settings>('/api/notification-settings'));

    async function save(next: Settings) {
        resource.value = next;
        try {
            await post('/api/notification-settings', { email: next.email, slack: next.slack });
            toast(t('state.saved'));
        } catch (error) {
            toast(errorMessage(error), 'bad');
            await resource.reload();
        }
    }
</script>

<Card title={t('settings.notifications')} description={t('settings.notificationsHelp')}>
    <Loaded {resource} rows={2}>
        {#snippet children(settings)}
            {#each CHANNELS as channel (channel)}
                {const available = $derived(settings[`${channel}Available`])}
                <Switch
                    label={t(`settings.${channel}`)}
                    hint={available ? '' : t('settings.unavailable')}
                    disabled={!available}
                    bind:checked={() => available && settings[channel], (on) => save({ ...settings, [channel]: on })}
                />
            {/each}
        {/snippet}
    </Loaded>
</Card>
