// Checks that every file which the repository mentions can be opened in it: Markdown links, their anchors, and paths in prose
// and comments.
// usage: references.mjs ROOT
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, normalize, resolve } from 'node:path';

const root = resolve(process.argv[2] ?? '.');
const files = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], { cwd: root, encoding: 'utf8' })
    .split('\n').filter((file) => file && existsSync(join(root, file)));
/** @param {string} file */
const read = (file) => readFileSync(join(root, file), 'utf8');

const LINK = /\]\((?![a-z]+:)([^)#\s]*)(?:#([^)]*))?\)/g;
// Any Markdown file, or a source file with a folder in its path. A path inside a URL does not match.
const MENTION = /(?<![\w./:$@<{}*-])((?:[\w.-]+\/)*[\w.-]+\.md|(?:[\w.-]+\/)+[\w.-]+\.(?:[ch]pp|mjs|cmake))\b(?:#([\w-]+))?/g;

/**
 * Returns the anchors that GitHub generates for a page's headings.
 * @param {string} page
 */
const anchorsOf = (page) => [...read(page).matchAll(/^#+ (.*)/gm)]
    .map(([, heading]) => heading.toLowerCase().replace(/[^\p{L}\p{N}_ -]/gu, '').replaceAll(' ', '-'));

/**
 * Returns the files that a mention can mean: a path from the mentioning file, or the end of any path in the repository.
 * @param {string} file
 * @param {string} path
 */
function candidates(file, path) {
    const relative = normalize(join(dirname(file), path));
    return files.filter((other) => other === relative || `/${other}`.endsWith(`/${path}`));
}

/** @type {string[]} */
const problems = [];
for (const file of files.filter((name) => /\.(md|[ch]pp|m?js|ts|svelte|cmake|txt|ya?ml|sol|toml)$|^scripts\/\w+$/.test(name))) {
    const isPage = file.endsWith('.md');
    read(file).split('\n').forEach((line, index) => {
        /** @type {(path: string, targets: string[], anchor?: string) => void} */
        const check = (path, targets, anchor) => {
            if (targets.length === 0) {
                problems.push(`${file}:${index + 1}: ${path} is not in the repository`);
            } else if (anchor && !targets.some((target) => anchorsOf(target).includes(anchor))) {
                problems.push(`${file}:${index + 1}: ${path} has no heading for #${anchor}`);
            }
        };
        for (const [, path, anchor] of isPage ? line.matchAll(LINK) : []) {
            const target = path ? join(dirname(file), path) : file;
            check(target, existsSync(join(root, target)) ? [target] : [], anchor);
        }
        // The tutorial names files that its reader creates, and tests/docs/tutorial.mjs runs its commands.
        if (file === 'docs/tutorial.md') return;
        const prose = isPage ? line.replace(LINK, '') : /(?:\/\/|^\s*\/?\*|(?:^|\s)# )(.*)/.exec(line)?.[0] ?? '';
        for (const [, path, anchor] of prose.matchAll(MENTION)) check(path, candidates(file, path), anchor);
    });
}

for (const problem of problems) console.log(problem);
console.log(`${files.length} files read, ${problems.length} problems`);
process.exitCode = problems.length === 0 ? 0 : 1;
