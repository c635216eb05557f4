// Acts as the task runner for nodes that bootstrap and join by themselves. It starts and stops nodes and reports
// permanent failures. The cluster itself decides on its membership.
import { address } from './network.mjs';
import { run } from './shell.mjs';
import { until } from './wait.mjs';

const CHAIN = '1337';
const REPORT_MS = 15_000;

/** @typedef {{ raftId: number, nodeId: string, role: string }} Member */

export class Fleet {
    #stage;
    /** The node ID that each Raft ID was first seen with. @type {Map<number, string>} */
    #owners = new Map();

    /** @param {import('./stage.mjs').Stage} stage */
    constructor(stage) { this.#stage = stage; }

    /** The ID of a machine on which no member runs. */
    get free() {
        const { ids, members } = this.#stage;
        const place = ids.find((id) => !members.includes(id));
        if (!place) throw new Error('the scenario has too few nodes');
        return place;
    }

    /** Returns the leader's member list, and checks that no Raft ID was reused. @returns {Promise<Member[]>} */
    async members() {
        const s = this.#stage;
        /** @type {Member[]} */
        const members = await s.ask(await s.leader(), 'raft_cluster');
        for (const { raftId, nodeId } of members) {
            const owner = this.#owners.get(raftId) ?? nodeId;
            s.expect(owner === nodeId, `raft ID ${raftId} was used for a second node`);
            this.#owners.set(raftId, owner);
        }
        return members;
    }

    /** Returns the Raft ID of a running node. @param {number} id @returns {Promise<number>} */
    async raftId(id) { return (await this.#stage.ask(id, 'otento_status')).raftId; }

    /** Starts a new node with the common command line, and returns its ID. */
    enter() {
        const s = this.#stage;
        const id = this.free;
        s.members = [...s.members, id];
        s.cluster.name(s.members);
        s.start(id);
        return id;
    }

    /** Kills a node and discards its disk, without reporting the failure to the cluster. @param {number} id */
    async lose(id) {
        const s = this.#stage;
        s.members = s.others(id);
        s.cluster.name(s.members);
        await this.clear(id);
    }

    /** Kills a node and gives it a new, initialized disk. @param {number} id */
    async clear(id) {
        await this.#stage.wipe(id);
        this.#stage.cluster.found(id);
    }

    /** Stops a node gracefully, discards its disk, and reports it as permanently failed. @param {number} id */
    async retire(id) {
        const s = this.#stage;
        const raftId = await this.raftId(id);
        await s.end([id], 'SIGTERM');
        // With two voters, a removal needs both votes. So the disk is kept until the node has left the cluster.
        while (s.members.length === 2 && !/left the cluster/.test(s.cluster.said(id))) {
            s.say(`node${id} is still a member, and is restarted so that it can leave`);
            s.start(id);
            await s.ready(id);
            await s.end([id], 'SIGTERM');
        }
        await this.lose(id);
        await this.report(raftId);
    }

    /** Reports a member as permanently failed. @param {number} raftId */
    async report(raftId) {
        const s = this.#stage;
        let why = '';
        const taken = await until(async () => {
            const { rpc } = s.cluster.node(s.chance.pick(s.members));
            return rpc.ask('otento_reportGone', [raftId], REPORT_MS).catch((error) => { why = error.message; });
        }, s.patience);
        if (!taken) s.giveUp(`no node accepts the report that member ${raftId} has failed permanently: ${why}`);
    }

    /** Reports every member that is not a running node as permanently failed. */
    async forget() {
        const { cluster, members } = this.#stage;
        const keys = members.map((id) => /node id ([0-9a-f]{128})/.exec(cluster.said(id))?.[1]);
        for (const { raftId, nodeId } of await this.members()) if (!keys.includes(nodeId)) await this.report(raftId);
    }

    /**
     * Waits until the cluster has bootstrapped. If an initial member lost its disk, applies the remedy that the others
     * name.
     * @param {number} emptied  The node whose disk was lost.
     */
    async begin(emptied) {
        const s = this.#stage;
        const advice = new RegExp(`waiting for member (\\d+) \\(${address(emptied)}:.*--members\\.gone`);
        const begun = await until(async () => {
            const says = await Promise.all(s.members.map((id) => s.readiness(id)));
            if (says.some(({ status }) => status === 200)) return true;
            // A node that is trying to join is no longer one of the initial members.
            const gone = says[emptied - 1].text.includes('joining') && says.map(({ text }) => advice.exec(text)?.[1]).find(Boolean);
            if (gone) await this.#leaveOut(gone, s.others(emptied));
            return false;
        }, s.patience);
        if (!begun) s.giveUp(`the cluster does not bootstrap: ${await s.describe()}`);
    }

    /** @param {string} raftId @param {number[]} ids */
    async #leaveOut(raftId, ids) {
        const s = this.#stage;
        s.say(`nodes ${ids} start with --members.gone ${raftId}`);
        await s.end(ids);
        for (const id of ids) s.cluster.node(id).flags = ['--members.gone', raftId];
        s.start(...ids);
        for (const id of ids) s.cluster.node(id).flags = [];
    }

    /** Restores an empty node's data directory from an archive. @param {number} id @param {string} place */
    restore(id, place) { run([this.#stage.cluster.otento, 'restore', '--from', place, '--datadir', this.#stage.cluster.node(id).folder]); }

    /** Runs `otento recover` on a stopped node, after the majority is lost. @param {number} id */
    recover(id) {
        const { cluster, say } = this.#stage;
        const said = run([...cluster.network.inside(id), cluster.otento, '--datadir', cluster.node(id).folder, 'recover', '--yes', CHAIN]);
        say(`otento recover:\n${said.trim()}`);
    }

    /** Adds or retires nodes until the cluster has `size` members. @param {number} size */
    async resize(size) {
        const s = this.#stage;
        while (s.members.length < size) this.enter();
        await s.ready(...s.members);
        await this.choose({ minVoters: Math.min(size, 3) });
        while (s.members.length > size) {
            const voters = s.members.length - 1;
            await this.retire(s.chance.pick(s.members));
            await this.agree(voters);
        }
        await this.agree(size);
    }

    /** Waits until the members are exactly the running nodes, and `voters` of them vote. @param {number} voters */
    async agree(voters) {
        const s = this.#stage;
        let seen = '';
        const agreed = await until(async () => {
            const members = await this.members();
            seen = members.map(({ raftId, role }) => `${raftId} ${role}`).join(', ');
            const ours = await Promise.all(s.members.map((id) => this.raftId(id)));
            return members.length === ours.length && members.every(({ raftId }) => ours.includes(raftId)) &&
                members.filter(({ role }) => role !== 'learner').length === voters;
        }, s.patience);
        if (!agreed) s.giveUp(`expected nodes ${s.members} as members with ${voters} voters, found ${seen}; ${await this.#why()}`);
    }

    /** Returns the autopilot's next planned action, which explains why the membership is not changing. */
    async #why() {
        const s = this.#stage;
        const { next } = await s.ask(await s.leader(), 'otento_autopilot');
        return `next: ${JSON.stringify(next)}`;
    }

    /** With --short, lets a new node vote after one second in sync instead of ten. */
    async hurry() { if (this.#stage.short) await this.choose({ stableSeconds: 1 }); }

    /** @param {{ minVoters?: number, stableSeconds?: number }} settings  The autopilot settings to apply. */
    async choose(settings) {
        const s = this.#stage;
        const chosen = await until(async () => s.cluster.node(await s.leader()).rpc.ask('otento_setAutopilot', [settings], REPORT_MS), s.patience);
        if (!chosen) s.giveUp(`the cluster does not accept the autopilot settings ${JSON.stringify(settings)}`);
    }
}
