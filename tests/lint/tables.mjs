// Checks that the wallet's SQL names only tables of its own module or of those it depends on. src/wallet/README.md lists the owners.
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';

const WALLET = resolve(process.argv[2] ?? join(import.meta.dirname, '../../src/wallet'));
/** These were released before tables had owners, and a released migration cannot change. */
const SHARED_FILES = ['schema.sql', '400-profiles-and-events.sql'];
const LAST_MIGRATION_WITH_TRIGGERS = '461';
const TABLE_USE = /\b(?:FROM|JOIN|INTO|UPDATE|TABLE|ON|EXISTS)\s+(\w+)|,\s*(\w+) [a-z]\b(?=\s*(?:,|WHERE))/g;

/** @param {string} path */
const read = (path) => readFileSync(join(WALLET, path), 'utf8');
/** @param {string} text */
const namesIn = (text) => [...text.matchAll(/`(\w+)`/g)].map((match) => match[1]);

/** @type {Map<string, string>} */
const owners = new Map();
for (const [, modules, tables] of read('README.md').matchAll(/^\| (`.*?) \|.*\|(.*)\|$/gm)) {
    for (const table of namesIn(tables)) owners.set(table, namesIn(modules)[0]);
}

/** Returns a module and those it depends on. @param {string} module @returns {string[]} */
function visibleFrom(module) {
    const list = join(module, 'CMakeLists.txt');
    const direct = existsSync(join(WALLET, list)) ? / DEPS (.*)/.exec(read(list))?.[1].split(' ') ?? [] : [];
    return [module, ...direct.flatMap(visibleFrom)];
}

/** @type {Set<string>} */
const findings = new Set();
const created = new Set();
for (const path of readdirSync(WALLET, { recursive: true, encoding: 'utf8' })) {
    if (!/\.([ch]pp|sql)$/.test(path) || /_test\.cpp$|\/testing\//.test(path)) continue;
    const isScript = path.endsWith('.sql');
    const text = read(path).replace(isScript ? /--.*/g : /^\s*\/\/.*/gm, '');
    for (const [, table] of text.matchAll(/CREATE TABLE (?:IF NOT EXISTS )?([a-z_]+)/g)) {
        created.add(table);
        if (!owners.has(table)) findings.add(`${path}: add the table ${table} to its owner's row in src/wallet/README.md`);
    }
    if (isScript && basename(path, '.sql').slice(0, 3) > LAST_MIGRATION_WITH_TRIGGERS && text.includes('CREATE TRIGGER')) {
        findings.add(`${path}: use a store::Hook instead of a trigger, which each database needs in its own dialect`);
    }
    const visible = visibleFrom(path.split('/')[0]);
    for (const match of SHARED_FILES.includes(basename(path)) ? [] : text.matchAll(TABLE_USE)) {
        const table = match[1] ?? match[2];
        const owner = owners.get(table);
        if (owner && !visible.includes(owner)) findings.add(`${path}: the table ${table} belongs to ${owner}; let that module listen to a store::Hook`);
    }
}
for (const table of owners.keys()) if (!created.has(table)) findings.add(`README.md: no migration creates ${table}`);
console.log(findings.size ? [...findings].join('\n') : `${owners.size} tables have one owner each`);
if (findings.size || owners.size === 0) process.exitCode = 1;
