// Bundles a web page and writes its files into one C++ source file, in the form that net/page.hpp serves.
import { readFileSync, writeFileSync } from 'node:fs';
import { bundle } from './bundle.mjs';

const LINE_BYTES = 32;

const [page, namespace, out] = process.argv.slice(2);
if (!out) {
    console.error('usage: node web/build.mjs PAGE NAMESPACE FILE.cpp');
    process.exit(2);
}

/// Escapes one byte for a C++ string literal. A three-digit octal escape cannot run into the next character, and a
/// question mark could start a trigraph.
const escaped = (byte) =>
    byte >= 0x20 && byte < 0x7f && !'"\\?'.includes(String.fromCharCode(byte))
        ? String.fromCharCode(byte)
        : `\\${byte.toString(8).padStart(3, '0')}`;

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

[[nodiscard]] std::span<const net::PageFile> page_files() noexcept;

std::span<const net::PageFile> page_files() noexcept {
    static constexpr net::PageFile FILES[] = {
${files
    .map(
        (file) => `    {${text(file.path)}, ${text(file.type)},
     {
${literal(file.gzip)},
     ${file.gzip.length}}},`,
    )
    .join('\n')}
    };
    return FILES;
}

}  // namespace otento::${namespace}
`;

let old = '';
try {
    old = readFileSync(out, 'utf8');
} catch {
    /* The file does not exist yet. */
}
if (old !== source) writeFileSync(out, source); // Leaving an unchanged file alone avoids recompiling it.
const size = files.reduce((sum, file) => sum + file.gzip.length, 0);
console.log(`${files.length} files of the page, ${(size / 1000).toFixed(0)} kB gzipped`);
