// An esbuild plugin for .svelte files and .svelte.ts modules. esbuild-svelte is not used because its source maps
// contain local paths, from which esbuild derives variable names, so builds would differ between machines.
import { readFile } from 'node:fs/promises';
import { relative } from 'node:path';
import { transform } from 'esbuild';
import { compile, compileModule } from 'svelte/compiler';

/// Converts a Svelte warning or error to an esbuild message with its source location.
const toMessage =
    (file, source) =>
    ({ message, start = null }) => ({
        text: message,
        location: start
            ? { file, line: start.line, column: start.column, lineText: source.split('\n')[start.line - 1] }
            : null,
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
                return { contents: js.code, warnings: warnings.map(toMessage(filename, source)) };
            } catch (error) {
                return { errors: [toMessage(filename, source)(error)] };
            }
        });
    },
});
