// Checks that every error in the wallet's source has a Japanese translation, and that each translation uses exactly the
// arguments of its message.
import { readFileSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';

const WALLET = resolve(import.meta.dirname, '../../src/wallet');
const LITERAL = /"((?:\\.|[^"\\\n])*)"/g;
/** Matches an error code that is followed by a literal message or format string. */
const ERROR = /[({]\s*(?:\w+::)?[A-Z]+(?:_[A-Z]+)+,\s*(?:fmt::format\(\s*)?((?:"(?:\\.|[^"\\\n])*"\s*)+)(\+?)/g;

/** @type {string[]} */
const findings = [];
const catalog = readFileSync(join(WALLET, 'translation/ja.po'), 'utf8');
const messages = new Set();
for (const [, english, japanese] of catalog.matchAll(/^msgid "(.+)"\nmsgstr "(.*)"$/gm)) {
    const used = [...japanese.matchAll(/\{(\d)\*?\}/g)].map((field) => Number(field[1])).sort();
    const expected = english.split('{}').slice(1).map((_, index) => index);
    if (used.join() !== expected.join()) findings.push(`ja.po: the translation of "${english}" must use each argument once`);
    if (messages.has(english)) findings.push(`ja.po: "${english}" has two entries`);
    messages.add(english);
}

let errors = 0;
for (const path of readdirSync(WALLET, { recursive: true, encoding: 'utf8' })) {
    // The subcommands write to operators, and SCIM responds to identity providers.
    if (!path.endsWith('.cpp') || /_test\.cpp$|^wallet_service|^custody|scim/.test(path)) continue;
    for (const [, literals, plus] of readFileSync(join(WALLET, path), 'utf8').matchAll(ERROR)) {
        const message = [...literals.matchAll(LITERAL)].map((part) => part[1]).join('') + (plus ? '{}' : '');
        if (!/[a-z]+ [a-z]/.test(message) || /\b(SELECT|FROM|WHERE|AND)\b|\$\d/.test(message)) continue;
        errors++;
        if (!messages.has(message)) findings.push(`${path}: add a translation to translation/ja.po for "${message}"`);
    }
}
console.log(findings.length ? findings.join('\n') : `${errors} errors have translations, among ${messages.size} entries`);
if (findings.length || errors === 0) process.exitCode = 1;
