// Generates the reference pages from the programs and their sources. Without --write it fails if a page in docs/reference differs.
// usage: main.mjs --otento PROGRAM --manual PROGRAM [--write]
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { errorCodesPage } from './error-codes.mjs';
import { flagPages } from './flags.mjs';
import { genesisPage } from './genesis.mjs';
import { limitsPage } from './limits.mjs';
import { ROOT } from './markdown.mjs';
import { runningNodePages } from './running-node.mjs';

const { otento, manual, write } = parseArgs({
    options: { otento: { type: 'string' }, manual: { type: 'string' }, write: { type: 'boolean' } } }).values;
if (!otento || !manual) throw new Error('--otento and --manual are required');

const pages = {
    ...flagPages(manual),
    'genesis.md': genesisPage(),
    'error-codes.md': errorCodesPage(),
    'limits.md': limitsPage(),
    ...await runningNodePages(otento),
};
for (const [name, text] of Object.entries(pages)) {
    const path = join(ROOT, 'docs/reference', name);
    if (write) writeFileSync(path, text);
    const stored = (existsSync(path) ? readFileSync(path, 'utf8') : '').split('\n');
    const lines = text.split('\n');
    const current = stored.join('\n') === text;
    console.log(`docs/reference/${name}: ${current ? 'up to date' : 'out of date; run scripts/reference'}`);
    if (!current) {
        const index = lines.findIndex((line, i) => line !== stored[i]);
        if (index >= 0) console.log(`  line ${index + 1} should be: ${lines[index]}`);
        process.exitCode = 1;
    }
}
