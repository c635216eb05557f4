// A client that keeps sending transactions through the load balancer, and remembers the block of each receipt.
import assert from 'node:assert/strict';
import { Wallet, keccak256 } from 'ethers';
import { check, sleep, until } from '../lib.mjs';
import { send } from './network.mjs';

const PAUSE_MS = 1000;
const RECEIPT_POLLS = 20;
const JSON_POST = { method: 'POST', headers: { 'content-type': 'application/json' }, timeout: 10_000 };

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

    async #call(method, params) {
        const { text } = await send(this.url, { ...JSON_POST, body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }) });
        const { result, error } = JSON.parse(text);
        check(!error, text);
        return result;
    }

    async #pay() {
        const nonce = Number(await this.#call('eth_getTransactionCount', [this.#wallet.address, 'latest']));
        const raw = await this.#wallet.signTransaction(
            { chainId: this.chainId, type: 0, gasPrice: 0, gasLimit: 21_000, nonce, to: this.#wallet.address });
        await this.#call('eth_sendRawTransaction', [raw]);
        for (let poll = 0; poll < RECEIPT_POLLS; poll++) {
            await sleep(100);
            const receipt = await this.#call('eth_getTransactionReceipt', [keccak256(raw)]);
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
            const body = JSON.stringify(blocks.map(({ number }, id) =>
                ({ jsonrpc: '2.0', id, method: 'eth_getBlockByNumber', params: [`0x${number.toString(16)}`, false] })));
            const responses = await until(`${url} has the blocks up to ${blocks.at(-1).number}`, async () => {
                const batch = JSON.parse((await send(url, { ...JSON_POST, body })).text);
                return batch.length === blocks.length && batch.every(({ result }) => result) && batch;
            });
            for (const { id, result } of responses) {
                assert.equal(result.hash, blocks[id].hash, `the hash of block ${blocks[id].number} on ${url}`);
            }
        }
    }
}
