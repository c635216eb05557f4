// Prints the build targets that the selected tests need, one per line, or `all`.
// usage: needed.mjs BUILD-FOLDER CTEST-ARGUMENTS…
import { execFileSync } from 'node:child_process';
import { join, relative } from 'node:path';

const [build, ...chosen] = process.argv.slice(2);

/**
 * @param {string[]} selection
 * @returns {{ name: string, command?: string[], properties: { name: string, value: any }[] }[]}
 */
const tests = (selection) => JSON.parse(execFileSync('ctest', ['--show-only=json-v1', ...selection],
    { cwd: build, encoding: 'utf8', maxBuffer: 1 << 28 })).tests;

const targets = new Set(execFileSync('ninja', ['-C', build, '-t', 'targets', 'all'],
    { encoding: 'utf8', maxBuffer: 1 << 28 })
    .split('\n').map((line) => line.split(': ')[0]));

/** @type {Set<string>} */
const needed = new Set();
const selected = tests(chosen);
// CTest knows a unit test's name only after its program is built. The name starts with the module: raft.ElectionTest
const module = chosen.join(' ').match(/(?:-R|--tests-regex)[ =]?\^?([a-z0-9_]+)/)?.[1];
if (module) selected.push(...tests(['-R', `^${module}[.].*_NOT_BUILT$`]));
/** @type {string[]} */
const files = selected.flatMap((test) => [...test.command ?? [],
    ...test.properties.find((property) => property.name === 'REQUIRED_FILES')?.value ?? []]);
for (const argument of files) {
    const path = relative(build, argument);
    if (argument.startsWith(join(build, '/')) && targets.has(path)) needed.add(path);
}
// Some subcommands of otento run separate programs.
if (needed.has('bin/otento')) for (const name of ['console', 'tools']) needed.add(`bin/otento-${name}`);

// If no target is known, the selection may name a unit test in any program.
const everything = chosen.length === 0 || (needed.size === 0 && !selected.some((test) => test.command));
console.log(everything ? 'all' : [...needed].join('\n'));
