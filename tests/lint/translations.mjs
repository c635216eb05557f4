// Checks the wallet's catalogs: each language has every message, each message is used, and no error is a literal text.
import { readFileSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';

const WALLET = resolve(import.meta.dirname, '../../src/wallet');
const CATALOGS = join(WALLET, 'messages/catalogs');
/** Matches an error code that is followed by a literal message or format string. */
const LITERAL_ERROR = /\b(?:fail|Error)\(\s*[A-Z_]+,\s*(?:fmt::format\(\s*)?"/;

/** Returns a catalog's texts by ID. @param {string} name */
function read(name) {
    /** @type {Record<string, Record<string, string>>} */
    const sections = JSON.parse(readFileSync(join(CATALOGS, name), 'utf8'));
    return new Map(Object.values(sections).flatMap((texts) => Object.entries(texts)));
}
/** @param {string} text */
const argumentsOf = (text) => [...new Set([...text.matchAll(/\{(\w+)\*?\}/g)].map((match) => match[1]))].sort().join();

/** @type {string[]} */
const findings = [];
const english = read('en.json');
for (const name of readdirSync(CATALOGS)) {
    const texts = read(name);
    for (const id of new Set([...english.keys(), ...texts.keys()])) {
        const [text, original] = [texts.get(id), english.get(id)];
        if (text === undefined || original === undefined) findings.push(`${name}: ${id} must be in every catalog`);
        else if (argumentsOf(text) !== argumentsOf(original) && id !== 'day_format') findings.push(`${name}: ${id} must have the English text's arguments`);
        else if (id.endsWith('_headings') && text.split(',').length !== original.split(',').length) findings.push(`${name}: ${id} has another number of columns`);
    }
}

const used = new Set();
const labels = [];
for (const path of readdirSync(WALLET, { recursive: true, encoding: 'utf8' }).filter((name) => /(?<!_test)\.[ch]pp$/.test(name))) {
    const source = readFileSync(join(WALLET, path), 'utf8');
    for (const [, id] of source.matchAll(/\bmsg::(\w+)/g)) used.add(id);
    for (const [, prefix] of source.matchAll(/\blabel\(\s*"(\w+)"/g)) labels.push(`${prefix}_`);
    if (LITERAL_ERROR.test(source)) findings.push(`${path}: an error needs a message from the catalogs, not a literal text`);
}
for (const id of english.keys()) {
    if (!used.has(id) && !labels.some((prefix) => id.startsWith(prefix))) findings.push(`en.json: no source uses ${id}`);
}
console.log(findings.length ? findings.join('\n') : `${english.size} messages are used and translated`);
if (findings.length || english.size === 0) process.exitCode = 1;
