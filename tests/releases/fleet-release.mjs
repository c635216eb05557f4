// Starts the fleet, wallet and archive that an earlier release stored, using the programs under test.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { TEST_DATA, freePorts, run, removeFolder } from '../e2e/support/lib.mjs';
import { logInAs } from '../e2e/support/wallet/wallet.mjs';

/** Replaces the recorded ports with free ones. Each node's member list names them too, as docs/how-to/run-a-cluster.md requires. */
async function moveToFreePorts(folder, binaries) {
    const file = join(folder, 'fleet.json');
    const state = JSON.parse(readFileSync(file, 'utf8').replaceAll('BINARIES', binaries).replaceAll('FOLDER', folder));
    const moved = new Map();
    const move = async (port) => {
        const [free] = await freePorts(1);
        moved.set(String(port), free);
        return free;
    };
    for (const name of ['balancer', 'page', 'wallet']) state[name] = `127.0.0.1:${await move(state[name].split(':')[1])}`;
    if (state.publisher) state.publisher.metrics = `127.0.0.1:${await move(state.publisher.metrics.split(':')[1])}`;
    for (const node of state.nodes) {
        for (const name of ['p2pPort', 'raftPort', 'httpPort']) node[name] = await move(node[name]);
    }
    if (state.publisher) state.publisher.nodes = state.nodes.map((node) => `http://127.0.0.1:${node.httpPort}`).join();
    state.flags.push('--advertise', '127.0.0.1');  // A node announces new ports only if it knows its address.
    writeFileSync(file, JSON.stringify(state));
    for (const name of ['nodes.txt', ...state.nodes.map((node) => `${node.name}/static-nodes.json`)]) {
        const text = readFileSync(join(folder, name), 'utf8');
        writeFileSync(join(folder, name), text.replace(/(?<=127\.0\.0\.1:|raftport=)\d+/g, (port) => moved.get(port)));
    }
}

export class FleetRelease {
    /** Unpacks the sample of the release with this commit hash into a temporary folder. */
    constructor(commit, otento) {
        this.sample = join(TEST_DATA, 'releases', commit);
        this.record = JSON.parse(readFileSync(join(this.sample, 'record.json'), 'utf8'));
        this.binaries = dirname(otento);
        this.dir = mkdtempSync(join(tmpdir(), 'otento-release-'));
        this.archive = join(this.dir, 'archive');
        execFileSync('tar', ['--zstd', '--no-same-owner', '-xf', join(this.sample, 'fleet-wallet-archive.tar.zst'), '-C', this.dir]);
    }

    /** Runs one of the three programs, requires exit code 0 and returns its standard output. */
    async succeed(program, ...args) {
        const { code, stdout, stderr } = await run(join(this.binaries, program), args, { timeout: 180_000 });
        assert.equal(code, 0, `${program} ${args.join(' ')}: ${stderr}`);
        return stdout;
    }

    async start(...flags) {
        const folder = join(this.dir, 'fleet');
        await moveToFreePorts(folder, this.binaries);
        this.fleet = JSON.parse(await this.succeed('otento-fleet', 'up', '--dir', folder, '--json', '--wallet', ...flags));
    }

    /** Logs in to the wallet as the user with this ID. */
    user(id) {
        return logInAs(this.fleet.wallet, { id });
    }

    async stop() {
        await run(join(this.binaries, 'otento-fleet'), ['down', '--dir', join(this.dir, 'fleet')], { timeout: 120_000 });
        removeFolder(this.dir);
    }
}
