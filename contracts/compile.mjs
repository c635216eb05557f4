// Compiles the Solidity contracts, and generates the C++ files that embed them.
//
//  compile.mjs                    prints the coin's artifact as {abi, bytecode}
//  compile.mjs FILE               writes the coin's artifact as C++ for src/wallet/coin
//  compile.mjs --permission       prints [{name, abi, code}] of the permission contracts, with deployed bytecode
//  compile.mjs --permission FILE  writes their bytecode as C++ for src/ledger/permission_genesis
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';

const require = createRequire(import.meta.url);
const LITERAL_MAX = 16_000;  // C++ compilers limit the length of a string literal.
const CODE_BYTES_MAX = 24_576;  // EIP-170

/**
 * Returns solc's output for a standard JSON input. The output is cached, because each build preset needs the same one. The cache
 * is in node_modules, so that it disappears when the compiler or an imported library is updated.
 *
 * @param {string} input
 * @returns {string}
 */
function runSolc(input) {
    const folder = fileURLToPath(new URL('node_modules/.cache/solc/', import.meta.url));
    const cached = folder + createHash('sha256').update(input).digest('hex');
    if (existsSync(cached)) return readFileSync(cached, 'utf8');
    // V8 would spend longer on optimizing solc's WebAssembly than one run gains from it.
    setFlagsFromString('--wasm-lazy-compilation');
    setFlagsFromString('--wasm-tiering-budget=100000000');
    const output = require('solc').compile(input, { import: (/** @type {string} */ path) => {
        const file = fileURLToPath(new URL(`node_modules/${path}`, import.meta.url));
        return existsSync(file) ? { contents: readFileSync(file, 'utf8') } : { error: `import not found: ${path}` };
    } });
    mkdirSync(folder, { recursive: true });
    writeFileSync(`${cached}.${process.pid}`, output);
    renameSync(`${cached}.${process.pid}`, cached);
    return output;
}

/**
 * Compiles Solidity files with solc, and throws on any error or warning.
 *
 * @param {string[]} files Paths relative to this folder.
 * @param {number} runs The optimizer's `runs` setting; a low value gives smaller code.
 * @param {boolean} [viaIR] Gives smaller code but compiles more slowly.
 * @returns {Record<string, Record<string, any>>} The compiler's output by file name and contract name.
 */
function compile(files, runs, viaIR = false) {
    const read = (/** @type {string} */ path) => readFileSync(new URL(path, import.meta.url), 'utf8');
    /** @type {{ errors?: { severity: string, formattedMessage: string }[], contracts: any }} */
    const output = JSON.parse(runSolc(JSON.stringify({
        language: 'Solidity',
        sources: Object.fromEntries(files.map((file) => [file, { content: read(file) }])),
        // Chains migrated from GoQuorum may not support opcodes added after Byzantium.
        settings: { evmVersion: 'byzantium', optimizer: { enabled: true, runs }, viaIR, metadata: { bytecodeHash: 'none' },
            outputSelection: { '*': { '*': ['abi', 'evm.bytecode.object', 'evm.deployedBytecode.object'] } } },
    })));
    const errors = (output.errors ?? []).map((one) => one.formattedMessage).filter((text) => !text.includes('older than constantinople is deprecated'));
    if (errors.length > 0) throw new Error(errors.join('\n'));
    return output.contracts;
}

/** @returns {{ abi: unknown[], bytecode: string }} */
export function compileCoin() {
    const { abi, evm } = compile(['Coin.sol'], 1000)['Coin.sol'].Coin;
    return { abi, bytecode: evm.bytecode.object };
}

/** @returns {{ name: string, abi: any[], code: string }[]} The permission contracts, sorted by name. */
export function compilePermission() {
    const files = readdirSync(new URL('permission/', import.meta.url)).filter((name) => name.endsWith('.sol')).sort();
    const output = compile(files.map((name) => `permission/${name}`), 1);
    return files.map((file) => file.slice(0, -4)).filter((name) => name !== 'Managed').map((name) => {
        const { abi, evm } = output[`permission/${name}.sol`][name];
        const code = evm.deployedBytecode.object;
        if (code.length / 2 > CODE_BYTES_MAX) throw new Error(`${name} has ${code.length / 2} bytes of code, but the limit is ${CODE_BYTES_MAX}`);
        return { name, abi, code };
    });
}

/** @param {string} text */
const literal = (text) => (text.match(new RegExp(`.{1,${LITERAL_MAX}}`, 'gs')) ?? []).map((part) => `        R"~(${part})~"`).join('\n');

/** @param {string} out */
function writeCoin(out) {
    const coin = compileCoin();
    writeFileSync(out, `// Made by contracts/compile.mjs.
#include <wallet/coin/artifact.hpp>

namespace otento::coin {

std::string_view bytecode_hex() noexcept {
    return
${literal(coin.bytecode)};
}

std::string_view abi_json() noexcept {
    return
${literal(JSON.stringify(coin.abi))};
}

}  // namespace otento::coin
`);
}

/** @param {string} out */
function writePermission(out) {
    const functions = compilePermission().map(({ name, code }) => `    if (contract == "${name}") {
        return
${literal(code)};
    }
`);
    writeFileSync(out, `// Made by contracts/compile.mjs.
#include <ledger/permission_genesis/artifact.hpp>

namespace otento::permission_genesis {

std::string_view code_hex(std::string_view contract) noexcept {
${functions.join('')}    return {};
}

}  // namespace otento::permission_genesis
`);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
    const permission = process.argv[2] === '--permission';
    const out = process.argv[permission ? 3 : 2];
    if (out) (permission ? writePermission : writeCoin)(out);
    else console.log(JSON.stringify(permission ? compilePermission() : compileCoin()));
}
