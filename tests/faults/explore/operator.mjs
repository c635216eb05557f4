// What an operator does between faults: find the leader, admit nodes, and bring the cluster back to health.
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../wait.mjs';
import { INITIAL_SIZE, ORGANISATION, Violation } from './cluster.mjs';
import { findRemedy } from './remedies.mjs';
import { ADMINISTRATOR } from './traffic.mjs';

/** How long the cluster may take to converge after the faults have ended, or after a remedy. */
export const CONVERGENCE_SECONDS = 60;
/** How long a node must ask for the same remedy before the operator applies it. */
const REMEDY_DELAY_MS = 4000;
const REMEDIES_MAX = 8;
const LEADER_SECONDS = 5;
/** Membership calls respond within ten seconds. */
const CHANGE_TIMEOUT_MS = 15_000;

/** @typedef {import('./node.mjs').Node} Node */
/** @typedef {{ raftId: number, nodeId: string, role: string }} ClusterEntry */

export class Operator {
    /** The newest block in the archive, or -1 if there is no archive. */
    archivedHead = -1;
    /** The fork that the chain has passed under Otento's rules, or an empty string before the switch to them. */
    fork;
    /** Whether a disk was lost since the cluster last converged. The guarantees cover one such loss at a time. */
    #diskLost = false;

    /**
     * @param {import('./cluster.mjs').Cluster} cluster
     * @param {import('./traffic.mjs').Traffic} traffic
     * @param {import('./observer.mjs').Observer} observer
     * @param {(text: string) => void} log
     */
    constructor(cluster, traffic, observer, log) {
        this.cluster = cluster;
        this.traffic = traffic;
        this.observer = observer;
        this.log = log;
        this.fork = cluster.configuration.imported ? '' : 'prague';
    }

    /** Returns the ready leader, or null if there is none just now. */
    async currentLeader() {
        for (const node of this.cluster.members.filter((member) => member.responsive)) {
            const role = await node.rpc.call('raft_role').catch(() => '');
            if (role === 'minter' && (await node.readiness()).ready) return node;
        }
        return null;
    }

    /** Returns the leader. If the faults so far prevent an election, it ends them first. @returns {Promise<Node>} */
    async leader() {
        const leader = await until(() => this.currentLeader(), LEADER_SECONDS);
        if (leader) return leader;
        await this.converge();
        return this.leader();
    }

    /**
     * Repeats a request to the leader until it succeeds. If the faults so far prevent that, it ends them first.
     * @template T
     * @param {string} description
     * @param {(leader: Node) => Promise<T>} request
     * @returns {Promise<void>}
     */
    async insist(description, request) {
        let error = 'no node leads';
        const attempt = async () => {
            const leader = await this.currentLeader();
            return leader && request(leader).then(() => true, (thrown) => { error = thrown.message; return false; });
        };
        if (await until(attempt, LEADER_SECONDS)) return;
        this.endFaults();
        if (await until(attempt, LEADER_SECONDS)) return;
        await this.converge();
        if (!await until(attempt, CONVERGENCE_SECONDS)) throw new Violation(`${description} fails on a healthy cluster: ${error}`);
    }

    /**
     * Calls a method that changes the cluster.
     * @param {Node} node
     * @param {string} method
     * @param {unknown[]} params
     */
    change(node, method, ...params) { return node.rpc.call(method, params, CHANGE_TIMEOUT_MS); }

    /**
     * Calls a `quorumPermission` method as the administrator, for the cluster's organisation.
     * @param {Node} node
     * @param {string} method
     * @param {unknown[]} params
     */
    async administer(node, method, ...params) {
        if (!(await node.rpc.call('personal_listAccounts')).includes(ADMINISTRATOR.address)) {
            await node.rpc.call('personal_importRawKey', [ADMINISTRATOR.secret.toString('hex'), 'password']);
        }
        await node.rpc.call('personal_unlockAccount', [ADMINISTRATOR.address, 'password', 0]);
        await this.change(node, `quorumPermission_${method}`, ORGANISATION, ...params, { from: ADMINISTRATOR.address });
    }

    /**
     * Approves a node's key on the ledger, if the ledger keeps the permissions and does not list the key yet.
     * @param {Node} leader
     * @param {Node} node
     */
    async approve(leader, node) {
        if (!this.cluster.permissionsOnLedger) return;
        const listed = /** @type {{ url: string }[]} */ (await leader.rpc.call('quorumPermission_nodeList'));
        if (!listed.some(({ url }) => url.includes(node.publicKey))) await this.administer(leader, 'addNode', node.enode);
    }

    /**
     * Returns the node's entry in the leader's member list.
     * @param {Node} leader
     * @param {Node} node
     */
    async findEntry(leader, node) {
        return /** @type {ClusterEntry[]} */ (await leader.rpc.call('raft_cluster')).find(({ nodeId }) => nodeId === node.publicKey);
    }

    /**
     * Removes the node from the leader's member list if it is there.
     * @param {Node} leader
     * @param {Node} node
     */
    async removeMember(leader, node) {
        const entry = await this.findEntry(leader, node);
        if (entry) await this.change(leader, 'raft_removePeer', entry.raftId);
    }

    /**
     * Waits, if necessary, until the loss of this node's disk is within the guarantees: no other loss is being repaired, and the
     * other nodes have all blocks and a majority of the votes.
     * @param {Node} node
     */
    async prepareDiskLoss(node) {
        const leader = await this.currentLeader();
        const others = this.cluster.members.filter((member) => member !== node && member.responsive);
        const statuses = await Promise.all(others.map((other) => other.rpc.call('otento_status').catch(() => null)));
        const covered = !this.#diskLost && statuses.some((status) => status?.missingBlocks === 0) && leader
            && await this.#describeMembership(leader).catch(() => 'unknown') === '';
        if (!covered) await this.converge();
        this.#diskLost = true;
    }

    /** Repairs the network and starts or resumes every member. */
    endFaults() {
        this.cluster.network.heal();
        this.cluster.writeNodeLists();
        for (const node of this.cluster.members) {
            node.setPaused(false);
            if (!node.exitMessage) this.cluster.start(node);
        }
    }

    /** Ends all faults and waits until every member is ready and complete. It applies only remedies that a node names. */
    async converge() {
        this.log('waiting for the cluster to converge');
        this.endFaults();
        /** @type {Map<Node, { name: string, since: number }>} */
        const requested = new Map();
        let deadline = performance.now() + 1000 * CONVERGENCE_SECONDS;
        for (let applied = 0; ;) {
            const { members } = this.cluster;
            const crashed = this.cluster.nodes.find(({ exitMessage }) => exitMessage && !findRemedy(exitMessage));
            if (crashed) throw new Violation(`${crashed.name} ${crashed.exitMessage}`);
            const states = await Promise.all(members.map((node) => node.readiness()));
            const problems = states.flatMap(({ ready, reason }, i) => (ready ? [] : [`${members[i].name}: ${reason}`]));
            const problem = problems.join('; ') || await this.#finishRepairs().catch((error) => error.message);
            if (!problem) break;
            if (performance.now() > deadline) throw new Violation(`the cluster does not converge: ${problem}`);

            for (const [i, node] of members.entries()) {
                const remedy = states[i].ready ? null : findRemedy(states[i].reason);
                const earlier = requested.get(node);
                if (!remedy) requested.delete(node);
                else if (earlier?.name !== remedy.name) requested.set(node, { name: remedy.name, since: performance.now() });
                else if (applied < REMEDIES_MAX && performance.now() - earlier.since > REMEDY_DELAY_MS
                    && await remedy.apply(this, node, states[i].reason)) {
                    this.log(`applied the remedy that ${node.name} named: ${remedy.name}`);
                    applied++;
                    deadline = performance.now() + 1000 * CONVERGENCE_SECONDS;
                    requested.clear();
                    break;
                }
            }
            await sleep(200);
        }
        this.#diskLost = false;
    }

    /** Returns what is still incomplete in a cluster whose members are all ready, or an empty string. */
    async #finishRepairs() {
        const leader = await this.currentLeader();
        if (!leader) return 'no node leads';
        if (!this.cluster.etcdKey) await this.reportLostMembers(leader);
        for (const node of this.cluster.members) {
            const { missingBlocks } = await node.rpc.call('otento_status');
            if (missingBlocks > 0) return `${node.name} lacks ${missingBlocks} old blocks`;
        }
        return this.#describeMembership(leader);
    }

    /** Tells the autopilot which members will never return, as the manual says for a lost disk. @param {Node} leader */
    async reportLostMembers(leader) {
        const { stableSeconds, members } = await leader.rpc.call('otento_autopilot');
        if (stableSeconds !== 1) await this.change(leader, 'otento_setAutopilot', { stableSeconds: 1 });
        for (const { raftId, nodeId } of /** @type {ClusterEntry[]} */ (await leader.rpc.call('raft_cluster'))) {
            const reported = members.some((/** @type {any} */ member) => member.raftId === raftId && member.gone);
            if (!reported && !this.cluster.members.some((node) => node.publicKey === nodeId)) await this.change(leader, 'otento_reportGone', raftId);
        }
    }

    /** Returns how the leader's member list differs from the wanted one, or an empty string. @param {Node} leader */
    async #describeMembership(leader) {
        const entries = /** @type {ClusterEntry[]} */ (await leader.rpc.call('raft_cluster'));
        const { members } = this.cluster;
        const unwanted = entries.find(({ nodeId }) => !members.some((node) => node.publicKey === nodeId));
        if (unwanted) return `Raft ID ${unwanted.raftId} is a member although the operator has removed or replaced it`;
        const voters = entries.filter(({ role }) => role !== 'learner').length;
        return voters < INITIAL_SIZE ? `the cluster has only ${voters} voters` : '';
    }

    /** Checks that every member has every acknowledged transaction and every block. The clients must have stopped. */
    async verifyChain() {
        for (const node of this.cluster.members) {
            let missing = [...this.traffic.acknowledged.keys()];
            const complete = await until(async () => {
                const receipts = await node.rpc.callAll(missing.map((hash) => ['eth_getTransactionReceipt', [hash]]));
                missing = missing.filter((_, i) => !receipts[i]);
                return missing.length === 0;
            }, CONVERGENCE_SECONDS);
            if (!complete) {
                throw new Violation(`${node.name} lacks ${missing.length} acknowledged transactions, first ${this.traffic.acknowledged.get(missing[0])}`);
            }
            const { fork } = node.program === this.cluster.program && this.fork ? await node.rpc.call('otento_forks') : this;
            if (fork !== this.fork) throw new Violation(`${node.name} follows the fork ${fork} instead of ${this.fork}`);
            const numbers = Array.from({ length: this.observer.head + 1 }, (_, number) => `0x${number.toString(16)}`);
            const blocks = await until(async () => {
                const found = await node.rpc.callAll(numbers.map((number) => ['eth_getBlockByNumber', [number, false]]));
                return found.every(Boolean) ? found : null;
            }, CONVERGENCE_SECONDS);
            if (!blocks) throw new Violation(`${node.name} does not have all blocks up to ${numbers.length - 1}`);
            for (const block of blocks) this.observer.compare(node.name, block);
        }
    }
}
