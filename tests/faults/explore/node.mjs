// One node of an explored cluster: its data directory, its machine and its process.
import { spawn } from 'node:child_process';
import { createECDH, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { appendFileSync, closeSync, mkdirSync, openSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { address } from '../network.mjs';
import { Rpc } from '../rpc.mjs';

const P2P_PORT = 30303;
const RAFT_PORT = 50400;

/** @typedef {{ ready: boolean, reason: string }} Readiness */

export class Node {
    /** The `HOST:PORT` addresses that the node's start command names with `--join`. @type {string[]} */
    contacts = [];
    /** The path of a copy of the data directory, or an empty string. */
    backup = '';
    paused = false;
    /** The last error line, if the process exited although nobody stopped it. */
    exitMessage = '';
    /** @type {import('node:child_process').ChildProcess | null} */
    #process = null;
    #key = randomBytes(32);
    #network;
    #logPath;

    /**
     * @param {string} name
     * @param {string} folder  The folder of the run.
     * @param {import('../network.mjs').Network} network
     * @param {string} program
     */
    constructor(name, folder, network, program) {
        this.name = name;
        this.program = program;
        this.datadir = join(folder, name);
        this.#logPath = join(folder, `${name}.log`);
        this.#network = network;
        this.host = network.add();
        this.wipe({ keepKey: true });
    }

    get running() { return this.#process !== null; }
    get responsive() { return this.running && !this.paused; }
    get rpc() { return new Rpc(address(this.host)); }
    get url() { return this.rpc.base; }
    get p2pAddress() { return `${address(this.host)}:${P2P_PORT}`; }

    get publicKey() {
        const curve = createECDH('secp256k1');
        curve.setPrivateKey(this.#key);
        return curve.getPublicKey('hex').slice(2);
    }

    get enode() { return `enode://${this.publicKey}@${this.p2pAddress}?discport=0&raftport=${RAFT_PORT}`; }

    /** Gives the stopped node a machine with a new address. */
    move() { this.host = this.#network.add(); }

    /** Replaces the stopped node's data directory with one that holds only a node key. @param {{ keepKey: boolean }} options */
    wipe({ keepKey }) {
        if (!keepKey) this.#key = randomBytes(32);
        this.backup = '';
        rmSync(this.datadir, { recursive: true, force: true });
        mkdirSync(join(this.datadir, 'geth'), { recursive: true });
        writeFileSync(join(this.datadir, 'geth/nodekey'), this.#key.toString('hex'));
    }

    /** Gives this new node the key of another one. @param {Node} other */
    takeKeyOf(other) {
        this.#key = other.#key;
        this.wipe({ keepKey: true });
    }

    /** @param {string[]} flags */
    start(flags) {
        if (this.#process) return;
        const command = [...this.#network.inside(this.host), this.program, '--datadir', this.datadir, '--advertise', address(this.host),
            '--port', `${P2P_PORT}`, '--raftport', `${RAFT_PORT}`, '--http', '--http.addr', address(this.host), ...flags];
        appendFileSync(this.#logPath, `\n$ ${command.slice(2).join(' ')}\n`);
        const logStart = statSync(this.#logPath).size;
        const log = openSync(this.#logPath, 'a');
        const child = spawn(command[0], command.slice(1), { stdio: ['ignore', log, log] });
        closeSync(log);
        this.#process = child;
        this.exitMessage = '';
        child.on('exit', (code, signal) => {
            if (this.#process !== child) return;
            this.#process = null;
            const lines = readFileSync(this.#logPath).subarray(logStart).toString().trim().split('\n');
            this.exitMessage = `exited with ${signal ?? `code ${code}`}: ${lines.findLast((line) => /error|crashed/.test(line)) ?? lines.at(-1)}`;
        });
    }

    /** Sends a signal and waits until the process has exited. @param {'SIGKILL' | 'SIGTERM'} signal */
    async stop(signal) {
        const child = this.#process;
        if (!child) return;
        this.#process = null;
        this.paused = false;
        child.kill(signal);
        child.kill('SIGCONT');
        await once(child, 'exit');
    }

    /** Suspends the process or lets it continue. @param {boolean} paused */
    setPaused(paused) {
        this.#process?.kill(paused ? 'SIGSTOP' : 'SIGCONT');
        this.paused = paused && this.running;
    }

    /** Returns the response of /readyz, or why there is none. @returns {Promise<Readiness>} */
    async readiness() {
        if (!this.running) return { ready: false, reason: this.exitMessage || 'the node is stopped' };
        try {
            return JSON.parse((await this.rpc.get('/readyz')).text);
        } catch {
            return { ready: false, reason: '/readyz does not respond' };
        }
    }
}
