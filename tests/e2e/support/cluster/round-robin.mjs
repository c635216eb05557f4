// Runs HAProxy as the simplest balancer that a cluster must work behind, such as an AWS Application Load Balancer. It
// sends each request to the next ready node, even on one connection. It adds no header, keeps no affinity and repeats no
// request. A WebSocket stays with the node that accepted it.
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { check, sleep, until } from '../lib.mjs';
import { freePorts } from './ports.mjs';

/** As on AWS, the balancer uses all nodes while none of them is ready. */
const BACKENDS = { ready: 'check inter 500ms fastinter 100ms downinter 100ms fall 2 rise 1', all: '' };

const configuration = (port, socket) => `
global
    nbthread 1
    maxconn 400
    stats socket ${socket} level admin
defaults
    mode http
    balance roundrobin
    retries 0
    timeout connect 30s
    timeout check 30s
    timeout client 5m
    timeout server 5m
frontend clients
    bind 127.0.0.1:${port}
    use_backend all if { nbsrv(ready) eq 0 }
    default_backend ready
backend ready
    option httpchk GET /readyz
backend all
`;

/** A balancer for nodes of the form `{ name, rpc }`. Clients use its URLs `rpc` and `ws`. */
export class RoundRobin {
    #folder = mkdtempSync(join(tmpdir(), 'otento-round-robin-'));
    #socket = join(this.#folder, 'admin.sock');
    #child;
    #ended;
    #log = '';
    #kill = () => this.#child.kill('SIGKILL');
    /** Every node that was ever added. The index is part of its server name in HAProxy. */
    #targets = [];

    /** Starts a balancer, and returns when it uses all of `nodes`. */
    static async start(nodes) {
        const balancer = new RoundRobin();
        try {
            await balancer.#launch();
            await balancer.follow(nodes);
            await balancer.waitUntilReady();
        } catch (error) {
            await balancer.stop();
            throw error;
        }
        return balancer;
    }

    async #launch() {
        const [port] = await freePorts(1);
        this.rpc = `http://127.0.0.1:${port}`;
        this.ws = `ws://127.0.0.1:${port}`;
        const file = join(this.#folder, 'haproxy.cfg');
        writeFileSync(file, configuration(port, this.#socket));
        this.#child = spawn('haproxy', ['-db', '-f', file],
            { stdio: ['ignore', 'ignore', 'pipe'], env: { PATH: `${process.env.PATH}:/usr/sbin` } });
        process.on('exit', this.#kill);
        this.#child.stderr.on('data', (data) => { this.#log += data; });
        this.#child.on('error', (error) => { this.#log += `${error.message}; run scripts/setup`; });
        let ended = false;
        this.#ended = new Promise((done) => this.#child.on('close', done)).then(() => { ended = true; });
        await until('HAProxy has started', () => ended || this.#command('show info'));
        check(!ended, `HAProxy is running: ${this.#log}`);
    }

    async #command(line) {
        const socket = connect(this.#socket);
        socket.write(`${line}\n`);
        return (await text(socket)).trim();
    }

    async #change(line, expected = '') {
        const response = await this.#command(line);
        check(response === expected, `HAProxy accepts "${line}": ${response}`);
    }

    /** Returns HAProxy's statistics, with one row for each target in each backend. */
    async #statistics() {
        const [names, ...rows] = (await this.#command('show stat -1 4 -1')).slice('# '.length).split('\n')
            .map((line) => line.split(','));
        return rows.map((row) => Object.fromEntries(names.map((name, i) => [name, row[i]])))
            .map((row) => ({ ...row, target: this.#targets.find(({ server }) => server === row.svname) }));
    }

    #registered() {
        return this.#targets.filter((target) => target.registered);
    }

    /** Registers a node. It need not be running yet, and receives requests when it is ready. */
    async add({ name, rpc }) {
        const server = `server${this.#targets.length}`;
        this.#targets.push({ name, rpc, server, registered: true });
        for (const [backend, settings] of Object.entries(BACKENDS)) {
            const path = `${backend}/${server}`;
            await this.#change(`add server ${path} ${new URL(rpc).host} ${settings}`, 'New server registered.');
            if (!settings) {
                await this.#change(`enable server ${path}`);
                continue;
            }
            // HAProxy assumes that an enabled server is healthy, so the server has no weight until it is marked as down.
            for (const line of [`set weight ${path} 0`, `enable server ${path}`, `enable health ${path}`,
                `set server ${path} health down`, `set weight ${path} 1`]) {
                await this.#change(line);
            }
        }
    }

    /** Stops sending requests to a node. Its open requests and WebSockets have `drainMs` to end, and are then closed. */
    async remove({ name }, drainMs = 5000) {
        const target = this.#registered().find((one) => one.name === name);
        check(target, `${name} is registered with the balancer`);
        target.registered = false;
        const paths = Object.keys(BACKENDS).map((backend) => `${backend}/${target.server}`);
        for (const path of paths) await this.#change(`disable server ${path}`);
        const deadline = Date.now() + drainMs;
        const busy = async () => (await this.#statistics()).some((row) => row.target === target && row.scur !== '0');
        while (Date.now() < deadline && await busy()) await sleep(20);
        for (const path of paths) await this.#change(`shutdown sessions server ${path}`);
    }

    /** Adds and removes nodes so that exactly `nodes` are registered. */
    async follow(nodes) {
        const isIn = (list, { name, rpc }) => list.some((other) => other.name === name && other.rpc === rpc);
        for (const target of this.#registered().filter((one) => !isIn(nodes, one))) await this.remove(target);
        for (const node of nodes.filter((one) => !isIn(this.#registered(), one))) await this.add(node);
    }

    /** Returns the names of the registered nodes that pass the health check. */
    async ready() {
        return (await this.#statistics()).filter((row) => row.pxname === 'ready' && row.status.startsWith('UP'))
            .map((row) => row.target.name);
    }

    /** Waits until every registered node passes the health check. */
    waitUntilReady() {
        return until('the balancer uses all nodes', async () => (await this.ready()).length === this.#registered().length);
    }

    /** Returns the number of client requests that each node has served, by name. Health checks do not count. */
    async requests() {
        const counts = {};
        for (const { target, hrsp_1xx: upgraded, hrsp_2xx: succeeded } of await this.#statistics()) {
            counts[target.name] = (counts[target.name] ?? 0) + Number(upgraded) + Number(succeeded);
        }
        return counts;
    }

    /** Returns HAProxy's messages, which include every change of a node's health. */
    log() {
        return this.#log;
    }

    async stop() {
        process.off('exit', this.#kill);
        if (this.#child) this.#kill();
        await this.#ended;
        rmSync(this.#folder, { recursive: true, force: true });
    }
}
