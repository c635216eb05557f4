<!-- @component The payment requests that the user has made, or those that they are asked to pay. -->
<script lang="ts">
    import QrCode from '@lucide/svelte/icons/qr-code';
    import { get } from '../../lib/api';
    import { formatDate } from '../../lib/format';
    import { t } from '../../lib/i18n.svelte';
    import { LiveList } from '../../lib/live-list.svelte';
    import { wallet } from '../../lib/state.svelte';
    import type { Page, PaymentRequest } from '../../lib/types';
    import Amount from '../../ui/Amount.svelte';
    import Avatar from '../../ui/Avatar.svelte';
    import Card from '../../ui/Card.svelte';
    import List from '../../ui/List.svelte';
    import RequestStatus from './RequestStatus.svelte';

    let { role }: { role: 'mine' | 'payer' } = $props();

    const list = new LiveList(
        (after) => get<Page<PaymentRequest>>('/api/requests', { role, after }),
        (request) => request.id,
        () => wallet.changes + wallet.notificationChanges,
    );
</script>

<Card title={t(`request.list.${role}`)} flush>
    <List {list}>
        {#snippet children(requests)}
            <ol>
                {#each requests as request (request.id)}
                    {const user = $derived(role === 'mine' ? request.payer : request.to)}
                    <li data-live-item>
                        <a class="row" href="#/pay/{request.id}">
                            {#if user}<Avatar {user} size={36} />{:else}<span class="icon">
                                    <QrCode size={18} />
                                </span>{/if}
                            <span class="text grow">
                                <strong>{request.note || t('request.title')}</strong>
                                <span class="small muted">
                                    {user?.name ?? t('request.anyone')} · {formatDate(request.atMs)}
                                </span>
                            </span>
                            <span class="outcome"><Amount value={request.amount} /><RequestStatus {request} /></span>
                        </a>
                    </li>
                {/each}
            </ol>
        {/snippet}
        {#snippet empty()}<p class="none small muted">{t('request.none')}</p>{/snippet}
    </List>
</Card>

<style>
    li + li {
        border-top: 1px solid var(--border);
    }
    a {
        padding: var(--space-3) var(--space-4);
        color: inherit;
        text-decoration: none;
        outline-offset: -2px;
    }
    a:hover {
        background: var(--page);
    }
    .icon {
        display: grid;
        place-items: center;
        width: 2.25rem;
        height: 2.25rem;
        border-radius: 50%;
        background: var(--sunken);
        color: var(--text-muted);
    }
    .text,
    .outcome {
        display: grid;
    }
    .outcome {
        justify-items: end;
    }
    .none {
        padding: var(--space-5);
        text-align: center;
    }
</style>
