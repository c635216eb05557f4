// Runs one Otento node on loopback as a child process of the test.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { until, within } from './lib.mjs';

const READINESS_TIMEOUT_MS = 5000;

/** A node that keeps its data directory and ports across restarts. It is killed when the test's process exits. */
export class NodeProcess {
    static #children = new Set();
    static {
        process.on('exit', () => { for (const child of NodeProcess.#children) child.kill('SIGKILL'); });
    }

    /** Everything that the node has written to standard output and standard error, in all of its runs. */
    log = '';
    #child;
    #closed;

    constructor(program, datadir, [p2pPort, raftPort, rpcPort]) {
        Object.assign(this, { program, datadir, p2pPort, raftPort, rpcPort, rpc: `http://127.0.0.1:${rpcPort}` });
    }

    get pid() { return this.#child.pid; }
    get running() { return NodeProcess.#children.has(this.#child); }

    /** Starts the process and returns without waiting for it. */
    start(...flags) {
        const child = spawn(this.program, ['--datadir', this.datadir, '--listen.addr', '127.0.0.1',
            '--port', this.p2pPort, '--raftport', this.raftPort, '--http', '--http.port', this.rpcPort,
            ...flags].map(String), { stdio: ['ignore', 'pipe', 'pipe'] });
        this.#child = child;
        NodeProcess.#children.add(child);
        for (const stream of [child.stdout, child.stderr]) {
            stream.setEncoding('utf8').on('data', (text) => { this.log += text; });
        }
        child.on('error', (error) => { this.log += error.message; });
        this.#closed = new Promise((done) => child.on('close', () => {
            NodeProcess.#children.delete(child);
            done();
        }));
    }

    /** Sends a signal to the process, if it is running, and returns without waiting. */
    signal(name) { this.#child?.kill(name); }

    /** Sends a signal to the process. The returned promise resolves when it has exited and `log` is complete. */
    stop(signal = 'SIGTERM') {
        this.signal(signal);
        return this.#closed;
    }

    /** Returns whether /readyz reports that the node is ready. A node that does not respond is not ready. */
    isReady() {
        return within(READINESS_TIMEOUT_MS, (signal) => fetch(`${this.rpc}/readyz`, { signal }))
            .then((response) => response.ok, () => false);
    }

    /** Polls `condition` and returns its first truthy value. Fails with the log if the node exits or time runs out. */
    async waitFor(description, condition) {
        const value = await until(description, () => !this.running || condition())
            .catch((error) => assert.fail(`${error.message}\n${this.log}`));
        assert.ok(this.running, `the node exited while the test waited until ${description}:\n${this.log}`);
        return value;
    }

    /** Waits until /readyz reports that the node is ready. */
    waitUntilReady() {
        return this.waitFor('the node is ready', async () => (await (await fetch(`${this.rpc}/readyz`)).json()).ready);
    }

    /** Waits until the log matches `pattern`. */
    waitForLog(pattern) {
        return this.waitFor(`the log matches ${pattern}`, () => pattern.test(this.log));
    }

    /** Waits until the process exits by itself, and returns its exit code and output. */
    async waitForExit() {
        await until('the node exits', () => !this.running)
            .catch((error) => assert.fail(`${error.message}\n${this.log}`));
        return { code: this.#child.exitCode, output: this.log };
    }
}
