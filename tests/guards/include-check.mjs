// Tests the build step that checks the includes of modules that share a translation unit.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { it } from 'node:test';

/** Checks a source tree in which `file` includes `header`, by default with the build's real dependencies. */
function check(file, header, roots = process.argv[2]) {
    const sources = mkdtempSync(join(tmpdir(), 'otento-includes-'));
    for (const [path, text] of [[file, `#include <${header}>\n`], [header, '']]) {
        mkdirSync(dirname(join(sources, path)), { recursive: true });
        writeFileSync(join(sources, path), text);
    }
    const result = spawnSync(process.execPath, [join(import.meta.dirname, '../../scripts/lib/check-includes.mjs'), sources, roots],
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

it('rejects a higher group, even in a test and if the dependencies of the module allow it', () => {
    const roots = mkdtempSync(join(tmpdir(), 'otento-roots-'));
    for (const root of ['txpool', 'txpool_test']) mkdirSync(join(roots, root, 'cluster/storage'), { recursive: true });
    const results = ['a.cpp', 'a_test.cpp'].map((file) => check(`ledger/txpool/${file}`, 'cluster/storage/segment_log.hpp', roots));
    rmSync(roots, { recursive: true });
    for (const { status, stderr } of results) {
        assert.equal(status, 1);
        assert.match(stderr, /:1: error: the group ledger may not use cluster\/storage/);
    }
});
