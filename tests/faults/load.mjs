// What users do meanwhile: transfers from every account, in the order of their nonces.
//
// Most clients are patient: they offer a transaction to one node after the other until one answers its hash. Every fifth is
// particular: an error is an answer to it, so it forgets that transaction and signs another one in its place. Had the first one
// been mined all the same, it would have paid twice.
import { setTimeout as sleep } from 'node:timers/promises';
import { Refused } from './rpc.mjs';
import { sign } from './transfer.mjs';

const PATIENCE_MS = 5000;
const PAUSE_MS = 50;
const PARTICULAR = 5;  // One client of so many.
const HEAVY_BYTES = 120_000;
const HEAVY_GAS = 5_000_000;

/** @typedef {import('./cluster.mjs').Cluster} Cluster */
/** @typedef {import('./cluster.mjs').Wallet} Wallet */
/** @typedef {import('./chance.mjs').Chance} Chance */

/**
 * @typedef {object} Sent
 * @property {string} hash
 * @property {string} raw  Empty once its client is done with it.
 * @property {number} size  Bytes.
 * @property {string} from
 * @property {string} to
 * @property {number} value
 * @property {number} nonce
 * @property {number} acknowledged  When a node had answered that it has it (performance.now()); 0 if none has.
 * @property {string} error  The last one that was answered to it.
 * @property {boolean} forgotten  All that was ever answered to it were errors, and its client has taken them at their word.
 */

/** `absent`: nobody was there to hear the question; `silent`: it was asked and not answered. */
/** @typedef {'taken' | 'refused' | 'absent' | 'silent' | 'overtaken'} Answer */

/** False if nobody listened, so that the question cannot be under way. @param {unknown} error */
const wasHeard = (error) => /** @type {NodeJS.ErrnoException} */ (error).code !== 'ECONNREFUSED';

export class Load {
    /** By hash. @type {Map<string, Sent>} */
    sent = new Map();
    /** How often each error was answered. @type {Map<string, number>} */
    refusals = new Map();
    #running = false;
    /** @type {Promise<void>[]} */
    #clients = [];
    #cluster;
    #chance;
    #rate;
    #heavy;

    /**
     * @param {Cluster} cluster
     * @param {Chance} chance
     * @param {{ rate: number, heavy: number }} options  Transfers a second; of them with a payload that fills a log.
     */
    constructor(cluster, chance, { rate, heavy }) {
        this.#cluster = cluster;
        this.#chance = chance;
        this.#rate = rate;
        this.#heavy = heavy;
    }

    acknowledged() { return [...this.sent.values()].filter((tx) => tx.acknowledged > 0); }

    /**
     * Every client goes on after the last transaction that the chain has of it.
     * @param {number} [asked]  A node that knows. Without one the ledger has yet to begin.
     */
    async start(asked) {
        const { wallets } = this.#cluster;
        const nonces = asked ? (await this.#cluster.node(asked).rpc.askAll(
            wallets.map((wallet) => ['eth_getTransactionCount', [wallet.address, 'pending']]))).map(Number) : wallets.map(() => 0);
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
     * @param {number} nonce  Of its first transaction.
     * @param {number} pause  Milliseconds between two, on average.
     * @param {number} payload  Bytes.
     */
    async #client(wallet, index, nonce, pause, payload) {
        const particular = index % PARTICULAR === PARTICULAR - 1;
        await sleep(this.#chance.between(0, pause));
        while (this.#running) {
            const began = performance.now();
            const tx = this.#sign(wallet, nonce, payload);
            const answer = await this.#offer(tx, index, particular);
            tx.raw = '';
            tx.forgotten = answer === 'refused';
            if (!tx.forgotten) nonce++;
            await sleep(Math.max(0, this.#chance.between(0.5, 1.5) * pause - (performance.now() - began)));
        }
    }

    /** @param {Wallet} wallet @param {number} nonce @param {number} payload */
    #sign(wallet, nonce, payload) {
        const transfer = { nonce, to: this.#chance.pick(this.#cluster.wallets).address, value: 1 + this.#chance.below(1_000_000),
            gas: payload ? HEAVY_GAS : 21_000, data: Buffer.alloc(payload, 0xab) };
        /** @type {Sent} */
        const tx = { ...sign(wallet.secret, transfer), size: payload + 110, from: wallet.address, to: transfer.to, value: transfer.value,
            nonce, acknowledged: 0, error: '', forgotten: false };
        this.sent.set(tx.hash, tx);
        return tx;
    }

    /**
     * A transaction of the account that no client uses, offered to one node again and again: what it answers.
     * @param {number} id
     * @param {number} times
     */
    async insist(id, times) {
        const wallet = this.#cluster.wallets[this.#cluster.wallets.length - 1];
        const tx = this.#sign(wallet, 0, HEAVY_BYTES);  // Too large for what is left of a page.
        const answers = [];
        for (let time = 0; time < times; time++) answers.push(await this.submit(tx, id));
        tx.forgotten = answers.every((answer) => answer === 'refused');
        return answers;
    }

    /**
     * Until a node has it, or the load ends. Where an earlier question got no answer, an error says nothing: it may be under way.
     * @param {Sent} tx
     * @param {number} first  Which node is asked first.
     * @param {boolean} particular
     * @returns {Promise<Answer>}
     */
    async #offer(tx, first, particular) {
        let clear = true;
        for (let attempt = 0; this.#running; attempt++) {
            const { nodes } = this.#cluster;
            const answer = await this.submit(tx, nodes[(first + attempt) % nodes.length].id);
            if (answer === 'taken' || answer === 'overtaken') return answer;
            clear &&= answer !== 'silent';
            if (particular && clear && answer === 'refused') return answer;
            await sleep(PAUSE_MS);
        }
        return 'silent';
    }

    /**
     * Offers a transaction to one node.
     * @param {Sent} tx
     * @param {number} id
     * @returns {Promise<Answer>}
     */
    async submit(tx, id) {
        const { rpc } = this.#cluster.node(id);
        try {
            const hash = await rpc.ask('eth_sendRawTransaction', [tx.raw], PATIENCE_MS);
            if (hash !== tx.hash) throw new Error(`node${id} answers ${hash} to ${tx.hash}`);
        } catch (error) {
            if (!(error instanceof Refused)) return wasHeard(error) ? 'silent' : 'absent';
            if (/nonce too low/.test(error.message)) {
                // Mined, and the answer to an earlier question was lost on the way; or another one has its place.
                if (!await rpc.ask('eth_getTransactionReceipt', [tx.hash]).catch(() => null)) return 'overtaken';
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
