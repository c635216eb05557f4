// Checks that the web sources are formatted with Prettier, using web/.prettierrc.json.
//
//   node tests/lint/web-format.mjs [--write] [PATH...]
//
// PATH is relative to the repository and defaults to `web`. With --write, the files are reformatted in place.
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { format } from 'prettier';

const ROOT = resolve(import.meta.dirname, '../..');
const SOURCE = /\.(css|html|js|mjs|svelte|ts)$/;
const options = {
    ...JSON.parse(readFileSync(join(ROOT, 'web/.prettierrc.json'), 'utf8')),
    plugins: [fileURLToPath(import.meta.resolve('prettier-plugin-svelte'))],
};

/**
 * Returns the source files at or below `path`, leaving out installed packages and generated files.
 *
 * @param {string} path
 * @returns {string[]}
 */
function sourcesIn(path) {
    if (basename(path) === 'node_modules' || basename(path).includes('.generated.')) {
        return [];
    }
    if (statSync(path).isDirectory()) {
        return readdirSync(path).flatMap((name) => sourcesIn(join(path, name)));
    }
    return SOURCE.test(path) ? [path] : [];
}

const write = process.argv.includes('--write');
const paths = process.argv.slice(2).filter((argument) => argument !== '--write');
const files = (paths.length > 0 ? paths : ['web']).flatMap((path) => sourcesIn(resolve(ROOT, path)));

let unformatted = 0;
for (const file of files) {
    const text = readFileSync(file, 'utf8');
    const formatted = await format(text, { ...options, filepath: file });
    if (formatted === text) {
        continue;
    }
    if (write) {
        writeFileSync(file, formatted);
    } else {
        console.log(`${relative(ROOT, file)}: not formatted`);
        unformatted += 1;
    }
}
if (unformatted > 0) {
    console.log(`${unformatted} of ${files.length} files are not formatted. Run: node tests/lint/web-format.mjs --write`);
    process.exitCode = 1;
} else {
    console.log(`${files.length} files are formatted`);
}
