// Checks what the build cannot: line length, purpose comments, banned calls, unused files, file sizes,
// and whether the documented module dependencies match CMake's.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';

const ROOT = resolve(process.argv[2] ?? '.');
const LINE_MAX = 120;
const FILE_LINES_MAX = 800;
/** @type {string[]} */
const problems = [];
/** @type {(file: string, line: number, text: string) => void} */
const report = (file, line, text) => problems.push(`${file}:${line}: ${text}`);

const files = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], { cwd: ROOT, encoding: 'utf8' })
    .split('\n').filter((f) => f && existsSync(join(ROOT, f)));
/** @param {string} file */
const read = (file) => readFileSync(join(ROOT, file), 'utf8');
/** @param {string} file */
const isCpp = (file) => /\.(cpp|hpp)$/.test(file);

// Each entry holds a banned pattern, the paths that are exempt, and the message to report.
/** @type {[RegExp, RegExp, string][]} */
const BANNED = [
    [/\b(s?rand)\(/, /^$/, 'the C library random generator'],
    [/system_clock|steady_clock::now/, /^src\/\w+\/(base|node|runtime|lifecycle|etcd_orderer|backend|datadir|net|p2p|sync|machine|fleet_commands)\/|^tests\/|^apps\/|testing\/|_test\.cpp$/, 'a clock outside node/, sync/ and the network'],
    [/std::(thread|jthread)\b/, /^src\/\w+\/(node|runtime|lifecycle|etcd_orderer|net|p2p|sync|conformance|benchmarks)\/|^src\/wallet\/api\/(payment_engine|task_pool)|^src\/wallet\/(sql\/sqlite|custody\/signing_device)|^tests\/|^apps\/|_test\.cpp$/, 'a thread outside node/, sync/ and the network'],
    [/std::(shared_)?mutex\b/, /^src\/\w+\/(base|node|runtime|net|p2p)\/|^tests\/|_test\.cpp$|testing\//, 'a mutex outside base/, node/ and the network'],
    [/\bthrow\b(?!.*\/\/)/, /^src\/\w+\/(net|p2p|jsonrpc|config|conformance|benchmarks)\/|^src\/server\/|^apps\/|^tests\/|_test\.cpp$|testing\//, 'an exception in the core'],
];

for (const file of files.filter(isCpp)) {
    const lines = read(file).split('\n');
    if (!/^(\/\/|#include [<"])/.test(lines[0])) {
        report(file, 1, 'starts neither with a purpose comment nor with its own header');
    }
    if (file.endsWith('.hpp') && !lines.some((l) => l === '#pragma once')) report(file, 1, 'has no #pragma once');
    if (lines.length > FILE_LINES_MAX && !/lines|long because/i.test(lines.slice(0, 12).join(' '))) {
        report(file, 1, `has ${lines.length} lines; say why at the top or split it`);
    }
    lines.forEach((line, i) => {
        if (line.length > LINE_MAX && !/https?:|R"|"[0-9a-fA-Fx]{60,}/.test(line)) report(file, i + 1, `line of ${line.length} characters`);
        if (/\bTODO\b(?!\(#\d+\): )/.test(line)) report(file, i + 1, 'TODO without an issue number');
        const code = line.replace(/\/\/.*$/, '').replace(/"(\\.|[^"])*"/g, '""');
        for (const [pattern, allowed, what] of BANNED) {
            if (pattern.test(code) && !allowed.test(file)) report(file, i + 1, what);
        }
    });
}

// Every source file must be listed in a CMakeLists.txt or a .cmake file.
const cmake = files.filter((f) => /CMakeLists\.txt$|\.cmake$/.test(f)).map(read).join('\n');
for (const file of files.filter((f) => f.endsWith('.cpp'))) {
    if (!cmake.includes(basename(file, '.cpp'))) {
        report(file, 1, 'is named by no CMakeLists.txt');
    }
}
const allCode = files.filter(isCpp).map(read).join('\n');
/**
 * Matches a path in a module. Group 1 is the module's name, and group 2 is the path within the module.
 * @param {string} file
 */
const module = (file) => file.match(/^src\/\w+\/(\w+)\/(.*)$/);
for (const file of files.filter((f) => f.endsWith('.hpp'))) {
    if (module(file) && !allCode.includes(`<${file.slice('src/'.length)}>`)) report(file, 1, 'is included by nobody');
}

// Compare the documented `| module | may use |` rows with otento_module(... DEPS ...).
const MODULES_PAGE = 'docs/internals/modules.md';
const wanted = new Map();
for (const [, name, uses] of read(MODULES_PAGE).matchAll(/^\| `([a-z0-9_]+)` \|([^|]*)\|/gm)) {
    wanted.set(name, [...uses.matchAll(/`([a-z0-9_]+)`/g)].map((m) => m[1]).sort().join(' '));
}
for (const file of files.filter((f) => module(f)?.[2] === 'CMakeLists.txt')) {
    const text = read(file).replace(/#.*$/gm, '').replace(/\s+/g, ' ');
    const match = text.match(/otento_module\(\s*([a-z0-9_]+)([^)]*)\)/);
    if (!match) continue;
    const deps = (match[2].match(/\bDEPS ([a-z0-9_ ]*)/)?.[1] ?? '').trim().split(' ').filter(Boolean).sort().join(' ');
    if (wanted.get(match[1]) !== deps) {
        report(file, 1, `the dependencies '${deps}' differ from ${MODULES_PAGE}: '${wanted.get(match[1]) ?? 'absent'}'`);
    }
    wanted.delete(match[1]);
}
for (const name of wanted.keys()) report(MODULES_PAGE, 1, `module ${name} does not exist`);

for (const problem of problems) console.log(problem);
console.log(`${files.length} files read, ${problems.length} problems`);
process.exit(problems.length === 0 ? 0 : 1);
