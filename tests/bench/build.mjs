// Measures the README's two commands in a fresh clone with an empty compiler cache, and lists the largest translation units.
// usage: build.mjs [--rev COMMIT] [--wallet] [--first-step] [--keep]
//
// Processor time is that of the whole machine, so that it includes nodes and background builds. Run nothing else meanwhile.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';

const LARGEST = 10;
const { values: options } = parseArgs({ options: {
    rev: { type: 'string', default: 'HEAD' },
    wallet: { type: 'boolean' },
    'first-step': { type: 'boolean' },
    keep: { type: 'boolean' },
} });
const root = resolve(import.meta.dirname, '../..');
const commit = execFileSync('git', ['rev-parse', '--short', `${options.rev}^{commit}`], { cwd: root, encoding: 'utf8' }).trim();
const folder = mkdtempSync(join(tmpdir(), 'otento-build-'));
const clone = join(folder, 'clone');
const unitTimes = join(folder, 'units');
const logFile = join(folder, 'log');
const log = openSync(logFile, 'a');
const env = { ...process.env, CCACHE_DIR: join(folder, 'ccache'), CCACHE_PREFIX: join(import.meta.dirname, 'time-unit.sh'),
    OTENTO_UNIT_TIMES: unitTimes };

/** @returns {number} The seconds that all processors together have been busy. */
const busySeconds = () => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0) / 1000;

/**
 * Runs one of the clone's scripts and returns whether it succeeded.
 * @param {string[]} words
 */
const run = (words) => spawnSync(join(clone, words[0]), words.slice(1), { cwd: clone, env, stdio: ['ignore', log, log] }).status === 0;

/** @type {(label: string, wall: number, busy: number) => void} */
const printRow = (label, wall, busy) => console.log(`| ${label} | ${wall.toFixed(0)} s | ${busy.toFixed(0)} s |`);

/** Prints the largest units, from the lines "USER SYSTEM OBJECT-FILE" of time-unit.sh. */
function printUnits() {
    const units = readFileSync(unitTimes, 'utf8').trim().split('\n').map((line) => {
        const [user, system, object] = line.split(' ');
        const [, target, source] = /([\w-]+)\.dir\/(.*)$/.exec(object) ?? ['', object, ''];
        const own = /^(Unity|units)\//.test(source) ? '' : ` (${source.replace(/^.*\/|\.o$/g, '')})`;
        return { name: target + own, seconds: Number(user) + Number(system) };
    }).sort((a, b) => b.seconds - a.seconds);
    console.log('\n| Unit | Processor time |\n|---|---|');
    for (const { name, seconds } of units.slice(0, LARGEST)) console.log(`| ${name} | ${seconds.toFixed(0)} s |`);
    console.log(`| All ${units.length} units | ${units.reduce((sum, unit) => sum + unit.seconds, 0).toFixed(0)} s |`);
}

execFileSync('git', ['clone', '--quiet', '--no-checkout', root, clone]);
execFileSync('git', ['checkout', '--quiet', commit], { cwd: clone });
const steps = [['scripts/up', '--random-ports', ...options.wallet ? ['--wallet'] : []]];
if (!options['first-step']) {
    // An earlier scripts/up has no --wait, because it returns only after the optimized build.
    if (readFileSync(join(clone, 'scripts/up'), 'utf8').includes('up --wait')) steps.push(['scripts/up', '--wait']);
    steps.push(['scripts/test']);
}
console.error(`measuring commit ${commit}; the commands' output goes to ${logFile}`);
process.on('SIGINT', () => {});  // The running step fails, and the clone's cluster is stopped below.

console.log('| Step | Wall time | Processor time |\n|---|---|---|');
const total = { wall: 0, busy: 0 };
for (const words of steps) {
    const [startedMs, before] = [performance.now(), busySeconds()];
    const passed = run(words);
    const [wall, busy] = [(performance.now() - startedMs) / 1000, busySeconds() - before];
    printRow(`\`${words.join(' ').replace(' --random-ports', '')}\`${passed ? '' : ', which failed'}`, wall, busy);
    total.wall += wall;
    total.busy += busy;
    if (!passed) {
        process.exitCode = 1;
        break;
    }
}
printRow('Together', total.wall, total.busy);
if (!process.exitCode) printUnits();
run(['scripts/up', '--down']);
if (options.keep || process.exitCode) console.error(`kept ${folder}`); else rmSync(folder, { recursive: true });
