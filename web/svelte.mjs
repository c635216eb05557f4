// An esbuild plugin for .svelte files and .svelte.ts modules. esbuild-svelte is not used because its source maps
// contain local paths, from which esbuild derives variable names, so builds would differ between machines.
import { readFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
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

/// Rewrites an import from bits-ui into one import for each component. The package's index would compile all of them.
const importComponentsSingly = (code) =>
    code.replace(/import \{([\w\s,]+)\} from ['"]bits-ui['"];/g, (_, names) =>
        names
            .match(/\w+/g)
            .map((name) => `import { ${name} } from 'bits-ui/${name.replace(/\B[A-Z]/g, '-$&').toLowerCase()}';`)
            .join(' '),
    );

/// Compiles a component or a module with runes.
async function compileFile(filename, source) {
    if (filename.endsWith('.svelte')) {
        return compile(source, { filename, runes: true, css: 'external', discloseVersion: false });
    }
    return compileModule((await transform(source, { loader: 'ts', target: 'esnext' })).code, { filename });
}

export const svelte = (folder) => ({
    name: 'svelte',
    setup(build) {
        /// The CSS of the components' style elements, by file name.
        const styles = new Map();
        build.onResolve({ filter: /^component-style:/ }, ({ path }) => ({ path, namespace: 'style' }));
        build.onLoad({ filter: /./, namespace: 'style' }, ({ path }) => ({
            contents: styles.get(path),
            loader: 'css',
        }));

        build.onResolve({ filter: /^bits-ui\// }, async ({ path, kind, resolveDir }) => {
            const index = await build.resolve('bits-ui', { kind, resolveDir });
            return { path: join(dirname(index.path), 'bits', path.slice('bits-ui/'.length), 'index.js') };
        });

        build.onLoad({ filter: /\.svelte(\.[jt]s)?$/ }, async ({ path }) => {
            const isPackage = path.includes('/node_modules/');
            const filename = isPackage ? path.slice(path.indexOf('node_modules/')) : relative(folder, path);
            const source = await readFile(path, 'utf8');
            try {
                const { js, css, warnings } = await compileFile(filename, source);
                let contents = importComponentsSingly(js.code);
                if (css) {
                    styles.set(`component-style:${filename}`, css.code);
                    contents += `\nimport ${JSON.stringify(`component-style:${filename}`)};`;
                }
                return { contents, warnings: isPackage ? [] : warnings.map(toMessage(filename, source)) };
            } catch (error) {
                return { errors: [toMessage(filename, source)(error)] };
            }
        });
    },
});
