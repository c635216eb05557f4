// One run of the explorer on a fleet. The clients use the balancer. main.mjs starts it in its own namespaces.
import { execFile } from 'node:child_process';
import { chmodSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Random } from '../random.mjs';
import { Rpc } from '../rpc.mjs';
import { until } from '../wait.mjs';
import { fleetActions } from './fleet-actions.mjs';
import { CONVERGENCE_SECONDS } from './operator.mjs';
import { Traffic } from './traffic.mjs';

const run = /** @type {import('./run.mjs').Run} */ (JSON.parse(process.argv[2]));
const dir = join(run.folder, 'fleet');
/** @param {string} program @param {string[]} words */
const execute = async (program, words) => (await promisify(execFile)(program, words, { timeout: 120_000 })).stdout;
/** @param {string} url */
const rpcAt = (url) => Object.assign(new Rpc(''), { base: url });

/** @type {import('./fleet-actions.mjs').FleetOperator} */
const operator = {
    dir,
    fork: 'prague',
    fleet: async (command, ...words) =>
        JSON.parse(await execute(join(dirname(run.otento), 'otento-fleet'), [command, '--dir', dir, '--json', ...words])),
    otento: (...words) => execute(run.otento, words),
    async nodes() {
        let problem = '';
        const settled = await until(async () => {
            const { nodes } = await operator.fleet('status');
            for (const { name, rpc } of nodes) {
                problem = `${name} is not in sync`;
                const { reason } = JSON.parse((await rpcAt(rpc).get('/readyz')).text);
                const { fork } = await rpcAt(rpc).call('otento_forks');
                problem = `${name} is at the fork ${fork}, and reports: ${reason}`;
                if (reason !== 'in sync' || fork !== operator.fork) return null;
            }
            return nodes;
        }, CONVERGENCE_SECONDS);
        if (!settled) throw new Error(`the fleet does not settle: ${problem}`);
        return settled;
    },
};

/** Returns a program that is `otento`, except that a new ledger starts at Prague, so that a fork is left to schedule. */
function programWithPrague() {
    const path = join(run.folder, 'otento');
    writeFileSync(path, `#!/bin/sh\n[ "$1" = devnet ] || exec '${run.otento}' "$@"\n`
        + `'${run.otento}' "$@" && sed -i 's/"freeGas"/"fork": "prague", &/' '${dir}/genesis.json'\n`);
    chmodSync(path, 0o755);
    return path;
}

/** @type {import('./run.mjs').Result} */
const result = { violation: '', stepsRun: 0, blocks: 0, seconds: 0 };
process.stdin.on('end', () => process.exit(1)).resume();
try {
    await execute('ip', ['link', 'set', 'lo', 'up']);
    const { balancer } = await operator.fleet('up', '--binary', programWithPrague(), '--page', 'none', '--drain-seconds', '1');
    const endpoint = /** @type {import('./node.mjs').Node} */ ({ name: 'the balancer', running: true, rpc: rpcAt(balancer) });
    const traffic = new Traffic([endpoint]);
    await traffic.start(endpoint);
    for (const { action, seed } of run.steps) {
        const random = new Random(seed);
        await sleep(random.between(0, 1200));
        console.log(`step ${++result.stepsRun}, ${action}:${seed}`);
        await fleetActions[action].run(operator, random);
    }
    const nodes = await operator.nodes();
    await traffic.stop();
    for (const { name, rpc } of nodes) {
        const complete = async () =>
            (await rpcAt(rpc).callAll([...traffic.acknowledged.keys()].map((hash) => ['eth_getTransactionReceipt', [hash]]))).every(Boolean);
        if (traffic.acknowledged.size === 0) throw new Error('the balancer has accepted no transaction');
        if (!await until(complete, CONVERGENCE_SECONDS)) throw new Error(`${name} lacks an acknowledged transaction`);
        result.blocks = Number(await rpcAt(rpc).call('eth_blockNumber'));
    }
} catch (error) {
    result.violation = /** @type {Error} */ (error).message;
}
result.seconds = Math.round(performance.now() / 1000);
writeFileSync(join(run.folder, 'result.json'), `${JSON.stringify(result, null, 2)}\n`);
process.exit(0);
