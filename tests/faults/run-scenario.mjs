// Runs one scenario: starts a cluster and its load, injects the faults, and verifies the result. main.mjs starts this
// script in new namespaces. It exits when its standard input closes.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Random } from './random.mjs';
import { Cluster } from './cluster.mjs';
import { mountDisk } from './disks.mjs';
import { Findings } from './findings.mjs';
import { verify } from './verify.mjs';
import { Load } from './load.mjs';
import { preload } from './preload.mjs';
import { scenarios } from './scenarios.mjs';
import { ScenarioAborted, ScenarioContext } from './context.mjs';
import { Watch } from './watch.mjs';

const RATE = 50;

/** @typedef {{ scenario: string, seed: number, otento: string, folder: string, short: boolean }} Run */

/**
 * @typedef {object} Result
 * @property {string} scenario
 * @property {number} seed
 * @property {string} broken  A summary of the findings. Empty if the run passed.
 * @property {string[]} findings
 * @property {number} acknowledged  The number of acknowledged transactions.
 * @property {number} blocks
 * @property {number} longestGapMs  The longest time without a new block.
 * @property {number} seconds
 * @property {Record<string, number>} refusals  How often each error message was returned.
 */

/** @param {Run} run @returns {Promise<Result>} */
async function runScenario({ scenario: name, seed, otento, folder, short }) {
    const scenario = scenarios[name];
    const began = performance.now();
    const seconds = () => Math.round((performance.now() - began) / 100) / 10;
    const log = (/** @type {string} */ text) => console.log(`${seconds().toFixed(1).padStart(6)} s  ${text}`);

    const findings = new Findings();
    const random = new Random(seed);
    const cluster = new Cluster({ otento, folder, nodes: scenario.nodes ?? 3, flags: scenario.flags ?? [],
        expect: scenario.expect ?? 0,
        disk: (root) => scenario.disk && mountDisk(join(root, scenario.disk.under ?? ''), scenario.disk.size) });
    process.stdin.on('end', () => cluster.stop().finally(() => process.exit(1))).resume();
    if (scenario.preload) preload(cluster, scenario.preload);
    // A separate generator keeps the scenario's choices independent of the clients' speed.
    const users = new Random(~seed);
    const load = new Load(cluster, users, { rate: scenario.rate ?? RATE, heavy: scenario.heavy ?? 0 });
    const watch = new Watch(cluster, users, findings);
    const members = cluster.ids.slice(0, scenario.expect ?? cluster.ids.length);
    const context = new ScenarioContext({ cluster, load, watch, findings, random, log, short, members,
        under: scenario.disk?.under ?? '' });
    try {
        await runUntilAborted(async () => {
            if (!scenario.startsEmpty) {
                cluster.publishAddresses(members);
                context.start(...members);
                await context.ready(...members);
                await load.start(1);
                await context.progress();
            }
            await scenario.run(context);
        });
        context.close();
        await load.stop();
        log('verifying');
        await verify({ cluster, load, watch, findings }, context, context.timeoutSeconds);
        for (const { node, signal, code, lastLine } of cluster.crashes.filter((one) => !context.isAllowedExit(one))) {
            findings.add('accident', `${node.name} exited unexpectedly, ${signal ?? `code ${code}`}: ${lastLine}`);
        }
    } finally {
        context.close();
        await Promise.all([load.stop(), watch.stop()]);
        await cluster.stop();
    }
    return { scenario: name, seed, broken: findings.summary(), findings: findings.lines(),
        acknowledged: load.acknowledged().length,
        blocks: watch.head, longestGapMs: Math.round(watch.longestGap), seconds: seconds(),
            refusals: Object.fromEntries(load.refusals) };
}

/** @param {() => Promise<void>} body */
async function runUntilAborted(body) {
    try {
        await body();
    } catch (error) {
        if (!(error instanceof ScenarioAborted)) throw error;
    }
}

const run = /** @type {Run} */ (JSON.parse(process.argv[2]));
const result = await runScenario(run);
writeFileSync(join(run.folder, 'result.json'), JSON.stringify(result, null, 2) + '\n');
process.exit(0);
