// Actions that switch between Raft and etcd, and that make etcd lose its data.
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../wait.mjs';
import { Violation } from './cluster.mjs';
import { CONVERGENCE_SECONDS } from './operator.mjs';

/** How many blocks the ledger gains between a backup of etcd and its restore. */
const BLOCKS_AFTER_BACKUP = 10;

/** Waits until every member has some more blocks than the cluster has now. @param {import('./operator.mjs').Operator} operator */
async function waitForNewBlocks({ cluster, observer }) {
    const wanted = observer.head + BLOCKS_AFTER_BACKUP;
    for (const node of cluster.members) {
        if (!await until(async () => Number(await node.rpc.call('eth_blockNumber')) >= wanted, CONVERGENCE_SECONDS)) {
            throw new Violation(`${node.name} does not reach block ${wanted}: ${(await node.readiness()).reason}`);
        }
    }
}

/** @type {Record<string, import('./actions.mjs').Action>} */
export const orderingActions = {
    switch: {
        about: 'switches between Raft and etcd, possibly with a node that is behind or with a key that was used before',
        weight: 3,
        async run(operator, random) {
            const { cluster } = operator;
            await operator.converge();
            await waitForNewBlocks(operator);
            if (random.below(2) === 0) {
                await random.pick(cluster.members).stop('SIGKILL');
                await sleep(1000);
            }
            await cluster.stopAll(random.pick(['SIGTERM', 'SIGKILL']));
            if (cluster.etcdKey) cluster.etcdKey = '';
            else if (cluster.usedKeys.length > 0 && random.below(2) === 0) cluster.etcdKey = random.pick(cluster.usedKeys);
            else await cluster.useNewEtcdKey();
            operator.log(`starting all nodes with ${cluster.etcdKey ? `the etcd key ${cluster.etcdKey}` : 'Raft'}`);
            for (const node of cluster.members) cluster.startWithCurrentContacts(node);
            await operator.converge();
        },
    },
    etcd: {
        about: 'restarts etcd, empties it or restores it from a backup, under running nodes',
        weight: 3,
        async run(operator, random) {
            const { etcd, etcdKey } = operator.cluster;
            if (!etcdKey) return;
            const fault = random.pick(['restart', 'empty', 'restore']);
            operator.log(`etcd: ${fault}`);
            if (fault === 'restart') {
                await etcd.kill();
                await etcd.start();
                return;
            }
            // The guarantee requires that the nodes run and are newer than the backup.
            await operator.converge();
            if (fault === 'restore') await etcd.backUp();
            await waitForNewBlocks(operator);
            await etcd.loseData({ fromBackup: fault === 'restore' });
            await sleep(2000);
            await operator.converge();
        },
    },
};
