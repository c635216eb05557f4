// Regression tests for the number of network administrators in the genesis file of a permissioned ledger.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { describe, test } from 'node:test';
import { assertRejected, assertSuccess, CONCURRENT, Workspace } from './helpers.mjs';

const [A, B, C] = ['a', 'b', 'c'].map((digit) => `0x${digit.repeat(40)}`);
const REMEDY = /Name at least three, with 'otento genesis --admin/;

/** Runs `otento genesis` for the organisation ACME, and returns the document and the warnings. */
async function printGenesis(workspace, ...flags) {
    const { stdout, stderr } = assertSuccess(await workspace.otento('genesis', '--organisation', 'ACME', ...flags));
    return { genesis: JSON.parse(stdout), stderr };
}

describe('network administrators', CONCURRENT, () => {
    test('genesis and init accept three administrators without a warning', async (t) => {
        const workspace = new Workspace(t);
        const { genesis, stderr } = await printGenesis(workspace, '--admin', `${A},${B},${C}`);
        assert.deepEqual(genesis.config.otento.permissions.accounts, [A, B, C]);
        assert.equal(stderr, '');
        assert.doesNotMatch(assertSuccess(await workspace.init('data', genesis)).output, REMEDY);
    });

    test('without --admin, only the first funded account administers, and block 0 is that of release ec390ea', async (t) => {
        const workspace = new Workspace(t);
        const { genesis, stderr } = await printGenesis(workspace, '--fund', `${A},${B},${C}`);
        assert.match(stderr, /only one network administrator/);
        assert.match(stderr, REMEDY);
        const { output } = assertSuccess(await workspace.init('data', genesis));
        assert.match(output, REMEDY);
        assert.match(output, /0xcacef40799c0e96c9b0e52656c349535de0cbeb7d33026579299f7f4a035f794/);
    });

    test('an address that is listed twice counts once', async (t) => {
        const workspace = new Workspace(t);
        const { genesis, stderr } = await printGenesis(workspace, '--admin', `${A},${B},${A}`);
        assert.match(stderr, /only two network administrators/);
        genesis.config.otento.permissions.accounts = [A, B, A];
        assert.match(assertSuccess(await workspace.init('data', genesis)).output, /only two network administrators/);
    });

    test('a node that starts with --genesis warns too', async (t) => {
        const workspace = new Workspace(t);
        const { genesis } = await printGenesis(workspace, '--admin', A);
        const node = await workspace.createNode();
        rmSync(node.datadir, { recursive: true });
        node.start('--genesis', workspace.write('permissioned.json', genesis), '--bootstrap-expect', '1');
        await node.waitForLog(REMEDY);
    });

    test('genesis rejects --admin without --organisation or with an invalid address', async (t) => {
        const workspace = new Workspace(t);
        assertRejected(await workspace.otento('genesis', '--admin', A), /--admin needs --organisation/);
        assertRejected(await workspace.otento('genesis', '--organisation', 'ACME', '--admin', '0x12'), /"0x12" for --admin/);
    });
});
