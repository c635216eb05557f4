// Generates the reference pages and the wallet's API files from the programs and their sources. Without --write it fails if a file differs.
// usage: main.mjs --otento PROGRAM (--manual PROGRAM | --wallet-only) [--write]
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { errorCodesPage } from './error-codes.mjs';
import { flagPages } from './flags.mjs';
import { genesisPage } from './genesis.mjs';
import { limitsPage } from './limits.mjs';
import { ROOT } from './markdown.mjs';
import { runningNodePages } from './running-node.mjs';
import { walletFiles } from './wallet-api.mjs';

const { otento, manual, write, 'wallet-only': walletOnly } = parseArgs({ options: {
    otento: { type: 'string' }, manual: { type: 'string' }, write: { type: 'boolean' }, 'wallet-only': { type: 'boolean' } } }).values;
if (!otento || !(manual || walletOnly)) throw new Error('--otento and either --manual or --wallet-only are required');

const pages = walletOnly ? {} : {
    ...flagPages(manual),
    'genesis.md': genesisPage(),
    'error-codes.md': errorCodesPage(),
    'limits.md': limitsPage(),
    ...await runningNodePages(otento),
};
const files = [...Object.entries(pages).map(([name, text]) => [`docs/reference/${name}`, text]), ...Object.entries(await walletFiles(otento))];
for (const [name, text] of files) {
    const path = join(ROOT, name);
    if (write) writeFileSync(path, text);
    const stored = (existsSync(path) ? readFileSync(path, 'utf8') : '').split('\n');
    const lines = text.split('\n');
    const current = stored.join('\n') === text;
    console.log(`${name}: ${current ? 'up to date' : 'out of date; run scripts/reference'}`);
    if (!current) {
        const index = lines.findIndex((line, i) => line !== stored[i]);
        if (index >= 0) console.log(`  line ${index + 1} should be: ${lines[index]}`);
        process.exitCode = 1;
    }
}
