// Nodes that bootstrap or join a cluster by themselves, with the same command line for every start.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { check, freePorts, run, until } from '../lib.mjs';
import { NodeProcess } from '../node-process.mjs';
import { onFailure, suite, teardown } from '../suite.mjs';

class SelfStartingNode extends NodeProcess {
    constructor(cluster, name, ports, names) {
        super(cluster.otento, join(cluster.dir, name), ports);
        Object.assign(this, { cluster, name, names });
    }

    /** Replaces the data directory with a newly initialized one. */
    async init() {
        rmSync(this.datadir, { recursive: true, force: true });
        const { code, stderr } = await run(this.cluster.otento,
            ['--datadir', this.datadir, 'init', this.cluster.genesis]);
        check(code === 0, `init: ${stderr}`);
    }

    start(expect = 3, names = `file:${this.names}`) {
        super.start('--bootstrap-expect', expect, ...(names ? ['--join', names] : []), '--http.api', 'eth,raft,otento',
            '--join-token', 'let-me-in', '--accept-join-token', 'let-me-in', '--leave-on-terminate', ...this.cluster.flags);
    }
}

export const allReady = (nodes) => until(`${nodes.map((node) => node.name)} are in sync`,
    async () => (await Promise.all(nodes.map((node) => node.isReady()))).every(Boolean), 60);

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
            new SelfStartingNode(this, `node${this.nodes.length + i + 1}`, ports.slice(3 * i, 3 * i + 3), names));
        this.nodes.push(...made);
        for (const node of made) await node.init();
        return made;
    }

    /** Writes the addresses of the running nodes to the file `names`, which stands in for DNS. */
    publishAddresses(names) {
        writeFileSync(names, this.nodes.filter((node) => node.running)
            .map((node) => `127.0.0.1:${node.p2pPort}`).join('\n'));
    }

    /** Starts a new cluster of `count` nodes, and returns them when all are ready. */
    async bootstrap(count) {
        const names = join(this.dir, 'names');
        const nodes = await this.make(count, names);
        writeFileSync(names, nodes.map((node) => `127.0.0.1:${node.p2pPort}`).join('\n'));
        for (const node of nodes) node.start(count);
        await allReady(nodes);
        return nodes;
    }

    /** Runs a suite on these nodes. After a failure it prints their last log lines and keeps their folder. */
    suite(title, setup) {
        return suite(title, async () => {
            onFailure(() => {
                for (const node of this.nodes.filter((one) => one.log)) {
                    console.error(`\n${node.name}:\n${node.log.split('\n').slice(-12).join('\n')}`);
                }
            });
            teardown((failed) => this.end({ keep: failed }));
            await setup(this);
        });
    }

    /** Kills all nodes, and removes their folder. With `keep`, it saves their logs in the folder instead. */
    async end({ keep = false } = {}) {
        await Promise.all(this.nodes.filter((node) => node.running).map((node) => node.stop('SIGKILL')));
        if (keep) {
            for (const node of this.nodes) writeFileSync(join(this.dir, `${node.name}.log`), node.log);
            console.error(`kept ${this.dir}`);
        } else {
            rmSync(this.dir, { recursive: true, force: true });
        }
    }
}
