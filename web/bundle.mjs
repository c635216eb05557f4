// Builds a page's files: bundled, minified and named by content hash. The same sources always give the same bytes.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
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
    png: 'image/png',
    webmanifest: 'application/manifest+json',
    txt: 'text/plain; charset=utf-8',
};

/// Matches the folder of the innermost package in a path.
const PACKAGE_FOLDER = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/;
const LICENCE_FILES = ['LICENSE', 'LICENSE.md', 'LICENSE.txt', 'license.md'];

const hashOf = (bytes) => createHash('sha256').update(bytes).digest('hex').slice(0, 16);

function compress(bytes) {
    const packed = gzipSync(bytes, { level: 9 });
    packed[9] = 255; // Clear gzip's operating system field so that the output is the same everywhere.
    return packed;
}

/// Returns the licence texts of the bundled packages, which must be distributed with them.
function licences(inputs) {
    const files = inputs.filter((path) => !path.startsWith('style:'));
    const folders = new Set(files.map((path) => PACKAGE_FOLDER.exec(path)?.[0]).filter(Boolean));
    return [...folders]
        .sort()
        .map((folder) => {
            const { name, version, license } = JSON.parse(readFileSync(join(HERE, folder, 'package.json'), 'utf8'));
            const file = LICENCE_FILES.map((n) => join(HERE, folder, n)).find(existsSync);
            const source = `Source code: https://www.npmjs.com/package/${name}/v/${version}`;
            return `${name} ${version} (${license})\n${source}\n\n${file ? readFileSync(file, 'utf8').trim() : ''}\n`;
        })
        .join(`\n${'-'.repeat(72)}\n\n`);
}

/// Resolves an import of `catalogs:FOLDER` to the exports of the folder's files that have a language code as their name.
const catalogs = {
    name: 'catalogs',
    setup(build) {
        build.onResolve({ filter: /^catalogs:/ }, ({ path, resolveDir }) => ({
            path: relative(HERE, join(resolveDir, path.slice('catalogs:'.length))),
            namespace: 'catalogs',
        }));
        build.onLoad({ filter: /./, namespace: 'catalogs' }, ({ path }) => {
            const codes = readdirSync(join(HERE, path))
                .flatMap((name) => /^[a-z]{2,3}(?=\.ts$)/.exec(name) ?? [])
                .sort();
            const imports = codes.map((code) => `import { ${code} } from './${code}.ts';`);
            return {
                contents: `${imports.join('')} export default { ${codes.join()} };`,
                resolveDir: join(HERE, path),
            };
        });
    },
};

/// Compiles the scripts and styles in the folder `source`. With `splitting`, each dynamic import gets its own file.
async function compile(source, splitting) {
    const built = await esbuild.build({
        absWorkingDir: HERE,
        entryPoints: { app: join(source, 'main.ts'), style: join(source, 'styles/all.css') },
        outdir: 'out',
        entryNames: '[name]-[hash]',
        chunkNames: '[name]-[hash]',
        bundle: true,
        splitting,
        format: 'esm',
        target: 'es2022',
        minify: true,
        write: false,
        metafile: true,
        legalComments: 'none',
        mainFields: ['svelte', 'browser', 'module', 'main'],
        conditions: ['svelte', 'browser', 'production'],
        plugins: [svelte(HERE), catalogs],
        logLevel: 'warning',
    });
    if (built.warnings.length > 0) throw new Error('the build produced warnings: fix those printed above');
    return built;
}

/// Returns the page's style sheet followed by the styles of all its components, including those loaded on demand.
const styleOf = (built) =>
    [/^style-\w+\.css$/, /^app-\w+\.css$/]
        .map((name) => built.outputFiles.find(({ path }) => name.test(basename(path)))?.text ?? '')
        .join('');

/// Builds the page in the folder `page` as one HTML document. Its content security policy allows only its own script
/// and style, so the page can neither load nor send anything.
export async function standalone(page) {
    const source = join(HERE, page, 'src');
    const built = await compile(source, false);
    const script = built.outputFiles.find(({ path }) => path.endsWith('.js')).text;
    const style = styleOf(built);
    if (/<\/(script|style)|<!--[^]*<script/i.test(script + style)) {
        throw new Error(`the code of ${page} contains markup that would end its element: escape that string`);
    }
    const allowed = (code) => `'sha256-${createHash('sha256').update(code).digest('base64')}'`;
    const parts = {
        POLICY:
            `default-src 'none'; script-src ${allowed(script)}; style-src ${allowed(style)}; img-src data:; ` +
            "base-uri 'none'; form-action 'none'",
        ICON: `data:image/svg+xml;base64,${readFileSync(join(HERE, 'shared/icon.svg'), 'base64')}`,
        LICENCES: licences(Object.keys(built.metafile.inputs)).replaceAll('&', '&amp;').replaceAll('<', '&lt;'),
        '<!-- STYLE -->': `<style>${style}</style>`,
        '<!-- SCRIPT -->': `<script type="module">${script}</script>`,
    };
    const template = readFileSync(join(source, 'index.html'), 'utf8');
    return template.replace(new RegExp(Object.keys(parts).join('|'), 'g'), (name) => parts[name]);
}

/// Returns the paths of the scripts that the browser needs to start the page. The first one imports the others.
function startScripts(built) {
    const { outputs } = built.metafile;
    const scripts = new Set(Object.keys(outputs).filter((path) => /\/app-\w+\.js$/.test(path)));
    for (const script of scripts) {
        outputs[script].imports
            .filter(({ kind }) => kind === 'import-statement')
            .forEach(({ path }) => scripts.add(path));
    }
    return [...scripts].map((path) => `/${basename(path)}`);
}

/// Returns the manifest, its icons and the service worker from the page's folder `install`, which make the page
/// installable as an app. The service worker stores `startFiles`.
function installFiles(folder, startFiles) {
    const manifest = JSON.parse(readFileSync(join(folder, 'manifest.json'), 'utf8'));
    const icons = new Map();
    for (const icon of manifest.icons) {
        const bytes = readFileSync(join(folder, icon.src));
        icon.src = `/${basename(icon.src, '.png')}-${hashOf(bytes).slice(0, 8)}.png`;
        icons.set(icon.src, { path: icon.src, bytes });
    }
    const { code } = esbuild.transformSync(readFileSync(join(folder, 'service-worker.js'), 'utf8'), {
        define: { START_FILES: JSON.stringify(startFiles) },
        minify: true,
    });
    // These two names have no dash, because browsers must ask the server for their current version.
    return [
        { path: '/manifest.webmanifest', bytes: Buffer.from(JSON.stringify(manifest)) },
        { path: '/worker.js', bytes: Buffer.from(code) },
        ...icons.values(),
    ];
}

/// Builds the page in the folder `page` and returns its files as [{path, type, bytes, gzip}], with the HTML first.
export async function bundle(page) {
    const source = join(HERE, page, 'src');
    const built = await compile(source, true);
    /** @type {{path: string, bytes: Buffer, type?: string}[]} */
    const files = built.outputFiles
        .filter((file) => !file.path.endsWith('.css'))
        .map((file) => ({ path: `/${basename(file.path)}`, bytes: Buffer.from(file.contents) }));
    const style = Buffer.from(styleOf(built));
    files.push({ path: `/style-${hashOf(style).slice(0, 8)}.css`, bytes: style });
    const icon = readFileSync(join(HERE, 'shared/icon.svg'));
    files.push({ path: `/icon-${hashOf(icon).slice(0, 8)}.svg`, bytes: icon });
    files.push({ path: '/licences.txt', bytes: Buffer.from(licences(Object.keys(built.metafile.inputs))) });
    if (page === 'explorer') {
        // This type makes browsers save the verifier. It must not run as a page of the node that it checks.
        const bytes = Buffer.from(await standalone('verifier'));
        files.push({ path: '/verifier.html', type: 'application/octet-stream', bytes });
    }

    const named = (start) => `.${files.find((file) => file.path.startsWith(start)).path}`;
    if (existsSync(join(source, 'install'))) {
        const startFiles = [...startScripts(built), named('/style-').slice(1), named('/icon-').slice(1)];
        files.push(...installFiles(join(source, 'install'), startFiles));
    }
    const html = readFileSync(join(source, 'index.html'), 'utf8')
        .replace('HOME_SCREEN_IMAGE', () => named('/sun192-'))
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
