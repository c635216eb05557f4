// The command line of scripts/faults: lists the fault scenarios, or runs some of them and prints a summary.
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { CANNOT_RUN, deleteData, endRuns, findMissingRequirement, runIsolated } from './isolation.mjs';
import { scenarios } from './scenarios.mjs';

/** @typedef {import('./run-scenario.mjs').Run} Run */
/** @typedef {import('./run-scenario.mjs').Result} Result */

const HERE = dirname(fileURLToPath(import.meta.url));
const ROOT = resolve(HERE, '../..');

const USAGE = `usage: scripts/faults                        lists the scenarios
       scripts/faults SCENARIO... [options]  runs the named scenarios
       scripts/faults --all [options]        runs all scenarios except the long soak and soak-fast
       scripts/faults explore [options]      runs random operator actions; see its --help
  --seed N        seed for the random choices (default 1)
  --seeds A-B     run every scenario once for each seed from A to B
  --jobs N        number of runs in parallel (default 1)
  --short         run only the first round of each scenario, with shorter pauses
  --otento PATH   the node program to test (default build/release/bin/otento)
  --runs DIR      folder for the logs, and for the data of failed runs (default build/faults)
Exit codes: 0 if all runs passed, 1 if one failed, 2 for a usage error, ${CANNOT_RUN} if this machine cannot run them.`;

class UsageError extends Error {}

/** @param {string[]} args */
function readArguments(args) {
    const { values, positionals } = parseArgs({ args, allowPositionals: true, options: {
        all: { type: 'boolean' }, seed: { type: 'string' }, seeds: { type: 'string' },
            jobs: { type: 'string', default: '1' },
        short: { type: 'boolean', default: false },
            otento: { type: 'string', default: join(ROOT, 'build/release/bin/otento') },
        runs: { type: 'string', default: join(ROOT, 'build/faults') }, help: { type: 'boolean', short: 'h' },
    } });
    const range = /^(\d+)(?:-(\d+))?$/.exec(values.seeds ?? values.seed ?? '1');
    const jobs = Number(values.jobs);
    const unknown = positionals.find((name) => !(name in scenarios));
    if (!range) {
        throw new UsageError(`--seeds takes a number or a range such as 1-5, not '${values.seeds ?? values.seed}'`);
    }
    if (!(Number.isInteger(jobs) && jobs > 0)) {
        throw new UsageError(`--jobs takes a positive integer, not '${values.jobs}'`);
    }
    if (unknown) throw new UsageError(`unknown scenario '${unknown}'; run scripts/faults to list them`);

    const names = values.all ? Object.keys(scenarios).filter((name) => !name.startsWith('soak')) : positionals;
    const [first, last] = [Number(range[1]), Number(range[2] ?? range[1])];
    const seeds = Array.from({ length: last - first + 1 }, (_, i) => first + i);
    /** @type {Run[]} */
    const runs = seeds.flatMap((seed) => names.map((name) => ({ scenario: name, seed, otento: resolve(values.otento),
        folder: join(resolve(values.runs), `${name}-${seed}`), short: values.short })));
    return { runs, jobs, help: values.help };
}

/**
 * @param {Run} run
 * @param {boolean} toTerminal  If false, the run's output goes to a file in its folder.
 * @returns {Promise<Result>}
 */
async function runScenario(run, toTerminal) {
    const reported = await runIsolated(join(HERE, 'run-scenario.mjs'), run, toTerminal);
    /** @type {Result} */
    const result = reported ?? { scenario: run.scenario, seed: run.seed,
        broken: 'no result', findings: [`the run exited without a result; see ${run.folder}`],
            acknowledged: 0, blocks: 0,
        longestGapMs: 0, seconds: 0, refusals: {} };
    if (!result.broken) deleteData(run.folder);
    return result;
}

/** @param {string[][]} rows */
function table(rows) {
    const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)));
    return rows.map((row) => row.map((cell, column) => cell.padEnd(widths[column])).join('  ').trimEnd()).join('\n');
}

/** @param {Result} result */
const row = ({ scenario, seed, broken, acknowledged, blocks, longestGapMs, seconds }) =>
    [scenario, String(seed), broken || 'passed',
    String(acknowledged), String(blocks), `${(longestGapMs / 1000).toFixed(1)} s`, `${Math.round(seconds)} s`];

/** @param {Run[]} runs @param {number} jobs */
async function runAll(runs, jobs) {
    /** @type {Result[]} */
    const results = [];
    const open = [...runs];
    const worker = async () => {
        for (let run = open.shift(); run; run = open.shift()) {
            const result = await runScenario(run, runs.length === 1);
            results.push(result);
            const { scenario, seed, broken } = result;
            if (runs.length > 1) {
                console.log(`${results.length}/${runs.length}  ${scenario} ${seed}: ${broken || 'passed'}`);
            }
            for (const finding of result.findings) console.log(`  ${finding}`);
        }
    };
    for (const signal of ['SIGINT', 'SIGTERM']) {
        process.on(signal, () => {
            open.length = 0;
            endRuns();
        });
    }
    await Promise.all(Array.from({ length: jobs }, worker));
    console.log('\n' + table([['scenario', 'seed', 'result', 'acknowledged', 'blocks', 'longest gap', 'took'],
        ...results.map(row)]));
    return results.length === runs.length && results.every((result) => !result.broken);
}

async function main() {
    const { runs, jobs, help } = readArguments(process.argv.slice(2));
    if (help || runs.length === 0) {
        console.log(`${USAGE}\n\n${table(Object.entries(scenarios).map(([name, { about }]) => [`  ${name}`, about]))}`);
        return 0;
    }
    if (!existsSync(runs[0].otento)) {
        throw new UsageError(`the program ${runs[0].otento} does not exist; build it with scripts/build`);
    }
    const reason = findMissingRequirement();
    if (reason) {
        console.log(`skipped: this machine cannot run fault scenarios: ${reason}`);
        return CANNOT_RUN;
    }
    return await runAll(runs, jobs) ? 0 : 1;
}

try {
    process.exitCode = await main();
} catch (error) {
    if (!(error instanceof UsageError || /** @type {any} */ (error).code?.startsWith('ERR_PARSE_ARGS'))) throw error;
    console.error(`error: ${/** @type {Error} */ (error).message}`);
    process.exitCode = 2;
}
