// Nodes that bootstrap or join a cluster by themselves, with the same command line for every start.
import { spawn } from 'node:child_process';
import { mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { check, freePorts, run, until } from '../lib.mjs';
import { onFailure, suite, teardown } from '../suite.mjs';

class Node {
    constructor(cluster, name, [p2p, raft, http], names) {
        Object.assign(this, { cluster, name, p2p, raft, http, names, datadir: join(cluster.dir, name),
            rpc: `http://127.0.0.1:${http}` });
    }

    /** Replaces the data directory with a newly initialized one. */
    async init() {
        rmSync(this.datadir, { recursive: true, force: true });
        const { code, stderr } = await run(this.cluster.otento,
            ['--datadir', this.datadir, 'init', this.cluster.genesis]);
        check(code === 0, `init: ${stderr}`);
    }

    start(expect = 3, names = `file:${this.names}`) {
        const log = openSync(join(this.cluster.dir, `${this.name}.log`), 'a');
        this.process = spawn(this.cluster.otento,
            ['--datadir', this.datadir, '--bootstrap-expect', expect, ...(names ? ['--join', names] : []),
            '--listen.addr', '127.0.0.1', '--port', this.p2p, '--raftport', this.raft, '--http',
                '--http.port', this.http,
            '--http.api', 'eth,raft,otento', '--join-token', 'let-me-in', '--accept-join-token', 'let-me-in',
                '--leave-on-terminate',
            ...this.cluster.flags].map(String), { stdio: ['ignore', log, log] });
        this.ended = new Promise((done) => this.process.once('exit', done));
    }

    async stop(signal = 'SIGTERM') {
        this.process?.kill(signal);
        await this.ended;
    }

    isRunning() { return Boolean(this.process) && this.process.exitCode === null && this.process.signalCode === null; }
    /** Returns whether /readyz reports ready. It has a timeout, because fetch can hang without a connection. */
    ready() {
        return fetch(`${this.rpc}/readyz`, { signal: AbortSignal.timeout(5000) })
            .then((answer) => answer.status === 200, () => false);
    }

    log() { return readFileSync(join(this.cluster.dir, `${this.name}.log`), 'utf8'); }
}

export const allReady = (nodes) => until(`${nodes.map((node) => node.name)} are in sync`,
    async () => (await Promise.all(nodes.map((node) => node.ready()))).every(Boolean), 60);

export class SelfStarting {
    constructor(otento, { alloc = {}, flags = [] } = {}) {
        Object.assign(this, { otento, flags, nodes: [], dir: mkdtempSync(join(tmpdir(), 'otento-self-')) });
        this.genesis = join(this.dir, 'genesis.json');
        writeFileSync(this.genesis, JSON.stringify({
            config: { chainId: 1337, otento: { freeGas: true } }, alloc, difficulty: '0x0', gasLimit: '0xE0000000' }));
    }

    /** Creates nodes that look up their peers in the file `names`. They are not started. */
    async make(count, names) {
        const ports = await freePorts(3 * count);
        const made = Array.from({ length: count }, (_, i) =>
            new Node(this, `node${this.nodes.length + i + 1}`, ports.slice(3 * i, 3 * i + 3), names));
        this.nodes.push(...made);
        for (const node of made) await node.init();
        return made;
    }

    /** Writes the addresses of the running nodes to the file `names`, which stands in for DNS. */
    publishAddresses(names) {
        writeFileSync(names, this.nodes.filter((node) => node.isRunning())
            .map((node) => `127.0.0.1:${node.p2p}`).join('\n'));
    }

    /** Starts a new cluster of `count` nodes, and returns them when all are ready. */
    async bootstrap(count) {
        const names = join(this.dir, 'names');
        const nodes = await this.make(count, names);
        writeFileSync(names, nodes.map((node) => `127.0.0.1:${node.p2p}`).join('\n'));
        for (const node of nodes) node.start(count);
        await allReady(nodes);
        return nodes;
    }

    /** Runs a suite on these nodes. After a failure it prints their last log lines and keeps their folder. */
    suite(title, setup) {
        return suite(title, async () => {
            onFailure(() => {
                for (const node of this.nodes.filter((one) => one.process)) {
                    console.error(`\n${node.name}:\n${node.log().split('\n').slice(-12).join('\n')}`);
                }
            });
            teardown((failed) => this.end({ keep: failed }));
            await setup(this);
        });
    }

    /** Kills all nodes, and removes their folder unless `keep` is set. */
    async end({ keep = false } = {}) {
        await Promise.all(this.nodes.filter((node) => node.isRunning()).map((node) => node.stop('SIGKILL')));
        if (keep) console.error(`kept ${this.dir}`); else rmSync(this.dir, { recursive: true, force: true });
    }
}
