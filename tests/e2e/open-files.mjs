// A node that may open too few files names the limit and does not abort.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { OTENTO, Workspace, assertRejected } from '../cases/helpers.mjs';
import { run } from './lib.mjs';

test('every limit that is too low gives the same error', async (t) => {
    const node = await new Workspace(t).createNode();
    for (let limit = 12; limit < 64; limit += 4) {
        const result = await run('prlimit', [`--nofile=${limit}`, OTENTO, '--datadir', node.datadir, '--bootstrap-expect', '1',
            '--listen.addr', '127.0.0.1', '--port', `${node.p2pPort}`, '--raftport', `${node.raftPort}`], { timeout: 60_000 });
        assert.equal(result.code, 1, result.stderr);
        assertRejected({ ...result, output: result.stderr }, new RegExp(`may open only ${limit} files.*Raise the limit`));
    }
});
