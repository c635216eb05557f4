// Actions that change the membership and the node permissions.
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../wait.mjs';
import { INITIAL_SIZE, Violation } from './cluster.mjs';
import { CONVERGENCE_SECONDS } from './operator.mjs';

const MEMBERS_MAX = 5;
const JOIN_SECONDS = 10;
/** How long a removed node is given to get back in. */
const INTRUSION_MS = 3000;
const [DEACTIVATE, ACTIVATE] = [1, 2];

/** @typedef {import('../random.mjs').Random} Random */
/** @typedef {import('./node.mjs').Node} Node */
/** @typedef {import('./operator.mjs').Operator} Operator */

/** Adds a node with an empty disk, and makes it the leader in half of the cases. @param {Operator} operator @param {Random} random */
async function addNode(operator, random) {
    const { cluster } = operator;
    await operator.leader();
    const node = cluster.createNode();
    await cluster.initialize(node);
    operator.log(`adding ${node.name}`);
    await operator.insist(`admitting ${node.name}`, async (leader) => {
        await operator.approve(leader, node);
        if (!cluster.etcdKey) await operator.change(leader, 'raft_addPeer', node.enode);
        cluster.members.push(node);
    });
    cluster.startWithCurrentContacts(node);
    const votes = async () => {
        const entry = await operator.findEntry(node, node);
        return (await node.readiness()).ready && entry?.role !== 'learner' ? entry : null;
    };
    const entry = await until(votes, JOIN_SECONDS);
    if (!entry) await operator.converge();
    else if (random.below(2) === 0 && !cluster.etcdKey) {
        const transferred = await until(() => operator.change(node, 'otento_transferLeadership', entry.raftId).then(() => true), 1);
        if (transferred) operator.log(`${node.name} leads`);
    }
}

/** Checks that a backup from a removed node is complete if it reports success. @param {Operator} operator @param {Node} node */
async function checkBackupFrom({ cluster, observer }, node) {
    const archive = `${node.datadir}.archive`;
    const { head } = observer;
    const { succeeded } = await cluster.tryOtento(['archive', '--once', '--from', node.url, '--to', archive]);
    const archived = succeeded ? Number(await cluster.otento(['archive', 'head', archive])) : head;
    if (archived < head) throw new Violation(`a backup from the removed ${node.name} succeeds with block ${archived} of ${head}`);
}

/** Removes a member and checks that it stays out, although it may have the join token. @param {Operator} operator @param {Node} node */
async function removeNode(operator, node) {
    const { cluster } = operator;
    // A node that cannot hand its transactions to the others is as good as a lost disk.
    await operator.prepareDiskLoss(node);
    operator.log(`removing ${node.name}`);
    if (!cluster.etcdKey) {
        await operator.insist(`removing ${node.name}`, (leader) => operator.removeMember(leader, node));
    }
    cluster.members = cluster.members.filter((member) => member !== node);
    if (!cluster.etcdKey && node.responsive) {
        await sleep(INTRUSION_MS);
        const leader = await operator.currentLeader();
        const entry = leader && await operator.findEntry(leader, node).catch(() => null);
        if (entry) throw new Violation(`${node.name} was removed, but is a member again with Raft ID ${entry.raftId}`);
        await checkBackupFrom(operator, node);
    }
    await node.stop('SIGTERM');
}

/** Checks that a node whose key is not permitted is rejected, even as a learner. @param {Operator} operator */
async function addUnlistedLearner(operator) {
    const { cluster } = operator;
    await operator.converge();
    const node = cluster.createNode();
    await cluster.initialize(node);
    operator.log(`starting ${node.name}, which is not permitted`);
    if (!cluster.etcdKey) await operator.insist('raft_addLearner', (leader) => operator.change(leader, 'raft_addLearner', node.enode));
    cluster.startWithCurrentContacts(node);
    const verdict = await until(async () => {
        const state = await node.readiness();
        return state.ready || /quorumPermission_addNode/.test(state.reason) ? state : null;
    }, CONVERGENCE_SECONDS);
    if (!verdict) throw new Violation(`${node.name} does not report that it is not permitted: ${(await node.readiness()).reason}`);
    if (verdict.ready) throw new Violation(`${node.name} is ready although the permissions do not list it`);
    await node.stop('SIGKILL');
    if (cluster.etcdKey) return;
    await operator.insist('removing the learner', (leader) => operator.removeMember(leader, node));
}

/**
 * Deactivates a member on the ledger, checks that it stops being ready, and activates it again.
 * @param {Operator} operator
 * @param {Node} node
 */
async function deactivate(operator, node) {
    const { cluster } = operator;
    await operator.converge();
    const other = cluster.members.find((member) => member !== node) ?? node;
    await operator.approve(other, node);
    const listed = /** @type {{ url: string }[]} */ (await other.rpc.call('quorumPermission_nodeList'));
    const url = listed.find((entry) => entry.url.includes(node.publicKey))?.url;
    operator.log(`deactivating ${node.name}`);
    await operator.administer(other, 'updateNodeStatus', url, DEACTIVATE);
    if (!await until(async () => !(await node.readiness()).ready, CONVERGENCE_SECONDS)) {
        throw new Violation(`${node.name} is ready although it is deactivated`);
    }
    await operator.insist(`activating ${node.name}`, (leader) => operator.administer(leader, 'updateNodeStatus', url, ACTIVATE));
    await operator.converge();
}

/** @type {Record<string, import('./actions.mjs').Action>} */
export const memberActions = {
    add: {
        about: `adds a node, up to ${MEMBERS_MAX}, and may make it the leader`,
        weight: 3,
        async run(operator, random) {
            if (operator.cluster.members.length < MEMBERS_MAX) await addNode(operator, random);
        },
    },
    remove: {
        about: `removes a node, down to ${INITIAL_SIZE}`,
        weight: 1,
        async run(operator, random) {
            const { members } = operator.cluster;
            if (members.length > INITIAL_SIZE) await removeNode(operator, random.pick(members));
        },
    },
    replace: {
        about: 'adds a node and removes an older one',
        weight: 3,
        async run(operator, random) {
            const old = random.pick(operator.cluster.members);
            await addNode(operator, random);
            await removeNode(operator, old);
        },
    },
    permissions: {
        about: 'in a permissioned cluster, starts a node that is not permitted, or excludes a member for a while',
        weight: 3,
        async run(operator, random) {
            const { cluster } = operator;
            const node = random.pick(cluster.members);
            if (cluster.permissionsInFile) {
                operator.log(`taking ${node.name} out of permissioned-nodes.json until the next start of a node`);
                cluster.writeNodeLists(cluster.members.filter((member) => member !== node));
            } else if (cluster.permissionsOnLedger) {
                await addUnlistedLearner(operator);
                if (random.below(2) === 0) return;
                // A deactivated voter keeps its vote until the cluster can do without it.
                if (cluster.members.length === INITIAL_SIZE) await addNode(operator, random);
                await deactivate(operator, node);
            }
        },
    },
};
