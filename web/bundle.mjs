// Builds a page's files: bundled, minified and named by content hash. The same sources always give the same bytes.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import esbuild from 'esbuild';
import { svelte } from './svelte.mjs';

const HERE = dirname(fileURLToPath(import.meta.url));
const TYPES = {
    html: 'text/html; charset=utf-8',
    js: 'text/javascript; charset=utf-8',
    css: 'text/css; charset=utf-8',
    svg: 'image/svg+xml',
    txt: 'text/plain; charset=utf-8',
};

const hashOf = (bytes) => createHash('sha256').update(bytes).digest('hex').slice(0, 16);

function compress(bytes) {
    const packed = gzipSync(bytes, { level: 9 });
    packed[9] = 255; // Clear gzip's operating system field so that the output is the same everywhere.
    return packed;
}

/// Returns the licence texts of the bundled packages, which must be distributed with them.
function licences(inputs) {
    const folders = new Set(inputs.map((path) => /^node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path)?.[0]).filter(Boolean));
    return [...folders]
        .sort()
        .map((folder) => {
            const { name, version, license } = JSON.parse(readFileSync(join(HERE, folder, 'package.json'), 'utf8'));
            const file = ['LICENSE', 'LICENSE.md', 'LICENSE.txt'].map((n) => join(HERE, folder, n)).find(existsSync);
            return `${name} ${version} (${license})\n\n${file ? readFileSync(file, 'utf8').trim() : ''}\n`;
        })
        .join(`\n${'-'.repeat(72)}\n\n`);
}

/// Builds the page in the folder `page` and returns its files as [{path, type, bytes, gzip}], with the HTML first.
export async function bundle(page) {
    const source = join(HERE, page, 'src');
    const built = await esbuild.build({
        absWorkingDir: HERE,
        entryPoints: { app: join(source, 'main.ts'), style: join(source, 'styles/all.css') },
        outdir: 'out',
        entryNames: '[name]-[hash]',
        chunkNames: '[name]-[hash]',
        bundle: true,
        splitting: true,
        format: 'esm',
        target: 'es2022',
        minify: true,
        write: false,
        metafile: true,
        legalComments: 'none',
        mainFields: ['svelte', 'browser', 'module', 'main'],
        conditions: ['svelte', 'browser', 'production'],
        plugins: [svelte(HERE)],
        logLevel: 'warning',
    });
    if (built.warnings.length > 0) throw new Error('the build produced warnings: fix those printed above');
    const files = built.outputFiles.map((file) => ({
        path: `/${basename(file.path)}`,
        bytes: Buffer.from(file.contents),
    }));
    const icon = readFileSync(join(HERE, 'shared/icon.svg'));
    files.push({ path: `/icon-${hashOf(icon).slice(0, 8)}.svg`, bytes: icon });
    files.push({ path: '/licences.txt', bytes: Buffer.from(licences(Object.keys(built.metafile.inputs))) });

    const named = (start) => `.${files.find((file) => file.path.startsWith(start)).path}`;
    const html = readFileSync(join(source, 'index.html'), 'utf8')
        .replace('ICON', named('/icon-'))
        .replace('STYLE', named('/style-'))
        .replace('SCRIPT', named('/app-'));
    files.sort((a, b) => (a.path < b.path ? -1 : 1));
    return [{ path: '/', type: TYPES.html, bytes: Buffer.from(html) }, ...files].map((file) => ({
        type: TYPES[file.path.split('.').pop()],
        ...file,
        gzip: compress(file.bytes),
    }));
}
