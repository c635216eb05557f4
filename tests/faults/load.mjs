// Generates the load of a run: transfers from every account, in nonce order.
//
// Most clients retry a transaction on one node after another until a node returns its hash. Every fifth client is
// strict: it trusts an error, abandons the transaction and signs a new one. If the abandoned one were mined anyway, the
// client would have paid twice.
import { setTimeout as sleep } from 'node:timers/promises';
import { RpcError } from './rpc.mjs';
import { sign } from './transfer.mjs';

const TIMEOUT_MS = 5000;
const PAUSE_MS = 50;
const STRICT_CLIENT_INTERVAL = 5;  // One in this many clients is strict.
const HEAVY_BYTES = 120_000;
const HEAVY_GAS = 5_000_000;

/** @typedef {import('./cluster.mjs').Cluster} Cluster */
/** @typedef {import('./cluster.mjs').Wallet} Wallet */
/** @typedef {import('./random.mjs').Random} Random */

/**
 * @typedef {object} Sent
 * @property {string} hash
 * @property {string} raw  The signed transaction. Cleared when its client has finished with it.
 * @property {number} size  Bytes.
 * @property {string} from
 * @property {string} to
 * @property {number} value
 * @property {number} nonce
 * @property {number} acknowledged  When a node acknowledged it (performance.now()), or 0 if none has.
 * @property {string} error  The last error that a node returned for it.
 * @property {boolean} abandoned  Whether its client gave up, because every response was an error.
 */

/** `absent`: the connection was refused. `silent`: no response came. `overtaken`: another transaction has the nonce. */
/** @typedef {'taken' | 'refused' | 'absent' | 'silent' | 'overtaken'} Outcome */

/** Returns false only if the connection was refused, so that the request cannot have arrived. @param {unknown} error */
const mayHaveArrived = (error) => /** @type {NodeJS.ErrnoException} */ (error).code !== 'ECONNREFUSED';

export class Load {
    /** Every signed transaction, by hash. @type {Map<string, Sent>} */
    sent = new Map();
    /** How often each error message was returned. @type {Map<string, number>} */
    refusals = new Map();
    #running = false;
    /** @type {Promise<void>[]} */
    #clients = [];
    #cluster;
    #random;
    #rate;
    #heavy;

    /**
     * @param {Cluster} cluster
     * @param {Random} random
     * @param {{ rate: number, heavy: number }} options  Transfers per second, and large transfers per second.
     */
    constructor(cluster, random, { rate, heavy }) {
        this.#cluster = cluster;
        this.#random = random;
        this.#rate = rate;
        this.#heavy = heavy;
    }

    acknowledged() { return [...this.sent.values()].filter((tx) => tx.acknowledged > 0); }

    /**
     * Starts the clients, each at its account's next nonce.
     * @param {number} [queried]  The node to read the nonces from. Omit it if the chain has not started.
     */
    async start(queried) {
        const { wallets } = this.#cluster;
        const nonces = queried ? (await this.#cluster.node(queried).rpc.callAll(
            wallets.map((wallet) => ['eth_getTransactionCount', [wallet.address, 'pending']])))
                .map(Number) : wallets.map(() => 0);
        this.#running = true;
        this.#clients = wallets.slice(0, -1).map((wallet, i) => i === 0 && this.#heavy > 0
            ? this.#client(wallet, i, nonces[i], 1000 / this.#heavy, HEAVY_BYTES)
            : this.#client(wallet, i, nonces[i], 1000 * wallets.length / this.#rate, 0));
    }

    async stop() {
        this.#running = false;
        await Promise.all(this.#clients);
    }

    /**
     * @param {Wallet} wallet
     * @param {number} index
     * @param {number} nonce  The nonce of the first transaction.
     * @param {number} pause  The average time between two transactions, in milliseconds.
     * @param {number} payload  The size of each transaction's data, in bytes.
     */
    async #client(wallet, index, nonce, pause, payload) {
        const strict = index % STRICT_CLIENT_INTERVAL === STRICT_CLIENT_INTERVAL - 1;
        await sleep(this.#random.between(0, pause));
        while (this.#running) {
            const began = performance.now();
            const tx = this.#sign(wallet, nonce, payload);
            const answer = await this.#offer(tx, index, strict);
            tx.raw = '';
            tx.abandoned = answer === 'refused';
            if (!tx.abandoned) nonce++;
            await sleep(Math.max(0, this.#random.between(0.5, 1.5) * pause - (performance.now() - began)));
        }
    }

    /** @param {Wallet} wallet @param {number} nonce @param {number} payload */
    #sign(wallet, nonce, payload) {
        const transfer = { nonce, to: this.#random.pick(this.#cluster.wallets).address,
            value: 1 + this.#random.below(1_000_000),
            gas: payload ? HEAVY_GAS : 21_000, data: Buffer.alloc(payload, 0xab) };
        /** @type {Sent} */
        const tx = { ...sign(wallet.secret, transfer), size: payload + 110, from: wallet.address, to: transfer.to,
            value: transfer.value,
            nonce, acknowledged: 0, error: '', abandoned: false };
        this.sent.set(tx.hash, tx);
        return tx;
    }

    /**
     * Submits one transaction of the spare account to one node several times, and returns the outcomes.
     * @param {number} id
     * @param {number} times
     */
    async submitRepeatedly(id, times) {
        const wallet = this.#cluster.wallets[this.#cluster.wallets.length - 1];
        const tx = this.#sign(wallet, 0, HEAVY_BYTES);  // Too large for the rest of a disk page.
        const answers = [];
        for (let time = 0; time < times; time++) answers.push(await this.submit(tx, id));
        tx.abandoned = answers.every((answer) => answer === 'refused');
        return answers;
    }

    /**
     * Retries until a node accepts the transaction or the load stops. After a request without a response, an error
     * proves nothing, because that request may still succeed.
     * @param {Sent} tx
     * @param {number} first  The index of the first node to try.
     * @param {boolean} strict
     * @returns {Promise<Outcome>}
     */
    async #offer(tx, first, strict) {
        let clear = true;
        for (let attempt = 0; this.#running; attempt++) {
            const { nodes } = this.#cluster;
            const answer = await this.submit(tx, nodes[(first + attempt) % nodes.length].id);
            if (answer === 'taken' || answer === 'overtaken') return answer;
            clear &&= answer !== 'silent';
            if (strict && clear && answer === 'refused') return answer;
            await sleep(PAUSE_MS);
        }
        return 'silent';
    }

    /**
     * Submits a transaction to one node.
     * @param {Sent} tx
     * @param {number} id
     * @returns {Promise<Outcome>}
     */
    async submit(tx, id) {
        const { rpc } = this.#cluster.node(id);
        try {
            const hash = await rpc.call('eth_sendRawTransaction', [tx.raw], TIMEOUT_MS);
            if (hash !== tx.hash) throw new Error(`node${id} returned the hash ${hash} for ${tx.hash}`);
        } catch (error) {
            if (!(error instanceof RpcError)) return mayHaveArrived(error) ? 'silent' : 'absent';
            if (/nonce too low/.test(error.message)) {
                // Either this transaction was mined and an earlier response was lost, or another one has its nonce.
                if (!await rpc.call('eth_getTransactionReceipt', [tx.hash]).catch(() => null)) return 'overtaken';
            } else if (!/already known/.test(error.message)) {
                tx.error = error.message;
                this.refusals.set(tx.error, (this.refusals.get(tx.error) ?? 0) + 1);
                return 'refused';
            }
        }
        tx.acknowledged ||= performance.now();
        return 'taken';
    }
}
