// Acts as the task runner for nodes that bootstrap and join by themselves. It starts and stops nodes and reports
// permanent failures. The cluster itself decides on its membership.
import { address } from './network.mjs';
import { run } from './shell.mjs';
import { until } from './wait.mjs';

const CHAIN = '1337';
const REPORT_MS = 15_000;

/** @typedef {{ raftId: number, nodeId: string, role: string }} Member */

export class Fleet {
    #context;
    /** The node ID that each Raft ID was first seen with. @type {Map<number, string>} */
    #owners = new Map();

    /** @param {import('./context.mjs').ScenarioContext} context */
    constructor(context) { this.#context = context; }

    /** The ID of a machine on which no member runs. */
    get free() {
        const { ids, members } = this.#context;
        const slot = ids.find((id) => !members.includes(id));
        if (!slot) throw new Error('the scenario has too few nodes');
        return slot;
    }

    /** Returns the leader's member list, and checks that no Raft ID was reused. @returns {Promise<Member[]>} */
    async members() {
        const s = this.#context;
        /** @type {Member[]} */
        const members = await s.call(await s.leader(), 'raft_cluster');
        for (const { raftId, nodeId } of members) {
            const owner = this.#owners.get(raftId) ?? nodeId;
            s.expect(owner === nodeId, `raft ID ${raftId} was used for a second node`);
            this.#owners.set(raftId, owner);
        }
        return members;
    }

    /** Returns the Raft ID of a running node. @param {number} id @returns {Promise<number>} */
    async raftId(id) { return (await this.#context.call(id, 'otento_status')).raftId; }

    /** Starts a new node with the common command line, and returns its ID. */
    addNode() {
        const s = this.#context;
        const id = this.free;
        s.members = [...s.members, id];
        s.cluster.publishAddresses(s.members);
        s.start(id);
        return id;
    }

    /** Kills a node and discards its disk, without reporting the failure to the cluster. @param {number} id */
    async lose(id) {
        const s = this.#context;
        s.members = s.others(id);
        s.cluster.publishAddresses(s.members);
        await this.clear(id);
    }

    /** Kills a node and gives it a new, initialized disk. @param {number} id */
    async clear(id) {
        await this.#context.wipe(id);
        this.#context.cluster.initialize(id);
    }

    /** Stops a node gracefully, discards its disk, and reports it as permanently failed. @param {number} id */
    async retire(id) {
        const s = this.#context;
        const raftId = await this.raftId(id);
        await s.end([id], 'SIGTERM');
        // With two voters, a removal needs both votes. So the disk is kept until the node has left the cluster.
        while (s.members.length === 2 && !/left the cluster/.test(s.cluster.output(id))) {
            s.log(`node${id} is still a member, and is restarted so that it can leave`);
            s.start(id);
            await s.ready(id);
            await s.end([id], 'SIGTERM');
        }
        await this.lose(id);
        await this.report(raftId);
    }

    /** Reports a member as permanently failed. @param {number} raftId */
    async report(raftId) {
        const s = this.#context;
        let why = '';
        const taken = await until(async () => {
            const { rpc } = s.cluster.node(s.random.pick(s.members));
            return rpc.call('otento_reportGone', [raftId], REPORT_MS).catch((error) => { why = error.message; });
        }, s.timeoutSeconds);
        if (!taken) s.abort(`no node accepts the report that member ${raftId} has failed permanently: ${why}`);
    }

    /** Reports every member that is not a running node as permanently failed. */
    async reportLostMembers() {
        const { cluster, members } = this.#context;
        const keys = members.map((id) => /node id ([0-9a-f]{128})/.exec(cluster.output(id))?.[1]);
        for (const { raftId, nodeId } of await this.members()) if (!keys.includes(nodeId)) await this.report(raftId);
    }

    /**
     * Waits until the cluster has bootstrapped. If an initial member lost its disk, applies the remedy that the others
     * name.
     * @param {number} emptied  The node whose disk was lost.
     */
    async waitForBootstrap(emptied) {
        const s = this.#context;
        const advice = new RegExp(`waiting for member (\\d+) \\(${address(emptied)}:.*--members\\.failed`);
        const begun = await until(async () => {
            const says = await Promise.all(s.members.map((id) => s.readiness(id)));
            if (says.some(({ status }) => status === 200)) return true;
            // A node that is trying to join is no longer one of the initial members.
            const gone = says[emptied - 1].text.includes('joining') && says.map(({ text }) => advice.exec(text)?.[1]).find(Boolean);
            if (gone) await this.#leaveOut(gone, s.others(emptied));
            return false;
        }, s.timeoutSeconds);
        if (!begun) s.abort(`the cluster does not bootstrap: ${await s.describe()}`);
    }

    /** @param {string} raftId @param {number[]} ids */
    async #leaveOut(raftId, ids) {
        const s = this.#context;
        s.log(`nodes ${ids} start with --members.failed ${raftId}`);
        await s.end(ids);
        for (const id of ids) s.cluster.node(id).flags = ['--members.failed', raftId];
        s.start(...ids);
        for (const id of ids) s.cluster.node(id).flags = [];
    }

    /** Restores an empty node's data directory from an archive. @param {number} id @param {string} slot */
    restore(id, slot) { run([this.#context.cluster.otento, 'restore', '--from', slot,
        '--datadir', this.#context.cluster.node(id).folder]); }

    /** Runs `otento recover` on a stopped node, after the majority is lost. @param {number} id */
    recover(id) {
        const { cluster, log } = this.#context;
        const said = run([...cluster.network.inside(id), cluster.otento, '--datadir', cluster.node(id).folder,
            'recover', '--yes', CHAIN]);
        log(`otento recover:\n${said.trim()}`);
    }

    /** Adds or retires nodes until the cluster has `size` members. @param {number} size */
    async resize(size) {
        const s = this.#context;
        while (s.members.length < size) this.addNode();
        await s.ready(...s.members);
        await this.setAutopilot({ minVoters: Math.min(size, 3) });
        while (s.members.length > size) {
            const voters = s.members.length - 1;
            await this.retire(s.random.pick(s.members));
            await this.waitForMembership(voters);
        }
        await this.waitForMembership(size);
    }

    /** Waits until the members are exactly the running nodes, and `voters` of them vote. @param {number} voters */
    async waitForMembership(voters) {
        const s = this.#context;
        let seen = '';
        const agreed = await until(async () => {
            const members = await this.members();
            seen = members.map(({ raftId, role }) => `${raftId} ${role}`).join(', ');
            const ours = await Promise.all(s.members.map((id) => this.raftId(id)));
            return members.length === ours.length && members.every(({ raftId }) => ours.includes(raftId)) &&
                members.filter(({ role }) => role !== 'learner').length === voters;
        }, s.timeoutSeconds);
        if (!agreed) {
            s.abort(`expected nodes ${s.members} as members with ${voters} voters, found ${seen}; ${await this.#why()}`);
        }
    }

    /** Returns the autopilot's next planned action, which explains why the membership is not changing. */
    async #why() {
        const s = this.#context;
        const { next } = await s.call(await s.leader(), 'otento_autopilot');
        return `next: ${JSON.stringify(next)}`;
    }

    /** With --short, lets a new node vote after one second in sync instead of ten. */
    async shortenStabilization() { if (this.#context.short) await this.setAutopilot({ stableSeconds: 1 }); }

    /** @param {{ minVoters?: number, stableSeconds?: number }} settings  The autopilot settings to apply. */
    async setAutopilot(settings) {
        const s = this.#context;
        const chosen = await until(async () =>
            s.cluster.node(await s.leader()).rpc.call('otento_setAutopilot', [settings], REPORT_MS), s.timeoutSeconds);
        if (!chosen) s.abort(`the cluster does not accept the autopilot settings ${JSON.stringify(settings)}`);
    }
}
