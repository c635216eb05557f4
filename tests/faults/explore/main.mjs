// Runs random sequences of operator actions on real clusters, and shortens a sequence that violates a guarantee.
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { CANNOT_RUN, deleteData, endRuns, findMissingRequirement, runIsolated } from '../isolation.mjs';
import { actions } from './actions.mjs';
import { fleetActions } from './fleet-actions.mjs';
import { describeConfiguration, drawPlan, formatSteps, parseSteps, shorten } from './plan.mjs';

/** @typedef {import('./plan.mjs').Step} Step */
/** @typedef {ReturnType<typeof readOptions>} Options */

const ROOT = resolve(import.meta.dirname, '../../..');

const USAGE = `usage: scripts/faults explore [options]
Draws a configuration and eight operator actions from a seed, runs them on real nodes under load, and checks the guarantees.
It needs root, and a run takes about 30 seconds.
  --seed N         the seed (default 1)
  --seeds A-B      one run for each of these seeds
  --jobs N         runs at the same time (default 1)
  --steps LIST     runs these steps with the seed's configuration, such as kill:973,add:7; a number seeds the step's choices
  --shorten N      the most runs that are spent on shortening a failed sequence (default 10)
  --previous PATH  the otento program of the previous release; without it, no run starts on that release
  --otento PATH    the program to test (default build/release/bin/otento)
  --runs DIR       where logs, and the data of failed runs, are kept (default build/faults)
The exit code is 0 if all runs pass, 1 if one fails, and ${CANNOT_RUN} if this machine cannot run them.

Actions:
${Object.entries({ ...actions, ...fleetActions }).map(([name, { about }]) => `  ${name.padEnd(15)}${about}`).join('\n')}`;

let interrupted = false;

/** Parses the command line, and throws an error that names a wrong option. @param {string[]} args */
function readOptions(args) {
    const { values } = parseArgs({ args, options: {
        seed: { type: 'string', default: '1' }, seeds: { type: 'string' }, jobs: { type: 'string', default: '1' }, steps: { type: 'string' },
        shorten: { type: 'string', default: '10' }, previous: { type: 'string' }, help: { type: 'boolean', short: 'h' },
        otento: { type: 'string', default: join(ROOT, 'build/release/bin/otento') }, runs: { type: 'string', default: join(ROOT, 'build/faults') },
    } });
    const seedText = values.seeds ?? values.seed;
    const range = /^(\d{1,9})(?:-(\d{1,9}))?$/.exec(seedText);
    const [first, last] = [Number(range?.[1]), Number(range?.[2] ?? range?.[1])];
    if (!(first <= last)) throw new Error(`'${seedText}' is neither a seed nor an ascending range of seeds such as 1-5`);
    if (!/^[1-9]\d?$/.test(values.jobs)) throw new Error(`--jobs takes a number from 1 to 99, not '${values.jobs}'`);
    if (!/^\d+$/.test(values.shorten)) throw new Error(`--shorten takes a number of runs, not '${values.shorten}'`);
    const missing = [values.otento, values.previous].find((path) => path !== undefined && !existsSync(path));
    if (missing !== undefined && !values.help) throw new Error(`there is no program at '${missing}'`);
    return { first, last, jobs: Number(values.jobs), shortenRuns: Number(values.shorten), help: values.help,
        steps: values.steps === undefined ? undefined : parseSteps(values.steps), otento: resolve(values.otento),
        previous: values.previous ? resolve(values.previous) : '', runs: resolve(values.runs) };
}

/** Runs one seed, prints its result and returns whether it passed. @param {number} seed @param {Options} options */
async function explore(seed, options) {
    const { otento, previous } = options;
    const plan = drawPlan(seed);
    const fleet = options.steps?.every(({ action }) => action in fleetActions) ?? plan.configuration.fleet;
    const configuration = { ...plan.configuration, fleet, previousRelease: plan.configuration.previousRelease && previous !== '' };
    /**
     * @param {Step[]} steps
     * @param {string} folder
     * @param {boolean} toTerminal
     * @returns {Promise<import('./run.mjs').Result | null>}
     */
    const attempt = (steps, folder, toTerminal) => {
        /** @type {import('./run.mjs').Run} */
        const run = { folder, otento, previous, configuration, steps };
        return runIsolated(join(import.meta.dirname, configuration.fleet ? 'fleet-run.mjs' : 'run.mjs'), run, toTerminal);
    };
    const folder = join(options.runs, `explore-${seed}`);
    const steps = options.steps ?? plan.steps;
    const result = await attempt(steps, folder, options.first === options.last);
    const title = `seed ${seed} (${describeConfiguration(configuration)})`;
    if (!result) {
        console.log(`${title}: ${interrupted ? 'interrupted' : 'the run ended without a result'}; see ${folder}`);
        return false;
    }
    if (!result.violation) {
        console.log(`${title}: passed with ${result.blocks} blocks in ${result.seconds} s`);
        deleteData(folder);
        return true;
    }
    console.log(`${title}: FAILED: ${result.violation}\n  Logs and data: ${folder}`);
    const shortest = await shorten(steps.slice(0, result.stepsRun), async (candidate) => {
        if (interrupted) return false;
        console.log(`  Shortening seed ${seed}: trying ${formatSteps(candidate)}`);
        return Boolean((await attempt(candidate, `${folder}-shortened`, false))?.violation);
    }, options.shortenRuns);
    const previousFlag = configuration.previousRelease ? ` --previous ${previous}` : '';
    console.log(`  To repeat it: scripts/faults explore --seed ${seed}${previousFlag} --steps '${formatSteps(shortest)}'`);
    return false;
}

/** Runs all seeds and returns the exit code. @param {Options} options */
async function exploreAll(options) {
    const reason = findMissingRequirement(['etcd']);
    if (reason) {
        console.log(`skipped: this machine cannot run fault scenarios: ${reason}`);
        return CANNOT_RUN;
    }
    for (const signal of ['SIGINT', 'SIGTERM']) {
        process.on(signal, () => {
            interrupted = true;
            endRuns();
        });
    }
    /** @type {number[]} */
    const failed = [];
    let next = options.first;
    await Promise.all(Array.from({ length: options.jobs }, async () => {
        while (next <= options.last && !interrupted) {
            const seed = next++;
            if (!await explore(seed, options)) failed.push(seed);
        }
    }));
    console.log(`${next - options.first - failed.length} passed, ${failed.length} failed${failed.length > 0 ? ` (seeds ${failed.join(', ')})` : ''}`);
    return failed.length > 0 || interrupted ? 1 : 0;
}

/** @type {Options} */
let parsed;
try {
    parsed = readOptions(process.argv.slice(2));
} catch (error) {
    console.error(`error: ${/** @type {Error} */ (error).message}`);
    process.exit(2);
}
if (parsed.help) console.log(USAGE);
else process.exitCode = await exploreAll(parsed);
