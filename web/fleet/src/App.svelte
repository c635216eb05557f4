<script lang="ts">
    import Ago from '../../shared/Ago.svelte';
    import { fleet } from './fleet.svelte';
    import History from './History.svelte';

    const status = $derived(fleet.response?.status);
    const events = $derived((fleet.response?.events ?? []).slice(-100).reverse());
    const serving = $derived(status?.nodes.filter((node) => node.state === 'in sync').length ?? 0);
    const count = (value: number | null) => (value === null ? '–' : value.toLocaleString('en'));
    const clients = (target: string) => (target === 'serving' ? 'served' : target || 'none');
</script>

<svelte:head><title>{status ? `${serving} of ${status.nodes.length} in sync` : 'Fleet'}</title></svelte:head>

<header class="top">
    <span class="home">
        <svg viewBox="0 0 32 32" aria-hidden="true">
            <path d="M5 20a11 11 0 0 1 22 0z" /><path class="horizon" d="M3 25h26" />
        </svg>
        <span>Fleet</span>
    </span>
</header>
<main>
    {#if status}
        <section class="newest">
            <h1>{serving === status.nodes.length ? 'All' : `${serving} of`} {status.nodes.length} nodes are in sync</h1>
            {#if status.balancer}<p>Clients connect at <a href="{status.balancer}/">{status.balancer}</a></p>{/if}
        </section>
        {#if status.waits}<div class="notice"><p role="status">Waiting: {status.waits}</p></div>{/if}
        {#if status.upgrade.error}<div class="notice">
                <p role="status">The upgrade to {status.upgrade.to} failed: {status.upgrade.error}</p>
            </div>{/if}
        <section class="panel members">
            <h2>Nodes</h2>
            <table>
                <thead>
                    <tr>
                        <th scope="col">Node</th>
                        <th scope="col">State</th>
                        <th scope="col">Role</th>
                        <th scope="col" class="wide">Block</th>
                        <th scope="col">Blocks behind</th>
                        <th scope="col">Clients</th>
                    </tr>
                </thead>
                <tbody>
                    {#each status.nodes as node (node.name)}
                        <tr>
                            <th scope="row">
                                <span class={['dot', { on: node.state === 'in sync' }]} aria-hidden="true"></span><a
                                    href="{node.rpc}/"
                                    title="{node.datadir}, process {node.pid}"
                                >
                                    {node.name}
                                </a>
                            </th>
                            <td>{node.state}</td>
                            <td class={{ minter: node.role === 'leader' }}>{node.role || 'not a member'}</td>
                            <td class="wide">{count(node.block)}</td>
                            <td>{count(node.lag)}</td>
                            <td>{clients(node.target)}</td>
                        </tr>
                    {/each}
                </tbody>
            </table>
        </section>
        <History />
        <section class="panel events">
            <h2 id="events">Recent events</h2>
            <ol aria-labelledby="events">
                {#each events as { atMs, text }, i (`${atMs} ${i}`)}<li><Ago time={atMs} /> {text}</li>{/each}
            </ol>
        </section>
    {:else}<p class="empty">Waiting for the fleet's status…</p>{/if}
</main>
<footer>
    <p>This page is read-only. Use 'otento-fleet' to change the fleet.</p>
    <p><a href="./licences.txt">Licences</a></p>
</footer>
<div class="gone" role="status">
    {#if fleet.problem}
        <p>
            <strong>The fleet's host process does not respond.</strong> The nodes keep running without it. Run 'otento-fleet
            up' to restart it.
        </p>
    {/if}
</div>
