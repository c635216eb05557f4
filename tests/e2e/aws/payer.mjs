// A client that keeps sending transactions through the load balancer, and remembers the block of each receipt.
import assert from 'node:assert/strict';
import { Wallet, keccak256 } from 'ethers';
import { call, sleep, until } from '../lib.mjs';

const PAUSE_MS = 400;
const RECEIPT_POLLS = 20;

export class Payer {
    /** The { number, hash } of the block of each confirmed transaction. */
    confirmed = [];
    #checked = 0;
    #wallet = Wallet.createRandom();
    #loop = null;
    #running = false;

    constructor(url, chainId) { Object.assign(this, { url, chainId }); }

    start() {
        this.#running = true;
        this.#loop = (async () => {
            while (this.#running) {
                await this.#pay().catch(() => { /* The next round sends the same transaction again. */ });
                await sleep(PAUSE_MS);
            }
        })();
    }

    async stop() {
        this.#running = false;
        await this.#loop;
    }

    async #pay() {
        const nonce = Number(await call(this.url, 'eth_getTransactionCount', [this.#wallet.address, 'latest']));
        const raw = await this.#wallet.signTransaction(
            { chainId: this.chainId, type: 0, gasPrice: 0, gasLimit: 21_000, nonce, to: this.#wallet.address });
        await call(this.url, 'eth_sendRawTransaction', [raw]);
        for (let poll = 0; poll < RECEIPT_POLLS; poll++) {
            await sleep(100);
            const receipt = await call(this.url, 'eth_getTransactionReceipt', [keccak256(raw)]);
            if (receipt) {
                this.confirmed.push({ number: Number(receipt.blockNumber), hash: receipt.blockHash });
                return;
            }
        }
    }

    /** Waits until `count` more transactions are confirmed. */
    async progress(count = 2) {
        const wanted = this.confirmed.length + count;
        await until(`${count} more transactions are confirmed`, () => this.confirmed.length >= wanted, 300);
    }

    /** Forgets the receipts of blocks after `number`, which a restore or recovery is allowed to lose. */
    allowLossAfter(number) {
        this.confirmed = this.confirmed.filter((block) => block.number <= number);
        this.#checked = Math.min(this.#checked, this.confirmed.length);
    }

    /** Checks that each node has every confirmed block. A second ledger would have other hashes. */
    async verify(urls) {
        // The last block that was checked before covers its ancestors.
        const blocks = this.confirmed.slice(Math.max(0, this.#checked - 1));
        this.#checked = this.confirmed.length;
        for (const url of urls) {
            for (const { number, hash } of blocks) {
                const found = await until(`${url} has block ${number}`,
                    () => call(url, 'eth_getBlockByNumber', [`0x${number.toString(16)}`, false]));
                assert.equal(found.hash, hash, `the hash of block ${number} on ${url}`);
            }
        }
    }
}
