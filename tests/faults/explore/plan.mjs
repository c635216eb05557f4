// Draws the configuration of a cluster and a sequence of operator actions from a seed.
import { Random } from '../random.mjs';
import { actions } from './actions.mjs';
import { fleetActions } from './fleet-actions.mjs';

const STEP_COUNT = 8;

/**
 * @typedef {object} Configuration
 * @property {boolean} etcd  The cluster starts with etcd ordering.
 * @property {boolean} permissioned  A new chain keeps its permissions on the ledger, an imported one in permissioned-nodes.json.
 * @property {boolean} imported  The chain was imported from GoQuorum.
 * @property {boolean} pruned  Nodes keep few old states and few log entries, so that a returning node must fetch the state.
 * @property {boolean} joinToken  Nodes join with a token instead of waiting for `raft_addPeer`.
 * @property {boolean} previousRelease  The nodes start on the previous release.
 * @property {boolean} snapshots  The archive has snapshots, and new nodes take part before they have their history.
 * @property {boolean} fleet  otento-fleet runs the nodes. The run has its own actions, and ignores the other properties.
 */

/**
 * One action. Its choices, such as the node, come from its own seed, so that they stay the same when other steps are removed.
 * @typedef {{ action: string, seed: number }} Step
 */

/**
 * @param {number} seed
 * @returns {{ configuration: Configuration, steps: Step[] }}
 */
export function drawPlan(seed) {
    const random = new Random(seed);
    const configuration = {
        etcd: random.below(3) === 0,
        permissioned: random.below(3) === 0,
        imported: random.below(3) === 0,
        pruned: random.below(2) === 0,
        joinToken: random.below(3) !== 0,
        previousRelease: random.below(4) === 0,
        snapshots: random.below(2) === 0,
        fleet: random.below(10) === 0,
    };
    const weighted = Object.entries(configuration.fleet ? fleetActions : actions).flatMap(([name, { weight }]) => Array(weight).fill(name));
    const steps = Array.from({ length: STEP_COUNT }, () => ({ action: random.pick(weighted), seed: random.below(1000) }));
    return { configuration, steps };
}

/** @param {Configuration} configuration */
export function describeConfiguration({ etcd, permissioned, imported, pruned, joinToken, previousRelease, snapshots, fleet }) {
    if (fleet) return 'fleet';
    return [etcd ? 'etcd' : 'Raft', imported ? 'imported chain' : 'new chain', permissioned && 'permissioned', pruned && 'pruned',
        joinToken && 'join token', snapshots && 'snapshots', previousRelease && 'previous release'].filter(Boolean).join(', ');
}

/** Returns the steps in the form that `--steps` takes. @param {Step[]} steps */
export const formatSteps = (steps) => steps.map(({ action, seed }) => `${action}:${seed}`).join(',');

/**
 * Parses the value of `--steps`, and throws if a step is not ACTION or ACTION:NUMBER.
 * @param {string} text
 * @returns {Step[]}
 */
export function parseSteps(text) {
    return text.split(',').filter(Boolean).map((step) => {
        const [, action = '', seed = '0'] = /^([a-z-]+)(?::(\d+))?$/.exec(step.trim()) ?? [];
        const names = Object.keys({ ...actions, ...fleetActions });
        if (!names.includes(action)) {
            throw new Error(`'${step}' is not a step. Write ACTION or ACTION:NUMBER with one of: ${names.join(', ')}`);
        }
        return { action, seed: Number(seed) };
    });
}

/**
 * Removes steps for as long as the sequence still fails. It tries halves first, then smaller parts down to single steps.
 * @param {Step[]} steps  A sequence that fails.
 * @param {(steps: Step[]) => Promise<boolean>} fails
 * @param {number} attempts  The most calls of `fails`.
 */
export async function shorten(steps, fails, attempts) {
    let shortest = steps;
    let left = attempts;
    for (let size = steps.length >> 1; size > 0; size >>= 1) {
        for (let from = 0; from < shortest.length && shortest.length > 1 && left > 0; left--) {
            const candidate = shortest.toSpliced(from, size);
            if (candidate.length > 0 && await fails(candidate)) shortest = candidate;
            else from += size;
        }
    }
    return shortest;
}
