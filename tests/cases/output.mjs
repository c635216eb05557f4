// Regression tests for the console, the log and the output of subcommands that users and scripts read.
import assert from 'node:assert/strict';
import { isUtf8 } from 'node:buffer';
import { dirname } from 'node:path';
import { describe, test } from 'node:test';
import { run } from '../e2e/support/lib.mjs';
import { assertRejected, assertSuccess, CONCURRENT, OTENTO, OTENTO_GENESIS, Workspace } from './helpers.mjs';

/** Asserts that the text has no ASCII control characters other than tabs and line feeds. */
function assertPrintable(text) {
    const controls = [...text].filter((c) => (c < ' ' && c !== '\t' && c !== '\n') || c === '\x7f');
    assert.deepEqual(controls, [], `the output has control characters: ${JSON.stringify(text)}`);
}

/** Returns contract creation code that reverts with `Error(reason)`. */
function revertingCode(reason) {
    const hex = (number, bytes) => number.toString(16).padStart(2 * bytes, '0');
    const text = Buffer.from(reason);
    const padded = text.toString('hex').padEnd(64 * Math.ceil(text.length / 32), '0');
    const data = `08c379a0${hex(32, 32)}${hex(text.length, 32)}${padded}`;
    const size = hex(data.length / 2, 2);
    // The 14 bytes of code are CODECOPY(0, 14, size) and REVERT(0, size).
    return `0x61${size}600e60003961${size}6000fd${data}`;
}

describe('console, log and command output', CONCURRENT, () => {
    // The start scripts of quorum-examples and quorum-wizard stop if `geth version` does not print this line.
    test('version prints a "Quorum Version" line', async (t) => {
        const { stdout } = assertSuccess(await new Workspace(t).otento('version'));
        assert.match(stdout, /Quorum Version: *\d/i);
    });

    test('import --json prints valid JSON for a file name in Shift_JIS', async (t) => {
        const workspace = new Workspace(t);
        assertSuccess(await workspace.init('data', OTENTO_GENESIS));
        // Node.js encodes every argument as UTF-8, so a shell has to produce the bytes. The file does not exist.
        const script = String.raw`exec "$0" --datadir data import --json "$(printf '\223\214\213\236.rlp')"`;
        const { stdout } = await run('sh', ['-c', script, OTENTO], { cwd: workspace.dir, encoding: 'buffer' });
        assert.ok(isUtf8(stdout), `the output is not UTF-8: ${stdout.toString('hex')}`);
        assert.match(JSON.stringify(JSON.parse(stdout.toString())), /\.rlp/);
    });

    test('status and attach accept endpoints without a URL scheme', async (t) => {
        const workspace = new Workspace(t);
        const node = await workspace.startSingleNode({ flags: ['--http.api', 'eth,net,web3,raft,otento'] });
        const hostAndPort = `127.0.0.1:${node.rpcPort}`;

        await t.test('status accepts HOST:PORT', async () => {
            assertSuccess(await workspace.otento('status', hostAndPort));
        });
        for (const [description, endpoint] of [['HOST:PORT', hostAndPort], ['a data directory', node.datadir]]) {
            await t.test(`attach accepts ${description}`, async () => {
                const result = await workspace.otento('attach', '--exec', 'eth.blockNumber', endpoint);
                assert.equal(assertSuccess(result).stdout.trim(), '0');
            });
        }
    });

    test('the console prints a revert reason without its terminal control characters', async (t) => {
        const workspace = new Workspace(t);
        const node = await workspace.startSingleNode();
        // This reason would set the window title, clear the screen and imitate a status line of the node.
        const data = revertingCode('no funds\x1b]0;owned\x07\x1b[2J\x1b[1;1H\nready: in sync \x1b[32mOK\x1b[0m');
        const { output } = await workspace.otento('attach', '--exec', `eth.call({data: "${data}"})`, node.ipcPath);
        assert.match(output, /no funds/);
        assertPrintable(output);
    });

    test('a joining node cannot forge log lines or status output of a member with --advertise', async (t) => {
        const forgedLine = '2026-12-18T00:00:00.000Z error [ledger] this node has stopped applying blocks: forged';
        const advertise = ['--advertise', `n3\x1b[31m\n${forgedLine}`];
        const workspace = new Workspace(t);
        const joiner = await workspace.createNode();

        // A member would look up an accepted host in DNS. This offline check stops the test before that can happen.
        assertRejected(await workspace.otento('enode', '--datadir', joiner.datadir, ...advertise), /--advertise/);

        const flags = ['--accept-join-token', 'token', '--http.api', 'raft'];
        const member = await workspace.startSingleNode({ flags });
        joiner.start('--join', `127.0.0.1:${member.p2pPort}`, '--join-token', 'token', ...advertise);
        assertRejected(await joiner.waitForExit(), /--advertise/);

        const cluster = await member.call('raft_cluster');
        assert.deepEqual(cluster.map(({ hostname }) => hostname), ['127.0.0.1']);
        assertPrintable(assertSuccess(await workspace.otento('status', member.ipcPath)).output);
        await member.stop();
        assert.doesNotMatch(member.log, /^2026-12-18T00:00:00\.000Z error/m);
    });

    for (const command of ['otento version', 'otento --help', 'otento import --help', 'otento attach --help', 'otento-fleet --help',
        'otento-wallet --help']) {
        test(`${command} fails if its output cannot be written`, async () => {
            const { code, stderr } = await run('sh', ['-c', `exec "$0"/${command} >/dev/full`, dirname(OTENTO)]);
            assert.equal(code, 1, stderr);
            assert.match(stderr, /cannot write to the standard output/);
        });
    }
});
