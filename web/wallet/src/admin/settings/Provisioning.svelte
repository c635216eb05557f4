<!-- @component The state of SCIM provisioning, and its token. -->
<script lang="ts">
    import { get } from '../../lib/api';
    import { formatDateTime, formatNumber } from '../../lib/format';
    import { Resource } from '../../lib/loading.svelte';
    import Badge from '../../ui/Badge.svelte';
    import Button from '../../ui/Button.svelte';
    import Card from '../../ui/Card.svelte';
    import CopyField from '../../ui/CopyField.svelte';
    import Loaded from '../../ui/Loaded.svelte';
    import Notice from '../../ui/Notice.svelte';
    import { reloading } from '../changes.svelte';
    import { ask } from '../plan.svelte';
    import { t } from '../text';
    import type { Scim } from '../types';
    import SecretDialog from './SecretDialog.svelte';

    const scim = reloading(new Resource(() => get<Scim>('/api/admin/scim')));
    let token = $state('');

    const createToken = (action: 'create' | 'replace') =>
        ask(t(`scim.${action}`), () => ({
            summary: t(`scim.${action}.summary`),
            button: t(`scim.${action}`),
            danger: action === 'replace',
            path: '/api/admin/scim/token',
            body: {},
            done: t('scim.created'),
            ondone: (response) => (token = response.token ?? ''),
        }));
    const disable = () =>
        ask(t('scim.disable'), () => ({
            summary: t('scim.disable.summary'),
            button: t('scim.disable'),
            danger: true,
            path: '/api/admin/scim/disable',
            body: {},
            done: t('scim.disabled'),
        }));
</script>

<Card title={t('scim.title')} description={t('scim.description')}>
    {#snippet actions()}
        {#if scim.value}
            <Badge tone={scim.value.enabled ? 'good' : 'neutral'}>
                {t(scim.value.enabled ? 'state.on' : 'state.off')}
            </Badge>
        {/if}
    {/snippet}
    <Loaded resource={scim} rows={1}>
        {#snippet children({ enabled, path, createdMs, createdBy, lastRequestMs, users, groups })}
            {#if enabled}
                {#if createdBy && !(createdBy.active && createdBy.role === 'admin')}
                    <Notice tone="warn">{t('scim.stale', { name: createdBy.name })}</Notice>
                {/if}
                <div class="stack tight">
                    <span class="label">{t('scim.url')}</span>
                    <CopyField text={location.origin + path} />
                </div>
                <dl class="facts small">
                    <dt>{t('scim.since')}</dt>
                    <dd>{formatDateTime(createdMs)}{createdBy && ` · ${createdBy.name}`}</dd>
                    <dt>{t('scim.last')}</dt>
                    <dd>{lastRequestMs ? formatDateTime(lastRequestMs) : t('scim.never')}</dd>
                    <dt>{t('nav.users')}</dt>
                    <dd>{formatNumber(users)}</dd>
                    <dt>{t('scim.groups')}</dt>
                    <dd>{formatNumber(groups)}</dd>
                </dl>
            {/if}
            <div class="row tight wrap">
                <Button small onclick={() => createToken(enabled ? 'replace' : 'create')}>
                    {t(enabled ? 'scim.replace' : 'scim.create')}
                </Button>
                {#if enabled}<Button small variant="ghost" onclick={disable}>{t('scim.disable')}</Button>{/if}
            </div>
        {/snippet}
    </Loaded>
</Card>
{#if token}<SecretDialog title={t('scim.token')} secret={token} onclose={() => (token = '')} />{/if}
