// Writes Counter.abi and Counter.bin into a folder, as `solc --abi --bin` does. scripts/setup generates the Go and Java
// bindings from them.
// usage: artifacts.mjs FOLDER
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compile } from '../../../examples/first-light/compile.mjs';

const source = readFileSync(join(import.meta.dirname, '../../../examples/clients/Counter.sol'), 'utf8');
// The imported chain of the tests has Constantinople's rules. The code also runs on a new chain.
const { abi, bytecode } = compile(source, 'Counter', 'constantinople');
writeFileSync(join(process.argv[2], 'Counter.abi'), JSON.stringify(abi));
writeFileSync(join(process.argv[2], 'Counter.bin'), bytecode.slice('0x'.length));
