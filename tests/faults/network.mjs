// The network of one run: a bridge in the run's namespace, and one namespace for each node. Packets are dropped at the
// receiving node. The clients are on the bridge, so they reach every node during any partition.
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from './shell.mjs';

/** The ID of the machine on which the clients run. */
export const CLIENT_HOST = 254;
const CLIENTS = `10.77.0.${CLIENT_HOST}/24`;
const DELAY_SOURCE = join(dirname(fileURLToPath(import.meta.url)), 'slow.c');

/** @param {number} id */
export const address = (id) => `10.77.0.${id}`;

export class Network {
    #folder;
    #ids;
    /** The percentage of dropped packets, by receiver and then by sender. @type {Map<number, Map<number, number>>} */
    #losses = new Map();
    /**
     * The process that delays a node's packets, by node ID.
     * @type {Map<number, import('node:child_process').ChildProcess>}
     */
    #delayProcesses = new Map();
    #program = '';

    /**
     * @param {number[]} ids
     * @param {string} folder  The folder for the namespaces' mount points.
     */
    constructor(ids, folder) {
        this.#ids = ids;
        this.#folder = folder;
        run(['ip', 'link', 'set', 'lo', 'up']);
        run(['ip', 'link', 'add', 'bridge', 'type', 'bridge']);
        run(['ip', 'address', 'add', CLIENTS, 'dev', 'bridge']);
        run(['ip', 'link', 'set', 'bridge', 'up']);
        for (const id of ids) this.#plug(id);
    }

    /** Adds a machine to the network and returns its ID. */
    add() {
        const id = this.#ids.length + 1;
        this.#ids.push(id);
        this.#plug(id);
        return id;
    }

    /** @param {number} id */
    #space(id) { return join(this.#folder, `node${id}.net`); }

    /**
     * Returns the prefix that runs a command in the node's network namespace.
     * @param {number} id
     */
    inside(id) { return ['nsenter', `--net=${this.#space(id)}`]; }

    /** @param {number} id */
    #plug(id) {
        writeFileSync(this.#space(id), '');
        run(['unshare', `--net=${this.#space(id)}`, 'true']);
        run(['ip', 'link', 'add', `node${id}`, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', this.#space(id)]);
        run(['ip', 'link', 'set', `node${id}`, 'master', 'bridge', 'up']);
        run([...this.inside(id), 'ip', 'link', 'set', 'lo', 'up']);
        run([...this.inside(id), 'ip', 'address', 'add', `${address(id)}/24`, 'dev', 'eth0']);
        run([...this.inside(id), 'ip', 'link', 'set', 'eth0', 'up']);
    }

    /**
     * Drops the given percentage of the packets from `senders` to `receivers`.
     * @param {number[]} receivers
     * @param {number[]} senders
     * @param {number} [percent]
     */
    lose(receivers, senders, percent = 100) {
        for (const receiver of receivers) {
            const losses = this.#losses.get(receiver) ?? new Map();
            for (const sender of senders) if (sender !== receiver) losses.set(sender, percent);
            this.#losses.set(receiver, losses);
            this.#apply(receiver);
        }
    }

    /**
     * Delays the packets that these nodes send to other nodes by `delay` ± `jitter` milliseconds.
     * @param {number[]} senders
     * @param {number} delay
     * @param {number} jitter
     */
    slow(senders, delay, jitter) {
        this.#program ||= this.#compile();
        for (const id of senders) {
            this.#removeDelay(id);
            const routes = this.#ids.filter((other) => other !== id).map((other) =>
                `route add ${address(other)} dev slow src ${address(id)}\n`);
            run([...this.inside(id), 'ip', '-batch', '-'],
                `tuntap add slow mode tun\nlink set slow up\n${routes.join('')}`);
            const [program, ...args] = [...this.inside(id), this.#program, String(delay), String(jitter)];
            this.#delayProcesses.set(id, spawn(program, args, { stdio: 'ignore' }));
        }
    }

    #compile() {
        const program = join(this.#folder, 'slow');
        run(['cc', '-O1', '-o', program, DELAY_SOURCE]);
        return program;
    }

    /** @param {number} id */
    #removeDelay(id) {
        if (!this.#delayProcesses.has(id)) return;
        this.#delayProcesses.get(id)?.kill();
        this.#delayProcesses.delete(id);
        run([...this.inside(id), 'ip', 'link', 'delete', 'slow']);
    }

    heal() {
        this.#losses.clear();
        for (const id of this.#ids) {
            this.#apply(id);
            this.#removeDelay(id);
        }
    }

    /** @param {number} receiver */
    #apply(receiver) {
        const rules = [...this.#losses.get(receiver) ?? []].map(([sender, percent]) =>
            `ip saddr ${address(sender)} ${percent === 100 ? '' : `numgen random mod 100 < ${percent} `}drop`);
        const chain = `chain heard {\ntype filter hook input priority 0\n${rules.join('\n')}\n}`;
        run([...this.inside(receiver), 'nft', '-f', '-'],
            `table inet faults\ndelete table inet faults\ntable inet faults {\n${chain}\n}\n`);
    }
}
