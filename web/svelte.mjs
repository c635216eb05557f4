// Lets esbuild read .svelte files and .svelte.ts modules. esbuild-svelte does so too, but hands on source maps with the
// paths of this machine in them, from which esbuild takes the names of variables: the same sources gave other bytes elsewhere.
import { readFile } from 'node:fs/promises';
import { relative } from 'node:path';
import { transform } from 'esbuild';
import { compile, compileModule } from 'svelte/compiler';

/// A message of Svelte's as esbuild prints it, with its place.
const told = (file, source) => ({ message, start = null }) => ({
    text: message,
    location: start ? { file, line: start.line, column: start.column, lineText: source.split('\n')[start.line - 1] } : null,
});

export const svelte = (folder) => ({
    name: 'svelte',
    setup(build) {
        build.onLoad({ filter: /\.svelte(\.[jt]s)?$/ }, async ({ path }) => {
            const filename = relative(folder, path);
            const source = await readFile(path, 'utf8');
            try {
                const { js, warnings } = path.endsWith('.svelte')
                    ? compile(source, { filename, runes: true, css: 'external', discloseVersion: false })
                    : compileModule((await transform(source, { loader: 'ts', target: 'esnext' })).code, { filename });
                return { contents: js.code, warnings: warnings.map(told(filename, source)) };
            } catch (error) {
                return { errors: [told(filename, source)(error)] };
            }
        });
    },
});
