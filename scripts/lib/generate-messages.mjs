// Generates the wallet's message functions (ids.hpp) and embedded catalogs (catalogs.cpp).
//
//   node generate-messages.mjs CATALOG_FOLDER OUTPUT_FOLDER
import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

const [source, output] = process.argv.slice(2);
const codes = ['en', ...readdirSync(source).map((name) => basename(name, '.json')).filter((code) => code !== 'en').sort()];

/** Returns the names of a text's arguments in alphabetical order. @param {string} text */
const argumentsOf = (text) => [...new Set([...text.matchAll(/\{(\w+)\*?\}/g)].map((match) => match[1]))].sort();

/** Returns a catalog's entries, sorted by ID. @param {string} code */
function read(code) {
    /** @type {Record<string, Record<string, string>>} */
    const sections = JSON.parse(readFileSync(join(source, `${code}.json`), 'utf8'));
    return Object.entries(sections).flatMap(([section, texts]) => Object.entries(texts).map(([id, text]) => ({ id, text, section })))
        .sort((a, b) => (a.id < b.id ? -1 : 1));
}

/** Writes a file only if it differs, so that the build does not repeat. @param {string} name @param {string[]} lines */
function write(name, lines) {
    const [path, text] = [join(output, name), `// Generated from src/wallet/messages/catalogs.\n${lines.join('\n')}\n`];
    if (!existsSync(path) || readFileSync(path, 'utf8') !== text) writeFileSync(path, text);
}

const english = read('en');
const entries = codes.flatMap(read);
const declarations = [];
const definitions = [];
for (const { id } of english) {
    // Languages can need different arguments, as they do for a date. The compiler rejects a call that leaves one out.
    const names = argumentsOf(entries.filter((entry) => entry.id === id).map(({ text }) => text).join());
    const type = `${id}_arguments`;
    if (names.length > 0) declarations.push(`struct ${type} { Message ${names.join(', ')}; };`);
    declarations.push(`[[nodiscard]] Message ${id}(${names.length > 0 ? `${type} named` : ''});`);
    definitions.push(names.length === 0 ? `Message msg::${id}() { return named_message("${id}", {}, {}); }`
        : `Message msg::${id}(${type} named) { return named_message("${id}", {${names.map((name) => `"${name}"`)}}, {${names.map((name) => `&named.${name}`)}}); }`);
}

const tables = codes.map((code, index) => {
    const rows = read(code).map(({ id, text, section }) => {
        if (/[{}]/.test(text.replace(/\{\w+\*?\}/g, ''))) throw new Error(`${code}.json: the text of ${id} has an unmatched brace`);
        return `{"${id}", ${JSON.stringify(text)}, ${section === 'stored'}},`;
    });
    return `constexpr CatalogEntry ENTRIES_${index}[] = {\n${rows.join('\n')}\n};`;
});

mkdirSync(output, { recursive: true });
write('ids.hpp', ['#pragma once', '#include <wallet/messages/message.hpp>', 'namespace otento::inline messages::msg {', ...declarations, '}']);
write('catalogs.cpp', ['#include <wallet/messages/catalog.hpp>', '#include <wallet/messages/ids.hpp>', 'namespace otento::inline messages {', 'namespace {', ...tables,
    `constexpr Catalog CATALOGS[] = {${codes.map((code, index) => `{"${code}", ENTRIES_${index}}`)}};`,
    `[[gnu::noinline]] Message named_message(const char* id, std::initializer_list<const char*> names, std::initializer_list<Message*> values) {
    std::vector<Message::Argument> arguments;
    for (size_t i = 0; i < names.size(); ++i) arguments.push_back({names.begin()[i], std::move(*values.begin()[i])});
    return {id, std::move(arguments)};
}`, '}', 'std::span<const Catalog> catalogs() noexcept { return CATALOGS; }', ...definitions, '}']);
