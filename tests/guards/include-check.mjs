// Tests the build step that checks the includes of modules that share a translation unit.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { it } from 'node:test';

/** Checks a source tree in which `file` includes `header`, with the build's real dependencies. */
function check(file, header) {
    const sources = mkdtempSync(join(tmpdir(), 'otento-includes-'));
    for (const [path, text] of [[file, `#include <${header}>\n`], [header, '']]) {
        mkdirSync(dirname(join(sources, path)), { recursive: true });
        writeFileSync(join(sources, path), text);
    }
    const result = spawnSync(process.execPath, [join(import.meta.dirname, '../../scripts/lib/check-includes.mjs'), sources, process.argv[2]],
        { encoding: 'utf8' });
    rmSync(sources, { recursive: true });
    return result;
}

it('accepts a dependency of a dependency', () => assert.equal(check('ledger/state/a.cpp', 'common/base/bytes.hpp').status, 0));

it('rejects another module of the same unit, and names the place', () => {
    const { status, stderr } = check('ledger/trie/a.hpp', 'ledger/database/key_value_store.hpp');
    assert.equal(status, 1);
    assert.match(stderr, /ledger\/trie\/a\.hpp:1: error: the module trie may not use ledger\/database/);
});

it('allows a test dependency in tests only', () => {
    assert.equal(check('ledger/state/a_test.cpp', 'common/disk/disk.hpp').status, 0);
    assert.equal(check('ledger/state/a.cpp', 'common/disk/disk.hpp').status, 1);
});
