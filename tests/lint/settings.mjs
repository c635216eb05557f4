// Fails if a field of the node's options is set by a flag, but no code outside the flag table reads it.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const CONFIG = 'src/ledger/config/';
/** `raft` has only one valid value. */
const UNREAD = ['raft'];

/** @param {string} path */
const read = (path) => readFileSync(join(ROOT, path), 'utf8');

const sources = ['src', 'apps']
    .flatMap((folder) => readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)))
    .filter((path) => /\.[ch]pp$/.test(path) && !path.endsWith('_test.cpp') && !path.startsWith(CONFIG))
    .map(read)
    .filter((text) => /NodeOptions|OperatorPortOptions|CommandLine|\boptions_?\./.test(text))
    .join('\n');
const fields = [...read(`${CONFIG}options.hpp`).replace(/\/\/.*/g, '').matchAll(/^ {4}(?!friend)\w[\w:<>]*\s+(\w+)\s*[={;]/gm)]
    .map((match) => match[1]);
const unread = fields.filter((field) => !UNREAD.includes(field) && !new RegExp(`\\w\\.${field}\\b`).test(sources));
if (fields.length === 0 || unread.length > 0) {
    console.error(`of the ${fields.length} fields in ${CONFIG}options.hpp, no code reads these: ${unread.join(', ')}`);
    process.exit(1);
}
