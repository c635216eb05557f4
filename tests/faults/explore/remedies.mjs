// Applies the remedies that /readyz and start errors name, as an operator would.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const RESTART_INTERVAL_MS = 1500;

/** @typedef {import('./operator.mjs').Operator} Operator */
/** @typedef {import('./node.mjs').Node} Node */

/**
 * @typedef {object} Remedy
 * @property {string} name
 * @property {RegExp} message  The part of the node's message that names the remedy.
 * @property {(operator: Operator, node: Node, message: string) => Promise<boolean>} apply  Returns false if it has done nothing.
 */

/**
 * Runs a request on the leader, and returns whether there is one and the request succeeded.
 * @param {Operator} operator
 * @param {(leader: Node) => Promise<unknown>} request
 */
async function tryOnLeader(operator, request) {
    const leader = await operator.currentLeader();
    try {
        if (leader) await request(leader);
        return leader !== null;
    } catch (error) {
        operator.log(`${leader?.name} rejects the remedy: ${/** @type {Error} */ (error).message}`);
        return false;
    }
}

/**
 * Restarts the node with the current members in `--join`, unless it already names them.
 * @param {Operator} operator
 * @param {Node} node
 */
async function updateContacts({ cluster }, node) {
    if (cluster.etcdKey || cluster.members.every((member) => node.contacts.includes(member.p2pAddress))) return false;
    await node.stop('SIGTERM');
    cluster.startWithCurrentContacts(node);
    return true;
}

/** @type {Remedy[]} */
const remedies = [
    {
        name: 'return to Raft, then use a new etcd key',
        message: /start (them|all nodes) once without --order/,
        async apply(operator) {
            const { cluster } = operator;
            await cluster.stopAll('SIGTERM');
            cluster.etcdKey = '';
            for (const node of cluster.members) cluster.startWithCurrentContacts(node);
            await operator.converge();
            await cluster.stopAll('SIGTERM');
            await cluster.useNewEtcdKey();
            for (const node of cluster.members) cluster.start(node);
            return true;
        },
    },
    {
        name: '--members.failed',
        message: /--members\.(?:failed|gone) \d/,
        async apply(operator, node, message) {
            const { cluster } = operator;
            const gone = /--members\.(?:failed|gone) ([\d,]+)/.exec(message)?.[1] ?? '';
            const statuses = await Promise.all(cluster.members.map((member) => member.rpc.call('otento_status').catch(() => null)));
            if (statuses.some((status) => !status || gone.split(',').includes(`${status.raftId}`))) return updateContacts(operator, node);
            for (const member of cluster.members) {
                await member.stop('SIGTERM');
                cluster.start(member, ['--members.failed', gone]);
                await sleep(RESTART_INTERVAL_MS);
            }
            return true;
        },
    },
    {
        name: 'raft_removePeer, then join again',
        message: /run raft_removePeer\(\d+\), move the raft log away/,
        async apply(operator, node) {
            if (operator.cluster.configuration.joinToken) return false;  // The node must rejoin by itself.
            const removed = await tryOnLeader(operator, (leader) => operator.removeMember(leader, node));
            if (!removed) return false;
            await node.stop('SIGTERM');
            rmSync(join(node.datadir, 'raft-wal'), { recursive: true, force: true });
            operator.cluster.startWithCurrentContacts(node);
            return true;
        },
    },
    {
        name: 'quorumPermission_addNode',
        message: /quorumPermission_addNode/,
        apply: (operator, node) => tryOnLeader(operator, (leader) => operator.approve(leader, node)),
    },
    {
        name: 'raft_addPeer',
        message: /raft_addPeer/,
        apply: async (operator, node) => await updateContacts(operator, node) || tryOnLeader(operator, async (leader) => {
            await operator.reportLostMembers(leader);
            await operator.approve(leader, node);
            await operator.change(leader, 'raft_addPeer', node.enode);
        }),
    },
    { name: '--join with a current member', message: /--join/, apply: updateContacts },
];

/** Returns the remedy that a message names, if any. @param {string} message */
export const findRemedy = (message) => remedies.find((remedy) => remedy.message.test(message));
