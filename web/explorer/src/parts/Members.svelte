<script lang="ts">
    import { members } from '../node/members.svelte';
    import { formatInteger } from '../../../shared/numbers';
    import { cut, printable, shorten } from '../../../shared/plain';

    const count = $derived(members.list.length);
    const connected = $derived(members.list.filter((member) => member.nodeActive).length);

    function progress(number: number | null): string {
        if (number === null) return 'unknown';
        return number >= members.reached ? 'up to date' : `${formatInteger(members.reached - number)} behind`;
    }
</script>

{#if count > 0}
    <section class="panel members">
        <h2>Members <span class="muted">{connected === count ? 'all' : `${connected} of`} {count} connected</span></h2>
        <table>
            <thead>
                <tr>
                    <th scope="col">Member</th><th scope="col">Role</th><th scope="col">Address</th><th scope="col">
                        Blocks
                    </th>
                </tr>
            </thead>
            <tbody>
                {#each members.list as { raftId, role, hostname, p2pPort, nodeActive, number, nodeId } (raftId)}
                    <tr>
                        <th scope="row" title="node id {nodeId}">
                            <span class={['dot', { on: nodeActive }]} aria-hidden="true"></span>{raftId}
                            <span class="mono muted wide">{shorten(nodeId, 4, 4)}</span>
                        </th>
                        <td class={{ minter: role === 'minter' }}>{cut(printable(role), 20)}</td>
                        <td class="mono host">
                            {cut(printable(hostname), 80)}{#if p2pPort}<wbr />:{p2pPort}{/if}
                        </td>
                        <td>{nodeActive ? progress(number) : 'not connected'}</td>
                    </tr>
                {/each}
            </tbody>
        </table>
    </section>
{/if}
