// Polls every node during a run. It detects different blocks at one height, and stale heads that a node serves as the
// leader or while it is ready.
import { setTimeout as sleep } from 'node:timers/promises';
import { hex } from './rpc.mjs';

const PAUSE_MS = 100;
const TIMEOUT_MS = 2000;
/** The age at which a head is stale. It allows for a follower that lags behind on a busy machine. */
const STALE_MS = 5000;

/** @typedef {{ hash: string, root: string, by: number, at: number }} Seen */

export class Watch {
    /** The first block that was served at each height. @type {Map<number, Seen>} */
    #seen = new Map();
    #running = true;
    #loops;
    #random;
    #findings;
    /** The highest block that any node has served. */
    head = 0;
    longestGap = 0;
    #headAt = performance.now();

    /**
     * @param {import('./cluster.mjs').Cluster} cluster
     * @param {import('./random.mjs').Random} random
     * @param {import('./findings.mjs').Findings} findings
     */
    constructor(cluster, random, findings) {
        this.#random = random;
        this.#findings = findings;
        this.#loops = cluster.nodes.map((node) => this.#follow(node));
    }

    /**
     * @param {number} id
     * @param {{ number: string, hash: string, stateRoot: string } | null} block
     */
    note(id, block) {
        if (!block) return;
        const number = Number(block.number);
        const known = this.#seen.get(number);
        const now = performance.now();
        if (!known) this.#seen.set(number, { hash: block.hash, root: block.stateRoot, by: id, at: now });
        else if (known.hash !== block.hash || known.root !== block.stateRoot) {
            this.#findings.add('diverged',
                `block ${number} is ${block.hash} on node${id} and was ${known.hash} on node${known.by}`);
        }
        if (number <= this.head) return;
        this.longestGap = Math.max(this.longestGap, now - this.#headAt);
        this.head = number;
        this.#headAt = now;
    }

    /**
     * Forgets the blocks above `number`, which were lost with their disks and may be replaced.
     * @param {number} number
     */
    rewind(number) {
        for (const known of this.#seen.keys()) if (known > number) this.#seen.delete(known);
        this.head = Math.min(this.head, number);
    }

    /**
     * @param {import('./cluster.mjs').Node} node
     * @param {boolean} wasReady  Whether it was ready at the previous poll, and so has not just caught up.
     * @returns {Promise<boolean>}  Whether it is ready.
     */
    async #poll(node, wasReady) {
        const requestedAt = performance.now();
        const [readiness, answer] = await Promise.all([node.rpc.get('/readyz', TIMEOUT_MS), node.rpc.callBatch([
            ['eth_getBlockByNumber', ['latest', false]],
            ['eth_getBlockByNumber', [hex(this.#random.below(this.head + 1)), false]],
        ], TIMEOUT_MS)]);
        const ready = readiness.status === 200;
        for (const block of answer.results) this.note(node.id, block);
        const number = Number(answer.results[0].number);
        const age = requestedAt - (this.#seen.get(number + 1)?.at ?? requestedAt);
        const claims = [answer.role === 'minter' && 'as leader', ready && wasReady && 'while ready'].filter(Boolean);
        if (age > STALE_MS && claims.length > 0) {
            this.#findings.add('stale', `${node.name} served block ${number} ${claims.join(' and ')}, ` +
                `${(age / 1000).toFixed(1)} s after a newer block appeared; the newest block was ${this.head}`);
        }
        return ready;
    }

    /** @param {import('./cluster.mjs').Node} node */
    async #follow(node) {
        let process = null;
        let ready = false;
        while (this.#running) {
            if (node.process !== process) ready = false;
            process = node.process;
            // If the poll fails, the node's last known readiness still applies.
            if (process) ready = await this.#poll(node, ready).catch(() => ready);
            await sleep(PAUSE_MS);
        }
    }

    async stop() {
        this.#running = false;
        await Promise.all(this.#loops);
    }
}
