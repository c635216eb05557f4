// A fleet in a temporary folder for one test, and node programs that misbehave in chosen ways.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parseOptions, run, removeFolder, until } from '../lib.mjs';

export const { otento } = parseOptions({});
export const fleetProgram = join(dirname(otento), 'otento-fleet');

export class TestFleet {
    /** Creates the folder, and stops the fleet when the test `t` ends. */
    constructor(t) {
        this.dir = mkdtempSync(join(tmpdir(), 'otento-fleet-'));
        t.after(async () => {
            await this.run('down');
            removeFolder(this.dir);
        });
    }

    /** Runs a subcommand and returns {code, stdout, stderr}. */
    run(command, ...args) {
        return run(fleetProgram, [command, '--dir', this.dir, '--json', ...args], { timeout: 180_000 });
    }

    /** Runs a subcommand that must succeed and returns its JSON output. */
    async succeed(...args) {
        const { code, stdout, stderr } = await this.run(...args);
        assert.equal(code, 0, `${args.join(' ')}: ${stderr}`);
        return JSON.parse(stdout);
    }

    /** Runs a subcommand that must fail and returns its error message. */
    async fail(...args) {
        const { code, stderr } = await this.run(...args);
        assert.equal(code, 1, `${args.join(' ')}: ${stderr}`);
        return stderr.trim().split('\n').at(-1);
    }

    /** Starts a new fleet without balancer and page. Later words override these flags. */
    up(...args) {
        return this.succeed('up', '--any-ports', '--balancer', 'none', '--page', 'none', '--drain-seconds', '1', ...args);
    }

    status() {
        return this.succeed('status');
    }

    /** Returns the contents of fleet.json. */
    stored() {
        return JSON.parse(readFileSync(join(this.dir, 'fleet.json'), 'utf8'));
    }

    async killHost() {
        process.kill(this.stored().host.pid, 'SIGKILL');
        await until('the host has exited', async () => (await this.run('status')).code !== 0);
    }

    /** Writes a program that runs the shell code `script` when it starts as a node, and then behaves like otento. */
    program(name, script) {
        const path = join(this.dir, name);
        writeFileSync(path, `#!/bin/sh\ncase " $* " in *" --port "*) ${script};; esac\nexec "${otento}" "$@"\n`, { mode: 0o755 });
        return path;
    }
}

/** Asserts that every node is in sync and runs `program`. */
export function assertAllRun({ nodes }, program) {
    assert.deepEqual(nodes.map((node) => [node.state, node.binary]), nodes.map(() => ['in sync', program]));
}
