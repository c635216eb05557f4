// Runs a local fleet while clients send transactions through its balancer. Nodes are replaced, lose disks and are
// upgraded, and the host process is killed. The test never adds, promotes or removes a member itself.
import { copyFileSync, existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Wallet } from 'ethers';
import WebSocket from 'ws';
import { call, check, freePorts, parseOptions, run, removeFolder, until } from '../support/lib.mjs';
import { onFailure, step, suite, teardown } from '../support/suite.mjs';

// For a longer run under more load, pass --clients 10 --writes 10000.
const options = parseOptions({ clients: 1, writes: 0 });
const program = join(dirname(options.otento), 'otento-fleet');
const dir = mkdtempSync(join(tmpdir(), 'otento-fleet-'));
const started = Date.now();
const say = (text) => console.log(`${((Date.now() - started) / 1000).toFixed(1).padStart(5)} s  ${text}`);

const fleet = async (...words) => {
    const { code, stdout, stderr } = await run(program, [...words, '--dir', dir, '--json']);
    check(code === 0, `otento-fleet ${words.join(' ')}: ${stderr}`);
    return stdout ? JSON.parse(stdout) : null;
};
const refused = async (pattern, ...words) => {
    const { code, stderr } = await run(program, [...words, '--dir', dir]);
    check(code === 1 && pattern.test(stderr), `otento-fleet ${words.join(' ')} fails with ${pattern}: ${stderr}`);
};
const names = async () => (await fleet('status')).nodes.map((node) => node.name).join();
const serve = (expected) => until(`${expected} serve`, async () => {
    const { nodes } = await fleet('status');
    return nodes.map((node) => node.name).join() === expected
        && nodes.every((node) => node.state === 'in sync' && node.target === 'serving');
}, 60);

/** Sends transfers through the balancer and reads each one back. A failed call is retried once. */
class Client {
    writes = 0;
    retries = 0;
    goes = true;

    constructor(url, key) {
        Object.assign(this, { url, wallet: new Wallet(key) });
        this.ended = this.#run().catch((error) => { this.failed = true; return error; });
    }

    async #ask(method, ...parameters) {
        try {
            return await call(this.url, method, parameters, 10_000);
        } catch {
            this.retries++;
            return call(this.url, method, parameters, 10_000);
        }
    }

    async #run() {
        const to = Wallet.createRandom().address;
        for (let nonce = 0; this.goes; nonce++) {
            const raw = await this.wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000,
                value: 1, nonce, to });
            const hash = await this.#ask('eth_sendRawTransaction', raw).catch((error) => {
                if (!/already known|nonce too low/.test(error.message)) throw error;
                return null;
            });
            if (hash) {
                await until('the transfer has a receipt', () => this.#ask('eth_getTransactionReceipt', hash), 20);
            } else {
                await until('the transfer is in a block', async () =>
                    Number(await this.#ask('eth_getTransactionCount', this.wallet.address, 'latest')) > nonce, 20);
            }
            const balance = Number(await this.#ask('eth_getBalance', to, 'latest'));
            check(balance === nonce + 1, `the balance after write ${nonce + 1} is up to date: ${balance}`);
            this.writes++;
        }
    }

    async stop() {
        this.goes = false;
        const failure = await this.ended;
        if (failure) throw failure;
        say(`${this.writes} writes read back, ${this.retries} calls retried`);
    }
}

/** Subscribes to new heads and reconnects when its node leaves. `stop` compares the received heads with the chain. */
class Listener {
    heads = [];
    connections = 0;
    goes = true;

    constructor(url) {
        this.url = url;
        this.#connect();
    }

    #connect() {
        this.connections++;
        const told = new Set();
        this.socket = new WebSocket(this.url.replace('http', 'ws'));
        this.socket.on('open', () =>
            this.socket.send(JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'eth_subscribe', params: ['newHeads'] })));
        this.socket.on('message', (text) => {
            const head = JSON.parse(text).params?.result;
            if (!head) return;
            if (told.has(head.number)) this.failure = new Error(`head ${head.number} was received twice`);
            told.add(head.number);
            this.heads[Number(head.number)] = head.hash;
        });
        this.socket.on('error', () => {});
        this.socket.on('close', () => { if (this.goes) setTimeout(() => this.#connect(), 50); });
    }

    async stop() {
        this.goes = false;
        this.socket.terminate();
        if (this.failure) throw this.failure;
        const first = this.heads.findIndex(Boolean);
        let missed = 0;
        for (let number = first; number < this.heads.length; number++) {
            const { hash } = await call(this.url, 'eth_getBlockByNumber', [`0x${number.toString(16)}`, false]);
            if (!this.heads[number]) missed++;
            else check(this.heads[number] === hash, `received head ${number} matches the chain`);
        }
        check(this.heads.length - first > 100 && missed < this.connections * 20,
            `few heads are missed while reconnecting: ${missed} of ${this.heads.length - first}`);
        say(`${this.heads.length - first} heads over ${this.connections} connections, ${missed} missed`);
    }
}

await suite('a local fleet under load', async () => {
    onFailure(() => {
        if (existsSync(join(dir, 'fleet.log'))) {
            console.error(readFileSync(join(dir, 'fleet.log'), 'utf8').split('\n').slice(-40).join('\n'));
        }
    });
    teardown(async (failed) => {
        await run(program, ['down', '--dir', dir]);
        if (failed) console.error(`kept ${dir}`); else removeFolder(dir);
    });

    step('`status` fails before the fleet is started', async () => {
        await refused(/no fleet is running in .*otento-fleet up/, 'status');
    });

    let nodes, balancer, clients, listener;
    step('`up` starts three nodes and a balancer', async () => {
        ({ nodes, balancer } = await fleet('up', '--any-ports', '--balancer', `127.0.0.1:${await freePorts(1)}`,
            '--drain-seconds', '2', '--binary', options.otento));
        check(nodes.length === 3, 'three nodes serve');
        const accounts = JSON.parse(readFileSync(join(dir, 'accounts.json'), 'utf8'));
        clients = accounts.slice(0, options.clients).map(({ privateKey }) => new Client(balancer, privateKey));
        listener = new Listener(balancer);
    });

    step('`replace` exchanges every node for a new one', async () => {
        await refused(/there is no node node9/, 'replace', 'node9');
        for (const i of [1, 2, 3]) {
            await fleet('replace', `node${i}`);
            await serve([1, 2, 3].map((n) => `node${i + n}`).join());
            check(!existsSync(join(dir, `node${i}`)), "the replaced node's folder is deleted");
            say(`node${i} was replaced`);
        }
    });

    step('a node that dies and loses its disk comes back', async () => {
        const [victim] = (await fleet('status')).nodes;
        process.kill(victim.pid, 'SIGSTOP');  // The fleet must not restart the node before its disk is deleted.
        removeFolder(victim.datadir);
        process.kill(victim.pid, 'SIGKILL');
        await until('the node is restarted', async () => (await fleet('status')).nodes[0].pid !== victim.pid);
        await serve('node4,node5,node6');
    });

    let binary;
    step('an upgrade continues after the host process is killed', async () => {
        binary = join(dir, 'otento-next');
        copyFileSync(options.otento, binary);
        await refused(/false --version' fails/, 'upgrade', '--binary', '/bin/false');
        await fleet('upgrade', '--binary', binary);
        const { pid } = JSON.parse(readFileSync(join(dir, 'fleet.json'), 'utf8')).host;
        process.kill(pid, 'SIGKILL');
        await fleet('up');
        await until('all nodes run the new program',
            async () => (await fleet('status')).nodes.every((node) => node.binary === binary), 60);
        await serve('node4,node5,node6');
    });

    step('`drain` removes a node', async () => {
        await fleet('drain', 'node5');
        await serve('node4,node6');
    });

    step('clients read back every write, and subscribers received the right heads', async () => {
        const written = () => clients.reduce((sum, client) => sum + client.writes, 0);
        await until(`${options.writes} writes`,
            () => written() >= options.writes || clients.some((client) => client.failed), 1200);
        for (const client of clients) await client.stop();
        say(`${written()} writes in total, no stale read`);
        await listener.stop();
    });

    let height;
    step('a restarted fleet moves a node whose port is taken', async () => {
        height = Number(await call(balancer, 'eth_blockNumber'));
        const [leaver] = (await fleet('status')).nodes;
        await fleet('down');
        await refused(/no fleet is running/, 'status');
        // Another process takes a node's port. With --any-ports the fleet may choose a new one.
        const squatter = createServer().listen(Number(new URL(leaver.rpc).port), '127.0.0.1');
        await once(squatter, 'listening');
        const [mover] = (await fleet('up')).nodes;
        check(mover.name === leaver.name && mover.rpc !== leaver.rpc && mover.state === 'in sync',
            `${mover.name} serves at ${mover.rpc}`);
        squatter.close();
    });

    step('a stopped fleet can be upgraded, and keeps its nodes and blocks', async () => {
        process.kill(JSON.parse(readFileSync(join(dir, 'fleet.json'), 'utf8')).host.pid, 'SIGKILL');
        await fleet('down');  // This must work without the host process.
        await refused(/false --version' fails/, 'upgrade', '--binary', '/bin/false');
        await fleet('upgrade', '--binary', options.otento);
        const { code, stderr } = await run(program, ['up', '--binary', binary, '--dir', dir]);
        check(code === 0 && /keeps its program; change it with 'upgrade/.test(stderr),
            `up keeps the program and points to upgrade: ${stderr}`);
        check((await fleet('status')).nodes.every((node) => node.binary === nodes[0].binary),
            'the upgrade of the stopped fleet took effect');
        check(await names() === 'node4,node6' && Number(await call(balancer, 'eth_blockNumber')) >= height,
            'the fleet has the same nodes and blocks');
    });
});
