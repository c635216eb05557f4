// Shared helpers for the regression tests: a temporary directory per test, nodes on loopback, and common inputs.
import assert from 'node:assert/strict';
import { createECDH } from 'node:crypto';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { call, freePorts, parseOptions, run, removeFolder } from '../e2e/support/lib.mjs';
import { NodeProcess } from '../e2e/support/node-process.mjs';

export const OTENTO = resolve(parseOptions({}).otento);

/** Options for `describe`. The tests mostly wait for disk syncs and elections, so several run at once. */
export const CONCURRENT = { concurrency: 4 };

/** A genesis document with Otento's own rules and one funded account. */
export const OTENTO_GENESIS = {
    config: { chainId: 2018, otento: {} },
    gasLimit: '0x2faf0800',
    difficulty: '0x0',
    alloc: { '0x386c56b1d84ea3e2de36d1dc38d14d05f16798fa': { balance: '0x33b2e3c9fd0803ce8000000' } },
};

/** The forks from EIP-150 to Istanbul, as keys of the chain configuration. */
export const FORKS_AFTER_HOMESTEAD = ['eip150Block', 'eip155Block', 'eip158Block', 'byzantiumBlock',
    'constantinopleBlock', 'petersburgBlock', 'istanbulBlock'];

/** Returns a GoQuorum genesis document with chain ID 10 and all forks up to Istanbul. `config` overrides fields. */
export function quorumGenesis(config = {}) {
    const forks = Object.fromEntries(FORKS_AFTER_HOMESTEAD.map((fork) => [fork, 0]));
    return {
        config: { chainId: 10, homesteadBlock: 0, ...forks, isQuorum: true, ...config },
        difficulty: '0x0',
        gasLimit: '0xE0000000',
        alloc: {},
    };
}

/** A signed transaction for chain ID 10 with nonce 0, gas price 0 and no value, so its sender needs no funds. */
export const TRANSFER = '0xf8608080830186a0943333333333333333333333333333333333333333808038'
    + 'a062bce96576c017e841e81f07d662c4c53914a95bdc3b1fff17bb15ebf40ecd79'
    + 'a03c27ad30ef945a00b55ffca2491bbd0d70fc3ad7d1b21e46f79502acca161e29';

/** Returns the text as Notepad saves it in the encoding "UTF-8 with BOM". */
export const utf8WithBom = (text) => Buffer.from(`\ufeff${text}`, 'utf8');

/** Returns the text as Windows PowerShell's `>` saves it: UTF-16LE with a byte order mark. */
export const utf16WithBom = (text) => Buffer.from(`\ufeff${text}`, 'utf16le');

/** Returns the private key of test node `number` in hex. The key is the number itself. */
export const nodeKey = (number) => number.toString(16).padStart(64, '0');

/** Returns the node ID (the public key) of test node `number` in hex. */
export function nodeId(number) {
    const curve = createECDH('secp256k1');
    curve.setPrivateKey(nodeKey(number), 'hex');
    return curve.getPublicKey('hex').slice(2);
}

/** Asserts that a command succeeded, and returns its result. */
export function assertSuccess(result) {
    assert.equal(result.code, 0, result.output);
    return result;
}

/** Asserts that a command exited with an error code, not by a signal, and that its output matches `pattern`. */
export function assertRejected(result, pattern) {
    assert.ok(result.code > 0, `expected an error exit code, got ${result.code}: ${result.output}`);
    assert.doesNotMatch(result.output, /crashed/);
    assert.match(result.output, pattern);
}

/** One Otento node with its own data directory and loopback ports. */
class TestNode extends NodeProcess {
    constructor(number, datadir, ports) {
        super(OTENTO, datadir, ports);
        this.id = nodeId(number);
        this.enode = `enode://${this.id}@127.0.0.1:${this.p2pPort}?discport=0&raftport=${this.raftPort}`;
        this.url = this.rpc;
        this.ipcPath = join(datadir, 'geth.ipc');
    }

    /** Writes a list of enode URLs, such as static-nodes.json, into the data directory. */
    writeList(name, enodes) {
        writeFileSync(join(this.datadir, name), JSON.stringify(enodes, null, 2));
    }

    /** Starts the process and returns without waiting for it. */
    start(...flags) { super.start('--raft', ...flags); }

    /** Calls a JSON-RPC method over HTTP and returns its result. */
    call(method, ...params) {
        return call(this.url, method, params, 60_000);
    }

    /** Sends a signed transaction and returns its receipt once it is in a block. */
    async transact(transaction) {
        return this.waitForReceipt(await this.call('eth_sendRawTransaction', transaction));
    }

    /** Waits until the node has the receipt of a transaction, and returns it. */
    waitForReceipt(hash) {
        return this.waitFor('the transaction has a receipt', () => this.call('eth_getTransactionReceipt', hash));
    }
}

/** The temporary directory and the nodes of one test. Both are removed when the test ends, even if it fails. */
export class Workspace {
    static #open = new Set();
    static {
        // Hooks of the test runner do not run when the process is interrupted.
        for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
        process.on('exit', () => {
            for (const workspace of Workspace.#open) {
                workspace.#killNodes();
                workspace.#remove();
            }
        });
    }

    #nodes = [];

    /** @param {import('node:test').TestContext} t */
    constructor(t) {
        this.dir = mkdtempSync(join(tmpdir(), 'otento-cases-'));
        Workspace.#open.add(this);
        t.after(async () => {
            await this.#killNodes();
            this.#remove();
        });
    }

    #killNodes() {
        return Promise.all(this.#nodes.map((node) => node.stop('SIGKILL')));
    }

    #remove() {
        removeFolder(this.dir);
        Workspace.#open.delete(this);
    }

    /** Writes a file and returns its absolute path. Content other than a string or a Buffer is written as JSON. */
    write(name, content) {
        const path = resolve(this.dir, name);
        mkdirSync(dirname(path), { recursive: true });
        const isRaw = typeof content === 'string' || Buffer.isBuffer(content);
        writeFileSync(path, isRaw ? content : JSON.stringify(content, null, 2));
        return path;
    }

    /** Runs `otento` in this directory until it exits. `output` holds standard output and then standard error. */
    async otento(...args) {
        const result = await run(OTENTO, args, { cwd: this.dir, timeout: 120_000 });
        return { ...result, output: result.stdout + result.stderr };
    }

    /** Runs `otento init` for the data directory `datadir` with the given genesis content. */
    init(datadir, genesis) {
        this.write('genesis.json', genesis);
        return this.otento('--datadir', datadir, 'init', 'genesis.json');
    }

    /** Returns a node that has a key, a chain and ports, but no static-nodes.json. The node is not started. */
    async createNode(genesis = OTENTO_GENESIS) {
        const number = this.#nodes.length + 1;
        const node = new TestNode(number, join(this.dir, `node${number}`), await freePorts(3));
        this.#nodes.push(node);
        this.write(`node${number}/geth/nodekey`, nodeKey(number));
        assertSuccess(await this.init(node.datadir, genesis));
        return node;
    }

    /** Starts the only member of a new cluster and returns it without waiting. */
    async spawnSingleNode({ genesis, flags = [] } = {}) {
        const node = await this.createNode(genesis);
        node.writeList('static-nodes.json', [node.enode]);
        node.start(...flags);
        return node;
    }

    /** Starts the only member of a new cluster and returns it when it is ready. */
    async startSingleNode(options) {
        const node = await this.spawnSingleNode(options);
        await node.waitUntilReady();
        return node;
    }
}
