// Writes a web page as one HTML file that works without a server.
import { writeFileSync } from 'node:fs';
import { standalone } from './bundle.mjs';

const [page, out] = process.argv.slice(2);
if (!out) {
    console.error('usage: node web/build-standalone.mjs PAGE FILE.html');
    process.exit(2);
}
writeFileSync(out, await standalone(page));
