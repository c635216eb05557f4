<script lang="ts">
    import { live } from '../node/live.svelte';
    import { permissions } from '../node/permissions.svelte';
    import Copy from '../parts/Copy.svelte';
    import Notice from '../parts/Notice.svelte';
    import Organisation from '../parts/Organisation.svelte';
    import { cut, printable } from '../../../shared/plain';

    const all = $derived(permissions.value);
    const name = (text: string) => cut(printable(text), 80);
    const command = $derived(
        all?.pending
            ? `quorumPermission.${all.pending.method}(${[...all.pending.params.map((one) => JSON.stringify(one)), '{from: "YOUR ADDRESS"}'].join(', ')})`
            : '',
    );

    $effect(() => {
        void live.number; // Any block can change the permissions.
        void permissions.load();
    });
</script>

<svelte:head><title>Organisations · Otento</title></svelte:head>

<h1>Organisations</h1>
<p>
    The administrators of these organisations set the permissions of accounts and nodes. The permissions are stored on
    the chain.
</p>

{#if permissions.problem}<Notice retry={permissions.load}>{permissions.problem}</Notice>{/if}
{#if all === null}
    <section class="panel">
        <h2>No permissions are configured</h2>
        <p class="empty">This chain has no permission contracts, or the node does not serve otento_permissions.</p>
    </section>
{:else if all}
    {#if all.pending}
        <section class="panel" aria-live="polite">
            <h2>
                Awaiting approval <span class="muted">
                    {all.pending.votes} of {all.pending.voters} administrators have approved; a majority decides
                </span>
            </h2>
            <dl class="facts">
                <div>
                    <dt>Proposal</dt>
                    <dd>{all.pending.what}: <bdi>{name(all.pending.orgId)}</bdi></dd>
                </div>
                <div>
                    <dt>To approve</dt>
                    <dd>
                        in <code>otento attach</code>: <span class="mono">{cut(printable(command), 600)}</span>
                        <Copy text={command} what="approval command" />
                    </dd>
                </div>
            </dl>
        </section>
    {/if}
    {#each all.organisations as organisation (organisation.fullOrgId)}
        <Organisation {organisation} {all} />
    {/each}
{/if}
