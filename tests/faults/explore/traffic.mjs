// Clients that send transactions through all nodes and record which ones a node has acknowledged.
import { setTimeout as sleep } from 'node:timers/promises';
import { secp256k1 } from '@noble/curves/secp256k1.js';
import { keccak_256 } from '@noble/hashes/sha3.js';
import { RpcError } from '../rpc.mjs';
import { sign } from '../transfer.mjs';

const INTERVAL_MS = 200;
const TIMEOUT_MS = 1500;

/** @typedef {{ secret: Buffer, address: string }} Account */

/** @param {number} number @returns {Account} */
function account(number) {
    const secret = Buffer.alloc(32, number);
    const hash = keccak_256(secp256k1.getPublicKey(secret, false).subarray(1));
    return { secret, address: `0x${Buffer.from(hash.subarray(12)).toString('hex')}` };
}

export const ADMINISTRATOR = account(1);
export const SENDERS = [2, 3, 4, 5].map(account);

export class Traffic {
    /** Descriptions of the acknowledged transactions, by hash. @type {Map<string, string>} */
    acknowledged = new Map();
    #nodes;
    #running = false;
    /** @type {Promise<void>[]} */
    #clients = [];

    /** @param {import('./node.mjs').Node[]} nodes  The list may grow. Clients also try nodes that are no longer members. */
    constructor(nodes) { this.#nodes = nodes; }

    /** Starts the clients at the nonces that a ready node reports. @param {import('./node.mjs').Node} node */
    async start(node) {
        const nonces = await node.rpc.callAll(SENDERS.map(({ address }) => ['eth_getTransactionCount', [address, 'latest']]));
        this.#running = true;
        this.#clients = SENDERS.map((sender, i) => this.#send(sender, Number(nonces[i]), i));
    }

    async stop() {
        this.#running = false;
        await Promise.all(this.#clients);
    }

    /**
     * Offers each transaction to one node after another until a node acknowledges it. A client never sends an acknowledged
     * transaction again, so a lost one stays lost.
     * @param {Account} sender
     * @param {number} firstNonce
     * @param {number} firstNode
     */
    async #send({ secret, address }, firstNonce, firstNode) {
        let nonce = firstNonce;
        const next = () => sign(secret, { nonce, to: ADMINISTRATOR.address, value: 0, gas: 21_000 });
        let { raw, hash } = next();
        for (let attempt = firstNode; this.#running; attempt++) {
            const running = this.#nodes.filter((node) => node.running);
            const node = running[attempt % running.length];
            if (node && await this.#submit(node, raw)) {
                this.acknowledged.set(hash, `nonce ${nonce} of ${address}, acknowledged by ${node.name}`);
                nonce++;
                ({ raw, hash } = next());
            }
            await sleep(INTERVAL_MS);
        }
    }

    /**
     * Returns whether the node has the transaction. It may have it from an earlier request whose response was lost.
     * @param {import('./node.mjs').Node} node
     * @param {string} raw
     */
    async #submit(node, raw) {
        try {
            await node.rpc.call('eth_sendRawTransaction', [raw], TIMEOUT_MS);
            return true;
        } catch (error) {
            return error instanceof RpcError && /already known|nonce too low/.test(error.message);
        }
    }
}
