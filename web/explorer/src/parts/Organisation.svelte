<script lang="ts">
    import type { Permissions } from '../node/types';
    import { cut, printable } from '../../../shared/plain';
    import Id from './Id.svelte';

    interface Props {
        organisation: Permissions['organisations'][number];
        all: Permissions;
    }
    let { organisation, all }: Props = $props();
    const own = <T extends { orgId: string }>(list: T[]) => list.filter((one) => one.orgId === organisation.fullOrgId);
    const roles = $derived(own(all.roles));
    const accounts = $derived(own(all.accounts));
    const nodes = $derived(own(all.nodes));
    const name = (text: string) => cut(printable(text), 80);
</script>

<section class="panel">
    <h2>
        <bdi>{name(organisation.fullOrgId)}</bdi>
        <span class="muted">
            {organisation.state}{organisation.fullOrgId === all.administrators ? ', administers the network' : ''}
        </span>
    </h2>
    {#if accounts.length + nodes.length + roles.length > 0}
        <dl class="facts">
            {#each roles as role (role.roleId)}
                <div>
                    <dt>Role</dt>
                    <dd>
                        <bdi>{name(role.roleId)}</bdi>: {role.isAdmin
                            ? 'administrator, all permissions'
                            : role.allows}{role.active ? '' : ', removed'}
                    </dd>
                </div>
            {/each}
            {#each accounts as account (account.acctId)}
                <div>
                    <dt>Account</dt>
                    <dd>
                        <Id kind="address" value={account.acctId} /> <bdi>{name(account.roleId)}</bdi>, {account.state}
                    </dd>
                </div>
            {/each}
            {#each nodes as node (node.url)}
                <div>
                    <dt>Node</dt>
                    <dd><span class="mono">{cut(printable(node.url), 300)}</span> {node.state}</dd>
                </div>
            {/each}
        </dl>
    {:else}<p class="empty">It has no roles, accounts or nodes of its own.</p>{/if}
</section>
