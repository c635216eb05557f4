// Fails if a module includes a header of a module that it does not depend on, or of a group that is not below its own.
// usage: check-includes.mjs SOURCE-FOLDER INCLUDE-ROOTS
//
// INCLUDE-ROOTS has one folder for each module, and one for its tests, with links to the modules that they may use.
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

/**
 * The groups that each group may use besides itself. This applies to tests too, and whatever a module's DEPS say.
 * @type {Record<string, string[]>}
 */
const LOWER_GROUPS = {
    common: [],
    ledger: ['common'],
    cluster: ['common', 'ledger'],
    server: ['common', 'ledger', 'cluster'],
    tools: ['common', 'ledger', 'cluster', 'server'],
    fleet: ['common'],
    wallet: ['common', 'ledger'],
};

const [sources, roots] = process.argv.slice(2);

for (const file of readdirSync(sources, { recursive: true, encoding: 'utf8' }).filter((path) => /\.[ch]pp$/.test(path))) {
    const [group, module] = file.split('/');
    const root = join(roots, /_test\.cpp$|\/testing\//.test(file) ? `${module}_test` : module);
    const built = existsSync(root);  // A build may leave the module or its tests out.
    readFileSync(join(sources, file), 'utf8').split('\n').forEach((line, i) => {
        const used = /^\s*#\s*include\s*[<"](?:\.\.\/)*(\w+\/\w+)\//.exec(line)?.[1];
        if (!used || !existsSync(join(sources, used))) return;
        const usedGroup = used.split('/')[0];
        const layered = usedGroup === group || LOWER_GROUPS[group]?.includes(usedGroup);
        if (layered && (!built || existsSync(join(root, used)))) return;
        console.error(`${join(sources, file)}:${i + 1}: error: the ${layered ? `module ${module}` : `group ${group}`} may not use ${used}; `
            + 'docs/internals/modules.md lists its dependencies');
        process.exitCode = 1;
    });
}
