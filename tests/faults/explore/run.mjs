// One run of the explorer. main.mjs starts it in its own namespaces, so all its processes end when it exits.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Random } from '../random.mjs';
import { until } from '../wait.mjs';
import { actions } from './actions.mjs';
import { Cluster, Violation } from './cluster.mjs';
import { runArchiver } from './data-actions.mjs';
import { Observer } from './observer.mjs';
import { CONVERGENCE_SECONDS, Operator } from './operator.mjs';
import { upgrade } from './process-actions.mjs';
import { Traffic } from './traffic.mjs';

const STEP_PAUSE_MAX_MS = 1200;

/**
 * @typedef {object} Run
 * @property {string} folder
 * @property {string} otento
 * @property {string} previous  The program of the previous release, or an empty string.
 * @property {import('./plan.mjs').Configuration} configuration
 * @property {import('./plan.mjs').Step[]} steps
 */

/**
 * @typedef {object} Result
 * @property {string} violation  Empty if the run passed.
 * @property {number} stepsRun
 * @property {number} blocks
 * @property {number} seconds
 */

const run = /** @type {Run} */ (JSON.parse(process.argv[2]));
const cluster = new Cluster(run);
const traffic = new Traffic(cluster.nodes);
const observer = new Observer(cluster.nodes, finish);
const operator = new Operator(cluster, traffic, observer, log);
let stepsRun = 0;

/** @param {string} text */
function log(text) { console.log(`${new Date().toISOString().slice(11, 23)}  ${text}`); }

/** Writes the result and exits. @param {string} violation */
function finish(violation) {
    log(violation || 'passed');
    /** @type {Result} */
    const result = { violation, stepsRun, blocks: observer.head, seconds: Math.round(performance.now() / 1000) };
    writeFileSync(join(run.folder, 'result.json'), `${JSON.stringify(result, null, 2)}\n`);
    process.exit(0);
}

/** Upgrades the remaining nodes of the previous release one after another. */
async function finishUpgrade() {
    for (const node of cluster.members.filter((member) => member.program !== cluster.program)) {
        await upgrade(operator, node);
        await operator.converge();
    }
}

/** Checks that the cluster converges, adds blocks again, and has lost nothing. */
async function verify() {
    await operator.converge();
    const { head } = observer;
    const acknowledged = traffic.acknowledged.size;
    if (!await until(async () => observer.head > head && traffic.acknowledged.size > acknowledged, CONVERGENCE_SECONDS)) {
        throw new Violation(`all nodes are ready, but no new transaction gets into a block after block ${head}`);
    }
    await traffic.stop();
    await operator.verifyChain();
    await runArchiver(operator, '--once');
    await cluster.otento(['archive', 'verify', cluster.archive]);
}

process.stdin.on('end', () => process.exit(1)).resume();
try {
    await cluster.bootstrap();
    await operator.converge();
    await traffic.start(await operator.leader());
    for (const { action, seed } of run.steps) {
        const random = new Random(seed);
        await sleep(random.between(0, STEP_PAUSE_MAX_MS));
        log(`step ${++stepsRun}, ${action}:${seed}`);
        if (!actions[action].withPreviousRelease) await finishUpgrade();
        await actions[action].run(operator, random);
    }
    await verify();
    finish('');
} catch (error) {
    if (!(error instanceof Violation)) console.error(error);
    finish(/** @type {Error} */ (error).message);
}
