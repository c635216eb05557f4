// The final checks, after the load has stopped. Every member must be ready, have every acknowledged transaction, and
// have the same blocks that any node ever served. No rejected transaction may be mined, and the balances must add up.
import { hex } from './rpc.mjs';
import { until } from './wait.mjs';

/** @typedef {import('./cluster.mjs').Cluster} Cluster */
/** @typedef {import('./findings.mjs').Findings} Findings */
/** @typedef {import('./load.mjs').Load} Load */
/** @typedef {import('./watch.mjs').Watch} Watch */
/** @typedef {{ number: string, hash: string, stateRoot: string, timestamp: string, transactions: string[] }} Block */

/**
 * @param {{ cluster: Cluster, load: Load, watch: Watch, findings: Findings }} run
 * @param {{ members: number[], readOnlyNodes: number[] }} nodes  Members must be ready; the others must only serve reads.
 * @param {number} timeoutSeconds  The time limit for all checks together.
 */
export async function verify({ cluster, load, watch, findings }, { members, readOnlyNodes }, timeoutSeconds) {
    const end = performance.now() + 1000 * timeoutSeconds;
    const left = () => Math.max(1, (end - performance.now()) / 1000);
    for (const id of members) {
        const why = await notReady(cluster, id, left());
        if (why) findings.add('stuck', `node${id} is not ready after ${timeoutSeconds} s: ${why}`);
    }
    /** @type {number[]} */
    const alive = [];
    for (const id of [...members, ...readOnlyNodes]) {
        if (await cluster.node(id).rpc.call('eth_blockNumber').catch(() => null)) alive.push(id);
        else findings.add('stuck', `node${id} does not respond`);
    }
    if (alive.length === 0) return;
    await verifyReceipts({ cluster, load, findings }, alive, left);
    const blocks = await retryUntilSuccess(findings, left, () => verifyBlocks({ cluster, watch, findings }, alive));
    if (!blocks) return;
    verifyContent(load, findings, blocks);
    await retryUntilSuccess(findings, left, () => verifyBalances({ cluster, load, findings }, alive, blocks));
}

/**
 * Repeats `request` until it succeeds. A node with a damaged database returns errors until it has replaced the database.
 * @template T @param {Findings} findings @param {() => number} left  Seconds. @param {() => Promise<T>} request
 * @returns {Promise<T | null>}
 */
async function retryUntilSuccess(findings, left, request) {
    let why = '';
    /** @type {T | null} */
    let answer = null;
    const done = await until(async () => {
        try {
            answer = await request();
            return true;
        } catch (error) {
            why = /** @type {Error} */ (error).message;
            return false;
        }
    }, left());
    if (!done) findings.add('stuck', `a node does not serve its blocks or balances: ${why}`);
    return answer;
}

/**
 * Waits for a node to be ready. Returns an empty string if it is, and otherwise the reason.
 * @param {Cluster} cluster
 * @param {number} id
 * @param {number} seconds
 */
async function notReady(cluster, id, seconds) {
    let reason = 'it does not respond';
    const ready = await until(async () => {
        const { status, text } = await cluster.node(id).rpc.get('/readyz');
        reason = text;
        return status === 200;
    }, seconds);
    return ready ? '' : reason;
}

/** @param {{ cluster: Cluster, load: Load, findings: Findings }} run @param {number[]} ids @param {() => number} left  Seconds. */
async function verifyReceipts({ cluster, load, findings }, ids, left) {
    const acknowledged = load.acknowledged();
    /** The nodes that lack each transaction, by hash. @type {Map<string, number[]>} */
    const missing = new Map();
    for (const id of ids) {
        let open = acknowledged;
        await until(async () => {
            const receipts = await cluster.node(id).rpc.callAll(open.map((tx) =>
                ['eth_getTransactionReceipt', [tx.hash]]));
            open = open.filter((_, i) => receipts[i]?.status !== '0x1');
            return open.length === 0;
        }, left());
        for (const tx of open) missing.set(tx.hash, [...missing.get(tx.hash) ?? [], id]);
    }
    for (const [hash, where] of missing) {
        const tx = load.sent.get(hash);
        const text = `${hash}, nonce ${tx?.nonce} of ${tx?.from}, was acknowledged and is not on node ${where.join(', ')}`;
        findings.add(where.length === ids.length ? 'lost' : 'missing', text);
    }
}

/**
 * @param {{ cluster: Cluster, watch: Watch, findings: Findings }} run
 * @param {number[]} ids
 * @returns {Promise<Block[]>}  The blocks up to the lowest head.
 */
async function verifyBlocks({ cluster, watch, findings }, ids) {
    const heads = await Promise.all(ids.map(async (id) => Number(await cluster.node(id).rpc.call('eth_blockNumber'))));
    const numbers = Array.from({ length: Math.min(...heads) + 1 }, (_, number) => number);
    /** @type {Block[]} */
    let blocks = [];
    for (const id of ids) {
        /** @type {(Block | null)[]} */
        const own = await cluster.node(id).rpc.callAll(numbers.map((number) =>
            ['eth_getBlockByNumber', [hex(number), false]]));
        for (const [number, block] of own.entries()) {
            if (block) watch.note(id, block);  // This compares it with the other nodes' blocks.
            else findings.add('missing', `node${id} has no block ${number}`);
        }
        if (own.every((block) => block !== null)) blocks = own;
    }
    return blocks;
}

/** @param {Load} load @param {Findings} findings @param {Block[]} blocks */
function verifyContent(load, findings, blocks) {
    const mined = new Set();
    for (const [i, block] of blocks.entries()) {
        if (i > 0 && Number(block.timestamp) < Number(blocks[i - 1].timestamp)) {
            findings.add('wrong', `block ${i} has an earlier timestamp than block ${i - 1}`);
        }
        for (const hash of block.transactions) {
            const tx = load.sent.get(hash);
            if (!tx) findings.add('diverged', `block ${i} has ${hash}, which no client sent`);
            if (mined.has(hash)) findings.add('diverged', `${hash} was mined twice`);
            if (tx?.abandoned) {
                findings.add('refused', `${hash} was mined in block ${i}, although it was rejected with: ${tx.error}`);
            }
            mined.add(hash);
        }
    }
}

/**
 * Checks that the sum of all balances is constant, and that each balance follows from the transfers in the chain.
 * @param {{ cluster: Cluster, load: Load, findings: Findings }} run
 * @param {number[]} ids
 * @param {Block[]} blocks
 */
async function verifyBalances({ cluster, load, findings }, ids, blocks) {
    const accounts = cluster.wallets.map((wallet) => wallet.address);
    const head = blocks.length - 1;
    if (head < 0) return;
    /** @param {number} id @param {number} number @returns {Promise<bigint[]>} */
    const balances = async (id, number) => (await cluster.node(id).rpc.callAll(
        accounts.map((account) => ['eth_getBalance', [account, hex(number)]]))).map(BigInt);
    const sum = (/** @type {Iterable<bigint>} */ values) => [...values].reduce((a, b) => a + b, 0n);

    const initial = await balances(ids[0], 0);
    const expected = new Map(accounts.map((account, i) => [account, initial[i]]));
    for (const hash of blocks.flatMap((block) => block.transactions)) {
        const tx = load.sent.get(hash);
        if (!tx) continue;
        expected.set(tx.from, (expected.get(tx.from) ?? 0n) - BigInt(tx.value));
        expected.set(tx.to, (expected.get(tx.to) ?? 0n) + BigInt(tx.value));
    }
    for (const id of ids) {
        const now = await balances(id, head);
        if (accounts.some((account, i) => now[i] !== expected.get(account))) {
            findings.add('diverged', `node${id}: the balances at block ${head} do not follow from the transfers`);
        }
        for (const number of [head >> 1, head >> 2]) {
            if (sum(await balances(id, number)) !== sum(initial)) {
                findings.add('diverged', `node${id}: the sum of all balances has changed by block ${number}`);
            }
        }
    }
}
