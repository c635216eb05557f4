// Writes a page as one C++ file: its files, as net/page.hpp serves them.
import { readFileSync, writeFileSync } from 'node:fs';
import { bundle } from './bundle.mjs';

const LINE_BYTES = 32;

const [page, namespace, out] = process.argv.slice(2);
if (!out) {
    console.error('usage: node web/build.mjs PAGE NAMESPACE FILE.cpp');
    process.exit(2);
}

/// Three octal digits end an escape whatever follows, and the question mark might start a trigraph.
const escaped = (byte) => byte >= 0x20 && byte < 0x7f && !'"\\?'.includes(String.fromCharCode(byte))
    ? String.fromCharCode(byte) : `\\${byte.toString(8).padStart(3, '0')}`;

function literal(bytes) {
    const lines = [];
    for (let at = 0; at < bytes.length; at += LINE_BYTES) {
        lines.push(`     "${Array.from(bytes.subarray(at, at + LINE_BYTES), escaped).join('')}"`);
    }
    return lines.join('\n');
}

const text = (string) => `"${Array.from(Buffer.from(string), escaped).join('')}"`;

const files = await bundle(page);
const source = `// Made by web/build.mjs.
#include <common/net/page.hpp>

namespace otento::${namespace} {

std::span<const net::PageFile> page_files() noexcept;

std::span<const net::PageFile> page_files() noexcept {
    static constexpr net::PageFile FILES[] = {
${files.map((file) => `    {${text(file.path)}, ${text(file.type)},
     {
${literal(file.gzip)},
     ${file.gzip.length}}},`).join('\n')}
    };
    return FILES;
}

}  // namespace otento::${namespace}
`;

let old = '';
try { old = readFileSync(out, 'utf8'); } catch { /* There is none yet. */ }
if (old !== source) writeFileSync(out, source);  // An unchanged file is not compiled again.
const size = files.reduce((sum, file) => sum + file.gzip.length, 0);
console.log(`${files.length} files of the page, ${(size / 1000).toFixed(0)} kB gzipped`);
