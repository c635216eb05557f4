// The two compatibility promises, checked against a release that stored a fleet: its ledger, wallet and archive open completely,
// and every public name that it had still works. tests/data/README.md describes the samples and their records.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { describe, it } from 'node:test';
import { ROOT, call, run, until } from '../e2e/support/lib.mjs';
import { SelfStarting, allReady } from '../e2e/support/cluster/self-starting.mjs';

const STARTED_MS = Date.now();

/** Returns whether a list item is an allowance that a stored schedule granted during this test, because a new month has begun. */
const isRenewal = (item) => item?.atMs >= STARTED_MS && item.type === 'allowance';

/** Returns `value` without the object fields that `recorded` lacks, because a later release may add fields. */
function recordedFields(value, recorded) {
    if (Array.isArray(value) && Array.isArray(recorded)) {
        return value.filter((item) => !isRenewal(item)).map((item, i) => recordedFields(item, recorded[i]));
    }
    if (!value || !recorded || typeof value !== 'object' || typeof recorded !== 'object') return value;
    return Object.fromEntries(Object.keys(recorded).map((key) => [key, recordedFields(value[key], recorded[key])]));
}

export function assertUnchanged(value, recorded) {
    assert.deepEqual(recordedFields(value, recorded), recorded);
}

function assertNoneMissing(present, recorded) {
    assert.ok(recorded.length > 0, 'the record lists names');
    assert.deepEqual(recorded.filter((name) => !present.includes(name)), []);
}

/** Returns the dotted paths of all object fields in a JSON value. */
function fieldPaths(value, prefix = '') {
    if (Array.isArray(value)) return value.flatMap((item) => fieldPaths(item, prefix));
    if (!value || typeof value !== 'object') return [];
    return Object.entries(value).flatMap(([key, inner]) => [prefix + key, ...fieldPaths(inner, `${prefix}${key}.`)]);
}

async function assertHasRecordedChain(url, { blocks, logs }) {
    for (const block of blocks) assertUnchanged(await call(url, 'eth_getBlockByNumber', [block.number, false]), block);
    const found = await call(url, 'eth_getLogs', [{ fromBlock: '0x0', toBlock: blocks.at(-1).number }]);
    assert.equal(found.length, logs);
}

async function assertHasRecordedAccounts(release) {
    for (const [id, account] of Object.entries(release.record.wallet.people)) {
        const user = await release.user(id);
        assert.equal((await user.get('/api/me')).balance, account.balance);
        assertUnchanged(await user.get('/api/history'), account.history);
    }
}

/** Sends one request over a node's IPC socket, which serves all method namespaces. */
async function callOverIpc(node, method) {
    const socket = connect(join(node.datadir, 'geth.ipc'));
    socket.write(`${JSON.stringify({ jsonrpc: '2.0', id: 1, method, params: [] })}\n`);
    const [line] = await once(createInterface(socket), 'line');
    socket.destroy();
    return JSON.parse(line).result;
}

/** Declares the tests of the names that `release`, a FleetRelease, offered. */
export const describePublicNames = (release) => describe('public names', () => {
    const { admin: adminId, surface } = release.record;

    it('accepts every subcommand and flag', async () => {
        for (const [command, flags] of Object.entries(surface.flags)) {
            const [program, ...words] = command.split(' ');
            const invoke = (...more) => run(join(release.binaries, program), more);
            const help = await invoke(...words, '--help');
            assert.ok(help.stdout.startsWith('usage: '), `${command} prints its help`);
            if (words.length > 0) assert.notEqual(help.stdout, (await invoke('--help')).stdout, `${command} exists`);
            // The parser reports the first unknown flag and runs nothing. This also finds aliases that the help does not list.
            const { stderr } = await invoke(...words, ...flags.map((flag) => `${flag}=1`), '--no-such-flag=1');
            assert.match(stderr, /unknown flag --no-such-flag/, `${command}: ${stderr}`);
        }
    });

    it('serves every RPC method', async () => {
        const { methods } = await callOverIpc(release.fleet.nodes[0], 'rpc.discover');
        assertNoneMissing(methods.map((method) => method.name), surface.methods);
    });

    it('exports every metric', async () => {
        // Only the leader exports the metrics about its peers.
        const texts = await Promise.all(release.fleet.nodes.map(async (node) => (await fetch(`${node.rpc}/metrics`)).text()));
        assertNoneMissing(texts.join('').match(/(?<=^# TYPE )\S+/gm), surface.metrics);
    });

    it('describes every wallet route', async () => {
        const { paths } = await (await fetch(`${release.fleet.wallet}/openapi.json`)).json();
        const routes = Object.entries(paths).flatMap(([path, methods]) => Object.keys(methods).map((verb) => `${verb} ${path}`));
        assertNoneMissing(routes, surface.routes);
    });

    it('returns every JSON field', async () => {
        const admin = await release.user(adminId);
        const read = async (source) => {
            if (source === 'fleet') return release.fleet;
            if (!source.startsWith('/')) return call(release.fleet.nodes[0].rpc, source);
            return (await fetch(release.fleet.wallet + source, { headers: { cookie: admin.cookie } })).json();
        };
        const present = [];
        for (const source of new Set(surface.fields.map((field) => field.split(' ')[0]))) {
            present.push(...fieldPaths(await read(source), `${source} `));
        }
        assertNoneMissing(present, surface.fields);
    });

    it('has every parameter and output in the AWS templates', () => {
        const recorded = JSON.parse(readFileSync(join(release.sample, 'templates.json'), 'utf8'));
        for (const [template, sections] of Object.entries(recorded)) {
            const text = readFileSync(join(ROOT, template), 'utf8');
            for (const [section, names] of Object.entries(sections)) {
                const body = text.split(/^(?=\w+:)/m).find((part) => part.startsWith(`${section}:`));
                assertNoneMissing(body.match(/(?<=^ {2})\w+(?=:)/gm), names);
            }
        }
    });
});

/** Declares the tests of the data that `release`, a FleetRelease, stored. The last ones change that data. */
export const describeStoredData = (release) => describe('stored data', () => {
    const { admin: adminId, wallet } = release.record;

    it('has every block and log on every node', async () => {
        assert.equal(release.fleet.nodes.length, 3);
        for (const node of release.fleet.nodes) await assertHasRecordedChain(node.rpc, release.record);
    });

    it('has every balance, history and proposal in the wallet', async () => {
        await assertHasRecordedAccounts(release);
        assertUnchanged(await (await release.user(adminId)).get('/api/admin/proposals'), wallet.proposals);
    });

    it('does not pay again for a stored idempotency key', async () => {
        for (const { person, path, body, key } of wallet.payments) await (await release.user(person)).post(path, body, key);
        await assertHasRecordedAccounts(release);
    });

    it('makes a new payment with a stored API token, until the token expires', async () => {
        const owner = await release.user(wallet.tokenOwner);
        const { expiresMs } = (await owner.get('/api/tokens')).find((token) => token.name === 'bot');
        if (wallet.tokenValidUntil && Date.now() >= expiresMs) {
            assert.ok(expiresMs > 1000 * wallet.tokenValidUntil, 'the token kept its expiry');
            await assert.rejects(owner.program(wallet.token).get('/api/me'), { status: 403 });
            return;
        }
        const balance = await owner.balance();
        assert.equal((await owner.program(wallet.token).settle({ id: adminId }, '1', 'after the upgrade')).state, 'done');
        await until('the balance shows the payment', async () => Math.round(100 * (balance - await owner.balance())) === 100);
    });

    it('verifies the archive, and restores a node that serves every block', async () => {
        await release.succeed('otento', 'archive', 'verify', release.archive);
        const cluster = new SelfStarting(join(release.binaries, 'otento'));
        try {
            const [node] = await cluster.make(1, '');
            node.datadir = join(cluster.dir, 'restored');
            await release.succeed('otento', 'restore', '--from', release.archive, '--datadir', node.datadir);
            node.start(1, '');
            await allReady([node]);
            await assertHasRecordedChain(node.rpc, release.record);
        } finally {
            await cluster.end();
        }
    });
});
