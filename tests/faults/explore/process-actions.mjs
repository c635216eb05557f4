// Actions on processes and the network. They lose no data.
import { CLIENT_HOST } from '../network.mjs';

/**
 * Restarts a node of the previous release on the current one.
 * @param {import('./operator.mjs').Operator} operator
 * @param {import('./node.mjs').Node} node
 */
export async function upgrade({ cluster, log }, node) {
    log(`upgrading ${node.name}`);
    await node.stop('SIGTERM');
    node.program = cluster.program;
    cluster.start(node);
}

/** @type {Record<string, import('./actions.mjs').Action>} */
export const processActions = {
    kill: {
        about: 'kills or stops a node, and usually leaves it down',
        weight: 4,
        withPreviousRelease: true,
        async run({ cluster, log }, random) {
            const node = random.pick(cluster.members);
            const signal = random.below(3) === 0 ? 'SIGTERM' : 'SIGKILL';
            const restart = random.below(4) === 0;
            log(`${signal} to ${node.name}${restart ? ', which starts again' : ''}`);
            await node.stop(signal);
            if (restart) cluster.start(node);
        },
    },
    pause: {
        about: 'suspends a node',
        weight: 1,
        withPreviousRelease: true,
        async run({ cluster, log }, random) {
            const node = random.pick(cluster.members);
            log(`suspending ${node.name}`);
            node.setPaused(true);
        },
    },
    partition: {
        about: 'cuts a node off from the other nodes, from etcd, or from both',
        weight: 2,
        withPreviousRelease: true,
        async run({ cluster, log }, random) {
            const node = random.pick(cluster.members);
            const cut = cluster.etcdKey ? random.pick(['nodes', 'etcd', 'nodes and etcd']) : 'nodes';
            log(`cutting ${node.name} off from ${cut}`);
            const others = cluster.members.map((member) => member.host);
            if (cut.includes('nodes')) {
                cluster.network.lose([node.host], others);
                cluster.network.lose(others, [node.host]);
            }
            if (cut.includes('etcd')) cluster.network.lose([node.host], [CLIENT_HOST]);
        },
    },
    heal: {
        about: 'repairs the network and starts or resumes all members',
        weight: 2,
        withPreviousRelease: true,
        async run(operator) { operator.endFaults(); },
    },
    transfer: {
        about: 'transfers leadership',
        weight: 1,
        withPreviousRelease: true,
        async run(operator, random) {
            const leader = await operator.leader();
            const entry = await operator.findEntry(leader, random.pick(operator.cluster.members)).catch(() => undefined);
            // The target may be down, and etcd ordering has no transfers.
            const outcome = await operator.change(leader, 'otento_transferLeadership', entry?.raftId).then(() => 'done', (error) => error.message);
            operator.log(`transfer from ${leader.name} to Raft ID ${entry?.raftId}: ${outcome}`);
        },
    },
    move: {
        about: 'restarts one node or all nodes at new addresses',
        weight: 2,
        async run({ cluster, log }, random) {
            const moved = random.below(3) === 0 ? cluster.members : [random.pick(cluster.members)];
            log(`moving ${moved.map((node) => node.name).join(', ')}`);
            await Promise.all(moved.map((node) => node.stop('SIGKILL')));
            for (const node of moved) node.move();
            for (const node of moved) cluster.startWithCurrentContacts(node);
        },
    },
    upgrade: {
        about: 'upgrades one node from the previous release, or restarts one if none is left',
        weight: 1,
        withPreviousRelease: true,
        async run(operator, random) {
            const { members, program } = operator.cluster;
            const old = members.filter((node) => node.program !== program);
            await upgrade(operator, random.pick(old.length > 0 ? old : members));
        },
    },
};
