// Polls every running node during the whole run. Ready nodes must agree on every block and must not stay behind.
import { setTimeout as sleep } from 'node:timers/promises';
import { hex } from '../rpc.mjs';

const INTERVAL_MS = 400;
const TIMEOUT_MS = 2000;
/** How long a node may be ready without a block that another node has served. */
const BEHIND_MAX_MS = 15_000;

/** @typedef {import('./node.mjs').Node} Node */
/** @typedef {{ number: string, hash: string }} Block */

export class Observer {
    /** The highest block that a ready node has served. */
    head = 0;
    /** The first block that a ready node served at each height. @type {Map<number, { hash: string, by: string }>} */
    #blocks = new Map();
    /** For each ready node that is behind, the block that it lacks and since when. @type {Map<Node, { number: number, since: number }>} */
    #behind = new Map();
    /** Counts the calls of `discardAbove`, so that responses from before one are ignored. */
    #discards = 0;
    #report;

    /**
     * @param {Node[]} nodes  The list may grow.
     * @param {(violation: string) => void} report
     */
    constructor(nodes, report) {
        this.#report = report;
        const polled = new Set();
        setInterval(() => {
            for (const node of nodes.filter((one) => !polled.has(one))) {
                polled.add(node);
                this.#follow(node);
            }
        }, INTERVAL_MS);
    }

    /**
     * Compares a block with the one that was first seen at its height.
     * @param {string} source
     * @param {Block} block
     */
    compare(source, { number, hash }) {
        const height = Number(number);
        const known = this.#blocks.get(height);
        if (!known) this.#blocks.set(height, { hash, by: source });
        else if (known.hash !== hash) this.#report(`block ${height} is ${hash} on ${source}, but ${known.hash} on ${known.by}`);
        this.head = Math.max(this.head, height);
    }

    /** Accepts that the blocks above `number` were lost with the disks that had them. @param {number} number */
    discardAbove(number) {
        for (const height of this.#blocks.keys()) if (height > number) this.#blocks.delete(height);
        this.head = number;
        this.#behind.clear();
        this.#discards++;
    }

    /** @param {Node} node */
    async #follow(node) {
        for (;;) {
            const ready = node.responsive && await this.#poll(node).catch(() => false);
            if (!ready) this.#behind.delete(node);
            await sleep(INTERVAL_MS);
        }
    }

    /** Checks the node's head and one earlier block, and returns whether the node is ready. @param {Node} node */
    async #poll(node) {
        const discards = this.#discards;
        if (!(await node.readiness()).ready) return false;
        const { results } = await node.rpc.callBatch([['eth_getBlockByNumber', ['latest', false]],
            ['eth_getBlockByNumber', [hex(Math.floor(Math.random() * this.head)), false]]], TIMEOUT_MS);
        if (discards !== this.#discards) return false;
        for (const block of results.filter(Boolean)) this.compare(node.name, block);

        const head = Number(results[0].number);
        const lacking = this.#behind.get(node);
        if (!lacking || head >= lacking.number) {
            this.#behind.set(node, { number: this.head, since: performance.now() });
        } else if (performance.now() - lacking.since > BEHIND_MAX_MS) {
            this.#report(`${node.name} is ready at block ${head}, but other nodes have had block ${lacking.number} for ${BEHIND_MAX_MS / 1000} s`);
        }
        return true;
    }
}
