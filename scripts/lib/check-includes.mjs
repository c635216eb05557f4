// Fails if a module includes a header of a module that it does not depend on.
// usage: check-includes.mjs SOURCE-FOLDER INCLUDE-ROOTS
//
// INCLUDE-ROOTS has one folder for each module, and one for its tests, with links to the modules that they may use.
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

const [sources, roots] = process.argv.slice(2);

for (const file of readdirSync(sources, { recursive: true, encoding: 'utf8' }).filter((path) => /\.[ch]pp$/.test(path))) {
    const module = file.split('/')[1];
    const root = join(roots, /_test\.cpp$|\/testing\//.test(file) ? `${module}_test` : module);
    if (!existsSync(root)) continue;  // This build leaves the module or its tests out.
    readFileSync(join(sources, file), 'utf8').split('\n').forEach((line, i) => {
        const used = /^\s*#\s*include\s*[<"](?:\.\.\/)*(\w+\/\w+)\//.exec(line)?.[1];
        if (used && !existsSync(join(root, used)) && existsSync(join(sources, used))) {
            console.error(`${join(sources, file)}:${i + 1}: error: the module ${module} may not use ${used}; `
                + 'docs/internals/modules.md lists its dependencies');
            process.exitCode = 1;
        }
    });
}
