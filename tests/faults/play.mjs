// Runs one scenario: starts a cluster and its load, injects the faults, and verifies the result. main.mjs starts this
// script in new namespaces. It exits when its standard input closes.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Chance } from './chance.mjs';
import { Cluster } from './cluster.mjs';
import { mountDisk } from './disks.mjs';
import { Findings } from './findings.mjs';
import { judge } from './judge.mjs';
import { Load } from './load.mjs';
import { preload } from './preload.mjs';
import { scenarios } from './scenarios.mjs';
import { GivenUp, Stage } from './stage.mjs';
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
async function play({ scenario: name, seed, otento, folder, short }) {
    const scenario = scenarios[name];
    const began = performance.now();
    const seconds = () => Math.round((performance.now() - began) / 100) / 10;
    const say = (/** @type {string} */ text) => console.log(`${seconds().toFixed(1).padStart(6)} s  ${text}`);

    const findings = new Findings();
    const chance = new Chance(seed);
    const cluster = new Cluster({ otento, folder, nodes: scenario.nodes ?? 3, flags: scenario.flags ?? [],
        expect: scenario.expect ?? 0,
        disk: (root) => scenario.disk && mountDisk(join(root, scenario.disk.under ?? ''), scenario.disk.size) });
    process.stdin.on('end', () => cluster.stop().finally(() => process.exit(1))).resume();
    if (scenario.preload) preload(cluster, scenario.preload);
    // A separate generator keeps the scenario's choices independent of the clients' speed.
    const users = new Chance(~seed);
    const load = new Load(cluster, users, { rate: scenario.rate ?? RATE, heavy: scenario.heavy ?? 0 });
    const watch = new Watch(cluster, users, findings);
    const members = cluster.ids.slice(0, scenario.expect ?? cluster.ids.length);
    const stage = new Stage({ cluster, load, watch, findings, chance, say, short, members, under: scenario.disk?.under ?? '' });
    try {
        await unlessGivenUp(async () => {
            if (!scenario.unfounded) {
                cluster.name(members);
                stage.start(...members);
                await stage.ready(...members);
                await load.start(1);
                await stage.progress();
            }
            await scenario.play(stage);
        });
        stage.close();
        await load.stop();
        say('verifying');
        await judge({ cluster, load, watch, findings }, stage, stage.patience);
        for (const { node, signal, code, said } of cluster.accidents.filter((one) => !stage.isExcused(one))) {
            findings.add('accident', `${node.name} exited unexpectedly, ${signal ?? `code ${code}`}: ${said}`);
        }
    } finally {
        stage.close();
        await Promise.all([load.stop(), watch.stop()]);
        await cluster.stop();
    }
    return { scenario: name, seed, broken: findings.summary(), findings: findings.lines(), acknowledged: load.acknowledged().length,
        blocks: watch.head, longestGapMs: Math.round(watch.longestGap), seconds: seconds(), refusals: Object.fromEntries(load.refusals) };
}

/** @param {() => Promise<void>} scene */
async function unlessGivenUp(scene) {
    try {
        await scene();
    } catch (error) {
        if (!(error instanceof GivenUp)) throw error;
    }
}

const run = /** @type {Run} */ (JSON.parse(process.argv[2]));
const result = await play(run);
writeFileSync(join(run.folder, 'result.json'), JSON.stringify(result, null, 2) + '\n');
process.exit(0);
