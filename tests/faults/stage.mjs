// The words in which scenarios are written: what can happen to a ledger, and what has to come of it. Waiting always means
// waiting for a state, with a limit that a busy machine does not reach; what does not come is a finding and ends the scenario.
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { damageFile, fillDisk, freeDisk } from './disks.mjs';
import { address } from './network.mjs';
import { until } from './wait.mjs';

const PATIENCE_S = 120;
/** Once something was found, the verdict is clear, and there is less reason to wait. */
const PATIENCE_AFTER_FINDING_S = 15;
const REFILL_MS = 300;
/** How much of its pauses a scenario keeps in its short form. */
const SHORT = 0.2;
/** What the manual says to keep of a node (docs/operations.md, "Back up"). */
const KEPT = ['geth/nodekey', 'geth/genesis.json', 'static-nodes.json'];

/** What a node says that cannot help itself: which file to remove, or which call makes room for it. */
const ADVICE = /\bremove\b|raft_removePeer/;

/** @typedef {import('./cluster.mjs').Accident} Accident */
/** What a node has: its head, and the acknowledged transactions up to there. @typedef {{ head: number, mined: Set<string> }} Inventory */

/** Something did not come that the rest of the scenario needs. */
export class GivenUp extends Error {}

export class Stage {
    #refills = new Map();
    /** @type {{ id: number, words: RegExp }[]} */
    #excuses = [];
    #under;
    #short;
    /** Nodes that belong to the ledger, and have to be in service at the end. */
    members;
    /** Nodes that are right to wait at the end, and have to serve what they have. @type {number[]} */
    witnesses = [];

    /**
     * @param {object} run
     * @param {import('./cluster.mjs').Cluster} run.cluster
     * @param {import('./load.mjs').Load} run.load
     * @param {import('./watch.mjs').Watch} run.watch
     * @param {import('./findings.mjs').Findings} run.findings
     * @param {import('./chance.mjs').Chance} run.chance
     * @param {(text: string) => void} run.say
     * @param {boolean} run.short
     * @param {number[]} run.members  At the beginning.
     * @param {string} run.under  The folder within a data directory that has a disk of its own.
     */
    constructor({ cluster, load, watch, findings, chance, say, short, members, under }) {
        this.cluster = cluster;
        this.load = load;
        this.watch = watch;
        this.findings = findings;
        this.chance = chance;
        this.say = say;
        this.#short = short;
        this.#under = under;
        this.members = members;
    }

    /** Seconds within which everything has to come. */
    get patience() { return this.findings.none ? PATIENCE_S : PATIENCE_AFTER_FINDING_S; }

    // --- Who

    get ids() { return this.cluster.ids; }

    /** Of the members. @param {number[]} ids */
    others(...ids) { return this.members.filter((id) => !ids.includes(id)); }

    /** The node that leads in the highest term. */
    async leader() {
        const found = await until(async () => {
            const claims = await Promise.all(this.cluster.running().map(async ({ id, rpc }) => {
                const role = await rpc.ask('raft_role', [], 1000).catch(() => '');
                return { id, term: role === 'minter' ? await rpc.metric('otento_raft_term').catch(() => 0) : 0 };
            }));
            return claims.filter((claim) => claim.term > 0).sort((a, b) => b.term - a.term)[0];
        }, this.patience);
        return found?.id ?? this.giveUp('nobody leads');
    }

    async follower() { return this.chance.pick(this.others(await this.leader())); }

    // --- What happens

    /** @param {number[]} ids */
    start(...ids) { for (const id of ids) this.cluster.start(id); }

    /** @param {number[]} ids @param {NodeJS.Signals} [signal] */
    async end(ids, signal) { await Promise.all(ids.map((id) => this.cluster.end(id, signal))); }

    /** @param {number} id */
    freeze(id) { this.cluster.signal(id, 'SIGSTOP'); }

    /** @param {number} id */
    wake(id) { this.cluster.signal(id, 'SIGCONT'); }

    /** Neither hears the other. @param {number[]} one @param {number[]} other */
    cut(one, other) {
        this.cluster.network.lose(one, other);
        this.cluster.network.lose(other, one);
    }

    /** They do not hear those that speak, who hear them. @param {number[]} ids @param {number[]} speakers */
    deafen(ids, speakers) { this.cluster.network.lose(ids, speakers); }

    /** Some percent of the packets between all nodes. @param {number} percent */
    lose(percent) { this.cluster.network.lose(this.ids, this.ids, percent); }

    /**
     * Delays and reorders the packets that these nodes send.
     * @param {number[]} ids
     * @param {number} delay  In milliseconds.
     * @param {number} jitter  In milliseconds.
     */
    slow(ids, delay, jitter) { this.cluster.network.slow(ids, delay, jitter); }

    heal() { this.cluster.network.heal(); }

    /** @param {number} id */
    #disk(id) { return join(this.cluster.node(id).folder, this.#under); }

    /** Not one more byte fits, until there is room again: what a node frees is taken. @param {number[]} ids */
    fill(...ids) {
        for (const id of ids) {
            fillDisk(this.#disk(id));
            this.#refills.set(id, setInterval(() => fillDisk(this.#disk(id)), REFILL_MS));
        }
    }

    /** @param {number[]} ids */
    free(...ids) {
        for (const id of ids) {
            clearInterval(this.#refills.get(id));
            freeDisk(this.#disk(id));
        }
    }

    /** Files of a stopped node. @param {number} id @param {import('./disks.mjs').Damage} damage */
    damage(id, damage) {
        const what = damageFile(this.cluster.node(id).folder, damage, this.chance);
        this.say(`node${id}: ${what}`);
    }

    /** @param {number} id */
    #backup(id) { return join(this.cluster.folder, `node${id}.backup`); }

    /** The data directory of a stopped node. @param {number} id */
    copy(id) {
        rmSync(this.#backup(id), { recursive: true, force: true });
        cpSync(this.cluster.node(id).folder, this.#backup(id), { recursive: true, filter: (path) => !path.endsWith('.ipc') });
    }

    /** Stops the node, copies its data directory, and starts it again. @param {number} id */
    async backup(id) {
        await this.end([id], 'SIGTERM');
        this.copy(id);
        this.start(id);
        await this.ready(id);
    }

    /** Kills the node and puts the copy in the place of what it had. @param {number} id */
    async restore(id) {
        await this.wipe(id);
        cpSync(this.#backup(id), this.cluster.node(id).folder, { recursive: true });
    }

    /** Kills the node and empties its disk, but for what the manual says to keep if that was kept. @param {number} id */
    async wipe(id, { kept = false } = {}) {
        await this.end([id]);
        const { folder } = this.cluster.node(id);
        const safe = join(this.cluster.folder, `node${id}.kept`);
        if (kept) for (const file of KEPT) cpSync(join(folder, file), join(safe, file));
        this.cluster.empty(id);
        if (kept) cpSync(safe, folder, { recursive: true });
    }

    /** What the manual says to do about a lost disk: the old member out, a new one in. @param {number} id */
    async replace(id) {
        await this.end([id]);
        const leader = this.cluster.node(await this.leader());
        const node = this.cluster.node(id);
        this.say(`node${id} is replaced: raft_removePeer(${node.raftId}), then as a new node`);
        await leader.rpc.ask('raft_removePeer', [node.raftId], 30_000);
        await this.wipe(id);
        this.cluster.found(id);
        node.flags = this.others(id).flatMap((other) => ['--join', `${address(other)}:30303`]);
        this.start(id);
        const enode = await until(async () => /raft_addPeer\("(enode:[^"]+)"\)/.exec(this.cluster.said(id))?.[1], this.patience);
        if (!enode) this.giveUp(`node${id} does not say how it is to be added`);
        node.raftId = await leader.rpc.ask('raft_addPeer', [enode], 30_000);
        await this.ready(id);
    }

    // --- Time

    /** Lets users go on for a while. @param {number} seconds */
    async pass(seconds) { await sleep(1000 * seconds * (this.#short ? SHORT : 1)); }

    get short() { return this.#short; }

    /** All of them, or the first in the short form. @template T @param {T[]} list @returns {T[]} */
    rounds(list) { return this.#short ? list.slice(0, 1) : list; }

    // --- What has to come

    /** @param {string} text @returns {never} */
    giveUp(text) {
        this.findings.add('stuck', text);
        throw new GivenUp(text);
    }

    /** A rule that this scenario alone can check. @param {unknown} holds @param {string} text */
    expect(holds, text) { if (!holds) this.findings.add('wrong', text); }

    /**
     * What a node answers, however long a busy machine takes for it.
     * @param {number} id
     * @param {string} method
     * @returns {Promise<any>}
     */
    async ask(id, method) {
        const answer = await until(async () => ({ value: await this.cluster.node(id).rpc.ask(method) }), this.patience);
        return answer ? answer.value : this.giveUp(`node${id} does not answer ${method}`);
    }

    /** `/readyz`, or why there is none. @param {number} id */
    async readiness(id) {
        const { rpc } = this.cluster.node(id);
        return rpc.get('/readyz').catch((error) => ({ status: 0, text: `no answer (${error.message})` }));
    }

    /** @param {number[]} ids */
    async ready(...ids) {
        const began = performance.now();
        for (const id of ids) {
            const ready = await until(async () => (await this.readiness(id)).status === 200, this.patience);
            if (!ready) this.giveUp(`node${id} is not ready: ${(await this.readiness(id)).text}`);
        }
        this.say(`ready: ${ids.map((id) => `node${id}`).join(', ')}, after ${((performance.now() - began) / 1000).toFixed(1)} s`);
    }

    /** The ledger goes on: so many new blocks. @param {number} blocks */
    async progress(blocks = 20) {
        const goal = this.watch.head + blocks;
        const came = await until(async () => this.watch.head >= goal, this.patience);
        if (!came) this.giveUp(`no ${blocks} new blocks came; ${await this.describe()}`);
    }

    /** The ledger goes on to take what users send: so many megabytes more. @param {number} megabytes */
    async written(megabytes) {
        const bytes = () => this.load.acknowledged().reduce((sum, tx) => sum + tx.size, 0);
        const goal = bytes() + 1e6 * megabytes;
        // The timeout applies to each megabyte, because a busy machine slows the clients down.
        while (bytes() < goal) {
            const next = Math.min(goal, bytes() + 1e6);
            const came = await until(async () => bytes() >= next, this.patience);
            if (!came) this.giveUp(`users cannot send ${megabytes} MB more; ${await this.describe()}`);
        }
    }

    /**
     * A node that was started on what is left of its files comes back by itself, or says what is to be done.
     * @param {number} id
     * @returns {Promise<string>}  `ready`, or its words.
     */
    async outcome(id) {
        const earlier = this.cluster.accidents.length;
        this.excuse(id, ADVICE);
        const outcome = await until(async () => {
            const { status, text } = await this.readiness(id);
            const ends = this.cluster.accidents.slice(earlier).filter((accident) => accident.node.id === id);
            return status === 200 ? 'ready' : ends.length > 2 ? ends[0].said : ADVICE.test(text) ? text : null;
        }, this.patience);
        this.say(`node${id}: ${outcome}`);
        return outcome ?? this.giveUp(`node${id} does not come back: ${(await this.readiness(id)).text}`);
    }

    /** As outcome(), and where it says what is to be done, that helps. @param {number} id */
    async recovers(id) {
        if (await this.outcome(id) !== 'ready') await this.replace(id);
    }

    /** Whatever has been acknowledged so far is mined, by those that run. */
    async kept() {
        const { rpc } = this.cluster.node(await this.leader());
        let open = this.load.acknowledged();
        await until(async () => {
            const receipts = await rpc.askAll(open.map((tx) => ['eth_getTransactionReceipt', [tx.hash]]));
            open = open.filter((_, i) => !receipts[i]);
            return open.length === 0;
        }, this.patience);
        for (const tx of open) this.findings.add('missing', `${tx.hash} was acknowledged and is not mined while a node is away`);
    }

    /**
     * A node takes no part, and says for whom it waits.
     * @param {number} id
     * @param {number[]} missing  Whom it has to name.
     */
    async waitsFor(id, missing) {
        let text = '';
        const says = await until(async () => {
            const answer = await this.readiness(id);
            text = answer.text;
            return answer.status === 503 && missing.every((other) => new RegExp(`\\b(${address(other)}|${other})\\b`).test(text));
        }, this.patience);
        this.expect(says, `node${id} does not wait${missing.map((other) => ` for node${other}`).join('')}: ${text}`);
    }

    /** @param {number} id @returns {Promise<Inventory>} */
    async inventory(id) {
        const { rpc } = this.cluster.node(id);
        const head = Number(await this.ask(id, 'eth_blockNumber'));
        const promised = this.load.acknowledged();
        const receipts = await rpc.askAll(promised.map((tx) => ['eth_getTransactionReceipt', [tx.hash]]));
        const mined = promised.filter((_, i) => receipts[i] && Number(receipts[i].blockNumber) <= head);
        return { head, mined: new Set(mined.map((tx) => tx.hash)) };
    }

    /** As inventory(), with what waits to be mined: all that the node's disk has. @param {number} id @returns {Promise<Inventory>} */
    async holdings(id) {
        const { rpc } = this.cluster.node(id);
        const promised = this.load.acknowledged();
        const known = await rpc.askAll(promised.map((tx) => ['eth_getTransactionByHash', [tx.hash]]));
        return { head: Number(await this.ask(id, 'eth_blockNumber')), mined: new Set(promised.filter((_, i) => known[i]).map((tx) => tx.hash)) };
    }

    /** Too many disks are gone: nobody can be blamed for what was not on the one that is left. @param {Inventory} left */
    forgive({ head, mined }) {
        this.watch.rewind(head);
        for (const tx of this.load.acknowledged()) if (!mined.has(tx.hash)) tx.acknowledged = 0;
    }

    async describe() {
        return (await Promise.all(this.ids.map(async (id) => `node${id}: ${(await this.readiness(id)).text}`))).join('; ');
    }

    /** It is right that this node ends by itself, if it says these words last. @param {number} id @param {RegExp} words */
    excuse(id, words) { this.#excuses.push({ id, words }); }

    /** @param {Accident} accident */
    isExcused({ node, signal, code, said }) {
        return signal === null && code !== null && this.#excuses.some(({ id, words }) => id === node.id && words.test(said));
    }

    /** Nothing goes on by itself any more. */
    close() { for (const timer of this.#refills.values()) clearInterval(timer); }
}
