// The operations that scenarios use to inject faults and to state their expectations. Every wait polls for a state,
// with a timeout that even a busy machine does not reach. A timeout is a finding, and usually aborts the scenario.
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { damageFile, fillDisk, freeDisk } from './disks.mjs';
import { address } from './network.mjs';
import { until } from './wait.mjs';

const TIMEOUT_S = 120;
/** The shorter timeout that applies once the run has a finding and so has already failed. */
const TIMEOUT_AFTER_FINDING_S = 15;
const REFILL_MS = 300;
/** The factor by which --short scales the pauses. */
const SHORT = 0.2;
/** The files of a node that the manual tells operators to back up. */
const KEPT = ['geth/nodekey', 'geth/genesis.json', 'static-nodes.json'];

/** Matches the remedy that a node names when it cannot recover: a file to remove, or a call of raft_removePeer. */
const ADVICE = /\bremove\b|raft_removePeer/;

/** @typedef {import('./cluster.mjs').Crash} Crash */
/**
 * A node's head block number and the acknowledged transactions that it has.
 * @typedef {{ head: number, mined: Set<string> }} Inventory
 */

/** Thrown when a state that the rest of the scenario needs was not reached. */
export class ScenarioAborted extends Error {}

export class ScenarioContext {
    #refills = new Map();
    /** @type {{ id: number, pattern: RegExp }[]} */
    #allowedExits = [];
    #under;
    #short;
    /** The cluster's members, which must be ready at the end of the run. */
    members;
    /** Nodes that need not be ready at the end, but must serve the data that they have. @type {number[]} */
    readOnlyNodes = [];

    /**
     * @param {object} run
     * @param {import('./cluster.mjs').Cluster} run.cluster
     * @param {import('./load.mjs').Load} run.load
     * @param {import('./watch.mjs').Watch} run.watch
     * @param {import('./findings.mjs').Findings} run.findings
     * @param {import('./random.mjs').Random} run.random
     * @param {(text: string) => void} run.log
     * @param {boolean} run.short
     * @param {number[]} run.members  The initial members.
     * @param {string} run.under  The folder within a data directory that is on a separate disk.
     */
    constructor({ cluster, load, watch, findings, random, log, short, members, under }) {
        this.cluster = cluster;
        this.load = load;
        this.watch = watch;
        this.findings = findings;
        this.random = random;
        this.log = log;
        this.#short = short;
        this.#under = under;
        this.members = members;
    }

    /** The timeout of every wait, in seconds. */
    get timeoutSeconds() { return this.findings.none ? TIMEOUT_S : TIMEOUT_AFTER_FINDING_S; }

    // Selecting nodes

    get ids() { return this.cluster.ids; }

    /** Returns the members other than `ids`. @param {number[]} ids */
    others(...ids) { return this.members.filter((id) => !ids.includes(id)); }

    /** Returns the ID of the leader with the highest term. */
    async leader() {
        const found = await until(async () => {
            const claims = await Promise.all(this.cluster.running().map(async ({ id, rpc }) => {
                const role = await rpc.call('raft_role', [], 1000).catch(() => '');
                return { id, term: role === 'minter' ? await rpc.metric('otento_raft_term').catch(() => 0) : 0 };
            }));
            return claims.filter((claim) => claim.term > 0).sort((a, b) => b.term - a.term)[0];
        }, this.timeoutSeconds);
        return found?.id ?? this.abort('no node is the leader');
    }

    async follower() { return this.random.pick(this.others(await this.leader())); }

    // Injecting faults

    /** @param {number[]} ids */
    start(...ids) { for (const id of ids) this.cluster.start(id); }

    /** @param {number[]} ids @param {NodeJS.Signals} [signal] */
    async end(ids, signal) { await Promise.all(ids.map((id) => this.cluster.end(id, signal))); }

    /** @param {number} id */
    freeze(id) { this.cluster.signal(id, 'SIGSTOP'); }

    /** @param {number} id */
    wake(id) { this.cluster.signal(id, 'SIGCONT'); }

    /** Drops all packets between two groups of nodes. @param {number[]} one @param {number[]} other */
    cut(one, other) {
        this.cluster.network.lose(one, other);
        this.cluster.network.lose(other, one);
    }

    /**
     * Drops the packets from `senders` to `ids`, but not those in the other direction.
     * @param {number[]} ids
     * @param {number[]} senders
     */
    dropIncoming(ids, senders) { this.cluster.network.lose(ids, senders); }

    /** Drops a percentage of the packets between all nodes. @param {number} percent */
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

    /**
     * Fills the nodes' disks, and keeps filling any space that they release until `free` is called.
     * @param {number[]} ids
     */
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

    /** Damages a file of a stopped node. @param {number} id @param {import('./disks.mjs').Damage} damage */
    damage(id, damage) {
        const what = damageFile(this.cluster.node(id).folder, damage, this.random);
        this.log(`node${id}: ${what}`);
    }

    /** @param {number} id */
    #backup(id) { return join(this.cluster.folder, `node${id}.backup`); }

    /** Copies the data directory of a stopped node. @param {number} id */
    copy(id) {
        rmSync(this.#backup(id), { recursive: true, force: true });
        cpSync(this.cluster.node(id).folder, this.#backup(id),
            { recursive: true, filter: (path) => !path.endsWith('.ipc') });
    }

    /** Stops the node, copies its data directory, and starts it again. @param {number} id */
    async backup(id) {
        await this.end([id], 'SIGTERM');
        this.copy(id);
        this.start(id);
        await this.ready(id);
    }

    /** Kills the node and replaces its data directory with the copy. @param {number} id */
    async restore(id) {
        await this.wipe(id);
        cpSync(this.#backup(id), this.cluster.node(id).folder, { recursive: true });
    }

    /**
     * Kills the node and empties its disk. With `kept`, the files that operators back up survive.
     * @param {number} id
     */
    async wipe(id, { kept = false } = {}) {
        await this.end([id]);
        const { folder } = this.cluster.node(id);
        const safe = join(this.cluster.folder, `node${id}.kept`);
        if (kept) for (const file of KEPT) cpSync(join(folder, file), join(safe, file));
        this.cluster.empty(id);
        if (kept) cpSync(safe, folder, { recursive: true });
    }

    /**
     * Replaces a node as the manual describes for a lost disk: removes the member and adds a new one.
     * @param {number} id
     */
    async replace(id) {
        await this.end([id]);
        const leader = this.cluster.node(await this.leader());
        const node = this.cluster.node(id);
        this.log(`node${id} is replaced: raft_removePeer(${node.raftId}), then as a new node`);
        await leader.rpc.call('raft_removePeer', [node.raftId], 30_000);
        await this.wipe(id);
        this.cluster.initialize(id);
        node.flags = this.others(id).flatMap((other) => ['--join', `${address(other)}:30303`]);
        this.start(id);
        const enode = await until(async () => /raft_addPeer\("(enode:[^"]+)"\)/.exec(this.cluster.output(id))?.[1], this.timeoutSeconds);
        if (!enode) this.abort(`node${id} does not log the raft_addPeer call that adds it`);
        node.raftId = await leader.rpc.call('raft_addPeer', [enode], 30_000);
        await this.ready(id);
    }

    // Timing

    /** Lets the load run for some seconds, or for a fraction of them with --short. @param {number} seconds */
    async runFor(seconds) { await sleep(1000 * seconds * (this.#short ? SHORT : 1)); }

    get short() { return this.#short; }

    /** Returns the list, or only its first element with --short. @template T @param {T[]} list @returns {T[]} */
    rounds(list) { return this.#short ? list.slice(0, 1) : list; }

    // Expectations

    /** @param {string} text @returns {never} */
    abort(text) {
        this.findings.add('stuck', text);
        throw new ScenarioAborted(text);
    }

    /** Records a finding unless a rule of this scenario holds. @param {unknown} holds @param {string} text */
    expect(holds, text) { if (!holds) this.findings.add('wrong', text); }

    /**
     * Calls a method on a node, and retries until it succeeds or the timeout expires.
     * @param {number} id
     * @param {string} method
     * @returns {Promise<any>}
     */
    async call(id, method) {
        const answer = await until(async () => ({ value: await this.cluster.node(id).rpc.call(method) }),
            this.timeoutSeconds);
        return answer ? answer.value : this.abort(`node${id} does not respond to ${method}`);
    }

    /** Returns the node's /readyz response, or status 0 and the connection error. @param {number} id */
    async readiness(id) {
        const { rpc } = this.cluster.node(id);
        return rpc.get('/readyz').catch((error) => ({ status: 0, text: `no response (${error.message})` }));
    }

    /** @param {number[]} ids */
    async ready(...ids) {
        const began = performance.now();
        for (const id of ids) {
            const ready = await until(async () => (await this.readiness(id)).status === 200, this.timeoutSeconds);
            if (!ready) this.abort(`node${id} is not ready: ${(await this.readiness(id)).text}`);
        }
        this.log(`ready: ${ids.map((id) => `node${id}`).join(', ')}, after ${((performance.now() - began) / 1000).toFixed(1)} s`);
    }

    /** Waits until the chain has grown by this number of blocks. @param {number} blocks */
    async progress(blocks = 20) {
        const goal = this.watch.head + blocks;
        const came = await until(async () => this.watch.head >= goal, this.timeoutSeconds);
        if (!came) this.abort(`the chain did not grow by ${blocks} blocks; ${await this.describe()}`);
    }

    /** Waits until the nodes have acknowledged this many more megabytes of transactions. @param {number} megabytes */
    async written(megabytes) {
        const bytes = () => this.load.acknowledged().reduce((sum, tx) => sum + tx.size, 0);
        const goal = bytes() + 1e6 * megabytes;
        // The timeout applies to each megabyte, because a busy machine slows the clients down.
        while (bytes() < goal) {
            const next = Math.min(goal, bytes() + 1e6);
            const came = await until(async () => bytes() >= next, this.timeoutSeconds);
            if (!came) this.abort(`the nodes did not accept ${megabytes} MB more; ${await this.describe()}`);
        }
    }

    /**
     * Waits until a node that was started on damaged or missing files is ready, names a remedy, or keeps exiting.
     * @param {number} id
     * @returns {Promise<string>}  `ready`, or the node's message.
     */
    async outcome(id) {
        const earlier = this.cluster.crashes.length;
        this.allowExit(id, ADVICE);
        const outcome = await until(async () => {
            const { status, text } = await this.readiness(id);
            const ends = this.cluster.crashes.slice(earlier).filter((crash) => crash.node.id === id);
            return status === 200 ? 'ready' : ends.length > 2 ? ends[0].lastLine : ADVICE.test(text) ? text : null;
        }, this.timeoutSeconds);
        this.log(`node${id}: ${outcome}`);
        return outcome ?? this.abort(`node${id} does not recover: ${(await this.readiness(id)).text}`);
    }

    /** Waits for `outcome`, and replaces the node if it did not become ready by itself. @param {number} id */
    async expectRecovery(id) {
        if (await this.outcome(id) !== 'ready') await this.replace(id);
    }

    /** Checks that the running nodes mine every transaction that has been acknowledged so far. */
    async expectAcknowledgedMined() {
        const { rpc } = this.cluster.node(await this.leader());
        let open = this.load.acknowledged();
        await until(async () => {
            const receipts = await rpc.callAll(open.map((tx) => ['eth_getTransactionReceipt', [tx.hash]]));
            open = open.filter((_, i) => !receipts[i]);
            return open.length === 0;
        }, this.timeoutSeconds);
        for (const tx of open) {
            this.findings.add('missing', `${tx.hash} was acknowledged and is not mined while a node is down`);
        }
    }

    /**
     * Checks that a node is not ready, and that its reason names the members that it waits for.
     * @param {number} id
     * @param {number[]} missing  The members that the reason must name.
     */
    async expectWaitingFor(id, missing) {
        let text = '';
        const says = await until(async () => {
            const answer = await this.readiness(id);
            text = answer.text;
            return answer.status === 503 && missing.every((other) => new RegExp(`\\b(${address(other)}|${other})\\b`).test(text));
        }, this.timeoutSeconds);
        this.expect(says, `node${id} does not report waiting${missing.map((other) => ` for node${other}`).join('')}: ${text}`);
    }

    /** @param {number} id @returns {Promise<Inventory>} */
    async inventory(id) {
        const { rpc } = this.cluster.node(id);
        const head = Number(await this.call(id, 'eth_blockNumber'));
        const acknowledged = this.load.acknowledged();
        const receipts = await rpc.callAll(acknowledged.map((tx) => ['eth_getTransactionReceipt', [tx.hash]]));
        const mined = acknowledged.filter((_, i) => receipts[i] && Number(receipts[i].blockNumber) <= head);
        return { head, mined: new Set(mined.map((tx) => tx.hash)) };
    }

    /**
     * Like `inventory`, but includes the transactions that are still in the node's pool.
     * @param {number} id
     * @returns {Promise<Inventory>}
     */
    async holdings(id) {
        const { rpc } = this.cluster.node(id);
        const acknowledged = this.load.acknowledged();
        const known = await rpc.callAll(acknowledged.map((tx) => ['eth_getTransactionByHash', [tx.hash]]));
        return { head: Number(await this.call(id, 'eth_blockNumber')),
            mined: new Set(acknowledged.filter((_, i) => known[i]).map((tx) => tx.hash)) };
    }

    /**
     * Stops requiring the blocks and transactions that are not in `left`, after a majority of disks is lost.
     * @param {Inventory} left
     */
    acceptLoss({ head, mined }) {
        this.watch.rewind(head);
        for (const tx of this.load.acknowledged()) if (!mined.has(tx.hash)) tx.acknowledged = 0;
    }

    async describe() {
        return (await Promise.all(this.ids.map(async (id) => `node${id}: ${(await this.readiness(id)).text}`)))
            .join('; ');
    }

    /**
     * Allows a node to exit by itself if its last error matches the pattern.
     * @param {number} id
     * @param {RegExp} pattern
     */
    allowExit(id, pattern) { this.#allowedExits.push({ id, pattern }); }

    /** @param {Crash} crash */
    isAllowedExit({ node, signal, code, lastLine }) {
        return signal === null && code !== null
            && this.#allowedExits.some(({ id, pattern }) => id === node.id && pattern.test(lastLine));
    }

    /** Stops the timers that keep the disks full. */
    close() { for (const timer of this.#refills.values()) clearInterval(timer); }
}
