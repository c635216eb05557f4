// Runs clang-format or clang-tidy, and fails on any finding.
// usage: cpp.mjs format|tidy BUILD-FOLDER [all]
// clang-tidy checks the folders changed in the last 20 commits, which is more than one merge contains. `all` checks every folder.
import { execFile, execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';

const BATCH = 40;
const SKIPPED = 77;
const COMMITS = 20;
const [what, build, all] = process.argv.slice(2);
const root = resolve(import.meta.dirname, '../..');

/**
 * Returns the recently changed folders. An empty set selects every folder: `all` was given, or the git history is missing or short.
 * @returns {Set<string>}
 */
function changed() {
    if (all || !existsSync(join(root, '.git'))) return new Set();
    const log = execFileSync('git', ['log', `-${COMMITS}`, '--name-only', '--format=%H'], { cwd: root, encoding: 'utf8' }).split('\n');
    const commits = log.filter((line) => /^[0-9a-f]{40}$/.test(line)).length;
    return new Set(commits < COMMITS ? [] : log.filter((line) => line.includes('/')).map(dirname));
}

/**
 * Returns the translation units for clang-tidy. It spends most of its time on third-party headers, so it gets the build's units,
 * one per module. Tests are left out, because compiler warnings and sanitizers cover them.
 * @returns {string[]}
 */
function units() {
    /** @type {{ file: string, command: string }[]} */
    const entries = JSON.parse(readFileSync(join(build, 'compile_commands.json'), 'utf8'));
    const folders = changed();
    /** @param {string} command */
    const isNew = (command) => folders.size === 0 || folders.has(/ -o (\S+?)\/CMakeFiles\//.exec(command)?.[1] ?? '');
    return entries.filter(({ file, command }) => isNew(command) && /\.c(pp|xx)$/.test(file) && existsSync(file)
        && / -o (apps|src)\/(\S+\/)?otento(?!_precompiled)[\w-]*\.dir\//.test(command)).map(({ file }) => file);
}

/** @returns {string[]} */
const sources = () => execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard', '*.cpp', '*.hpp'],
    { cwd: root, encoding: 'utf8' }).split('\n').filter((file) => file && existsSync(join(root, file)));

if (what === 'format' && !existsSync(join(root, '.git'))) {
    console.log('no git repository: nothing says which files are ours');
    process.exit(SKIPPED);
}
const waiting = what === 'format' ? sources() : units();
const count = waiting.length;
if (!count) throw new Error('found no file to look at');
const command = what === 'format' ? ['clang-format-19', '--dry-run', '-Werror']
    : ['clang-tidy-19', '--quiet', '-p', build, `--header-filter=^${root}/(apps|src)/`];
let failed = false;

async function work() {
    while (waiting.length) {
        const batch = waiting.splice(0, what === 'format' ? BATCH : 1);
        try {
            await promisify(execFile)(command[0], [...command.slice(1), ...batch], { cwd: root, maxBuffer: 1 << 28 });
        } catch (error) {
            failed = true;
            const { stdout = '', stderr = String(error) } = /** @type {{ stdout?: string, stderr?: string }} */ (error);
            console.log(stdout + stderr);
        }
    }
}
await Promise.all(Array.from({ length: availableParallelism() }, work));
console.log(`${count} files, ${failed ? 'see above' : 'nothing found'}`);
process.exitCode = failed ? 1 : 0;
