// Generates the page of error codes from the files named error_codes.hpp.
import { escape, findSources, page, readSource, table } from './markdown.mjs';

/** Each section collects the codes of the modules whose path starts with `prefix`. */
const SECTIONS = [
    { title: 'Readiness', prefix: 'src/server/backend/', introduction: '`/readyz` and `otento_status` return one of these in the field `code`, beside the `reason` text.' },
    { title: 'Starting a node', prefix: 'src/server/datadir/', introduction: 'A node that cannot start prints one of these in square brackets at the end of its error message.' },
    { title: 'JSON-RPC', prefix: 'src/server/rpc/', introduction: `Otento's own errors have one of these in \`error.data.code\`, beside the number in \`error.code\`. Errors that
copy a message of geth or GoQuorum have none, and their [messages](json-rpc-protocol.md#errors) do not change.` },
    { title: 'Archive, restore, recover, import and follow', prefix: 'src/tools/', introduction: 'These subcommands print `error: MESSAGE [CODE]`. With `--json`, the output has the field `code`.' },
    { title: 'Fleet on one machine', prefix: 'src/fleet/machine/', introduction: 'The control API at `fleet.sock` returns one of these in `error.data.code`.' },
    { title: 'Fleet on AWS', prefix: 'src/fleet/cloud/', introduction: "The Lambda function's response has one of these in the field `code` if its step failed." },
    { title: 'Wallet API', prefix: 'src/wallet/', introduction: 'An error response has one of these in the field `code`. The GraphQL API on AWS returns it in `errorInfo.code`.' },
];

const STRINGS = String.raw`((?:"(?:\\.|[^"\\])*"\s*)+)`;
const DEFINITION = new RegExp(String.raw`constexpr ErrorCode (\w+)\s*\{\s*${STRINGS},\s*${STRINGS},\s*${STRINGS}\}`, 'g');

/**
 * Returns the value of adjacent C++ string literals.
 * @param {string} literals
 * @returns {string}
 */
const textOf = (literals) => JSON.parse(literals.trim().replace(/"\s+"/g, ''));

/**
 * Returns a table row for each code in a file. Throws if a definition has an unexpected form.
 * @param {string} path
 */
function rowsOf(path) {
    const source = readSource(path);
    const definitions = [...source.matchAll(DEFINITION)];
    if (definitions.length !== source.match(/constexpr ErrorCode /g)?.length) throw new Error(`cannot read every error code in ${path}`);
    return definitions.map(([, constant, name, meaning, remedy]) => {
        if (textOf(name) !== constant) throw new Error(`${path}: the constant ${constant} defines the code ${name}`);
        return [`\`${constant}\``, escape(textOf(meaning)), escape(textOf(remedy))];
    });
}

export function errorCodesPage() {
    const files = findSources(/\/error_codes\.hpp$/);
    const unlisted = files.filter((path) => !SECTIONS.some(({ prefix }) => path.startsWith(prefix)));
    if (unlisted.length > 0) throw new Error(`${import.meta.url} has no section for ${unlisted.join(', ')}`);
    return page('Error codes', 'Write programs and alerts against these codes. A code stays the same in later releases, while the message beside it can change.',
        ...SECTIONS.flatMap(({ title, prefix, introduction }) => [`## ${title}`, introduction,
            table(['Code', 'Meaning', 'What to do'], files.filter((path) => path.startsWith(prefix)).flatMap(rowsOf))]));
}
