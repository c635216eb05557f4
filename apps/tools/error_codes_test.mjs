// Checks that failing commands print their error code on standard error and, with --json, on standard output.
// Usage: node error_codes_test.mjs PATH/TO/otento PATH/TO/otento-tools
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { after, before, test } from 'node:test';

const [otento, tools] = process.argv.slice(2).map((path) => resolve(path));
const dir = mkdtempSync(join(tmpdir(), 'otento-error-codes-'));
const run = (program, words) => spawnSync(program, words, { cwd: dir, encoding: 'utf8', timeout: 60_000 });

before(() => {
    writeFileSync(join(dir, 'genesis.json'), run(otento, ['genesis']).stdout);
    for (const name of ['data', 'finished']) {
        assert.equal(run(otento, ['--datadir', name, 'init', 'genesis.json']).status, 0);
    }
    writeFileSync(join(dir, 'finished/geth/cutover.json'), '{}');
    mkdirSync(join(dir, 'damaged'));
    writeFileSync(join(dir, 'damaged/ledger.json'), '{');
});
after(() => rmSync(dir, { recursive: true, force: true }));

const CASES = [
    ['archive --json --from ./none.ipc --to ftp://archive', 'ARCHIVE_LOCATION_INVALID'],
    ['archive verify --json missing', 'ARCHIVE_NOT_FOUND'],
    ['archive verify --json damaged', 'ARCHIVE_DAMAGED'],
    ['restore --json --from missing --datadir new', 'ARCHIVE_NOT_FOUND'],
    ['restore --json --from damaged --datadir new', 'ARCHIVE_DAMAGED'],
    ['import --json --datadir missing chain.rlp', 'TOOL_DATADIR_UNUSABLE'],
    ['import --json --datadir data chain.rlp', 'IMPORT_FILE_INVALID'],
    ['follow --json --from ./none.ipc --datadir finished', 'FOLLOW_ALREADY_CUT_OVER'],
    ['recover --datadir data', 'RECOVER_NOT_A_MEMBER'],
];

for (const [command, code] of CASES) {
    test(`otento ${command} fails with ${code}`, () => {
        const { status, stdout, stderr } = run(tools, command.split(' '));
        assert.equal(status, 1, stderr);
        assert.match(stderr, new RegExp(String.raw`^error: .+ \[${code}\]$`, 'm'));
        if (command.includes('--json')) assert.equal(JSON.parse(stdout).code, code);
    });
}
