// A single etcd server on the clients' machine.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, cpSync, openSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CLIENT_HOST, address } from '../network.mjs';
import { until } from '../wait.mjs';

const ENDPOINT = `${address(CLIENT_HOST)}:2379`;

/** Returns the value of `--order` for a key. @param {string} key */
export const orderUrl = (key) => `etcd://${ENDPOINT}/${key}`;

export class Etcd {
    /** @type {import('node:child_process').ChildProcess | null} */
    #process = null;
    #folder;

    /** @param {string} folder  The folder of the run. */
    constructor(folder) { this.#folder = folder; }

    get #data() { return join(this.#folder, 'etcd'); }

    /** Starts the server unless it runs, and waits until it responds. */
    async start() {
        if (this.#process) return;
        const log = openSync(join(this.#folder, 'etcd.log'), 'a');
        const url = `http://${ENDPOINT}`;
        this.#process = spawn('etcd', ['--data-dir', this.#data, '--listen-client-urls', url, '--advertise-client-urls', url,
            '--heartbeat-interval', '20', '--election-timeout', '200'], { stdio: ['ignore', log, log] });
        closeSync(log);
        const request = { method: 'POST', body: JSON.stringify({ key: 'eA==' }) };
        if (!await until(async () => (await fetch(`${url}/v3/kv/range`, request)).ok, 60)) throw new Error('etcd does not start; see etcd.log');
    }

    async kill() {
        const child = this.#process;
        this.#process = null;
        if (child?.kill('SIGKILL')) await once(child, 'exit');
    }

    /** Stops the server, copies its data and starts it again. */
    async backUp() {
        await this.kill();
        rmSync(`${this.#data}.backup`, { recursive: true, force: true });
        cpSync(this.#data, `${this.#data}.backup`, { recursive: true });
        await this.start();
    }

    /** Restarts the server with the data of its last backup, or without any. @param {{ fromBackup: boolean }} options */
    async loseData({ fromBackup }) {
        await this.kill();
        rmSync(this.#data, { recursive: true });
        if (fromBackup) cpSync(`${this.#data}.backup`, this.#data, { recursive: true });
        await this.start();
    }
}
