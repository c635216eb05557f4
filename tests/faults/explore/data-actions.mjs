// Actions that lose, copy and restore data.
import { cpSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { CHAIN_ID, INITIAL_SIZE, Violation } from './cluster.mjs';

/** How long the machines of a replaced cluster run again. */
const OLD_MACHINES_MS = 4000;

/** @typedef {import('../random.mjs').Random} Random */
/** @typedef {import('./node.mjs').Node} Node */
/** @typedef {import('./operator.mjs').Operator} Operator */

/** Runs `otento archive` on the leader. @param {Operator} operator @param {'--once' | '--repair'} mode */
export async function runArchiver(operator, mode) {
    const { cluster } = operator;
    await operator.insist(`otento archive ${mode}`, (leader) =>
        cluster.otento(['archive', mode, '--from', leader.url, '--to', cluster.archive,
            ...(cluster.configuration.snapshots && mode === '--once' ? ['--snapshot-bytes', '1'] : [])]));
    const { number, hash } = JSON.parse(await cluster.otento(['archive', 'head', cluster.archive, '--json']));
    operator.observer.compare('the archive', { number, hash });
    operator.archivedHead = number;
    operator.log(`the archive ends at block ${number}`);
}

/**
 * Kills all members and stops the clients. From here on, only the blocks up to `kept` are guaranteed.
 * @param {Operator} operator
 * @param {number} kept
 */
async function loseCluster({ cluster, traffic, observer }, kept) {
    await cluster.stopAll('SIGKILL');
    await traffic.stop();
    traffic.acknowledged.clear();
    // With etcd ordering, the log has the blocks that the archive lacks.
    if (!cluster.etcdKey) observer.discardAbove(kept);
}

/**
 * Waits for the new cluster, and checks in half of the cases that the old machines serve nothing when they start again.
 * @param {Operator} operator
 * @param {Random} random
 * @param {Node[]} oldMachines
 */
async function resume(operator, random, oldMachines) {
    const { cluster } = operator;
    await operator.converge();
    await operator.traffic.start(await operator.leader());
    if (cluster.etcdKey || random.below(2) === 0) return;
    await runArchiver(operator, '--once');
    operator.log(`starting the old machines ${oldMachines.map((node) => node.name).join(', ')}`);
    for (const node of oldMachines) cluster.start(node);
    await sleep(OLD_MACHINES_MS);
    // An old machine that joins the new cluster with the token is a legitimate member. The observer has checked its chain.
    const leader = await operator.leader();
    for (const node of oldMachines) {
        if (!await operator.findEntry(leader, node) && (await node.readiness()).ready) {
            throw new Violation(`${node.name} of the replaced cluster is ready`);
        }
    }
    // Those that have joined may vote by now, so stopping them together could take away the majority.
    for (const node of oldMachines) {
        await operator.insist(`removing ${node.name}`, (current) => operator.removeMember(current, node));
        await node.stop('SIGKILL');
    }
    await operator.converge();
}

/** Replaces all members by nodes that are restored from the archive. @param {Operator} operator @param {Random} random */
async function restoreCluster(operator, random) {
    const { cluster } = operator;
    const oldMachines = cluster.members;
    cluster.members = Array.from({ length: INITIAL_SIZE }, () => cluster.createNode());
    // The ledger's permissions list only the old keys, and nobody can approve new ones before the ledger runs.
    if (cluster.permissionsOnLedger) cluster.members.forEach((node, i) => node.takeKeyOf(oldMachines[i]));
    operator.log(`restoring ${cluster.members.map((node) => node.name).join(', ')}`);
    await Promise.all(cluster.members.map((node) => cluster.otento(['restore', '--from', cluster.archive, '--datadir', node.datadir])));
    for (const node of cluster.members) cluster.startWithCurrentContacts(node);
    await resume(operator, random, cluster.permissionsOnLedger ? [] : oldMachines);
}

/** Deletes a block file, checks that `restore` notices, and repairs the archive. @param {Operator} operator @param {Random} random */
async function damageArchive(operator, random) {
    const { cluster } = operator;
    const folder = join(cluster.archive, 'blocks');
    const name = random.pick(readdirSync(folder).sort());
    operator.log(`deleting ${name} from the archive`);
    rmSync(join(folder, name));
    const datadir = join(cluster.folder, 'trial');
    rmSync(datadir, { recursive: true, force: true });
    const { succeeded } = await cluster.tryOtento(['restore', '--from', cluster.archive, '--datadir', datadir, '--execute-all']);
    if (succeeded) throw new Violation(`otento restore succeeds although ${name} is missing`);
    await runArchiver(operator, '--repair');
}

/** @type {Record<string, import('./actions.mjs').Action>} */
export const dataActions = {
    wipe: {
        about: "deletes a node's data, with or without its key",
        weight: 3,
        async run(operator, random) {
            const { cluster } = operator;
            const node = random.pick(cluster.members);
            const keepKey = random.below(2) === 0;
            await operator.prepareDiskLoss(node);
            operator.log(`wiping ${node.name}, which ${keepKey ? 'keeps' : 'loses'} its key`);
            await node.stop('SIGKILL');
            node.wipe({ keepKey });
            await cluster.initialize(node);
            cluster.startWithCurrentContacts(node);
        },
    },
    backup: {
        about: "copies a node's data directory, or puts an earlier copy back",
        weight: 3,
        async run(operator, random) {
            const { cluster } = operator;
            const node = cluster.members.find((member) => member.backup) ?? random.pick(cluster.members);
            if (node.backup) await operator.prepareDiskLoss(node);
            operator.log(node.backup ? `restoring the backup of ${node.name}` : `backing up ${node.name}`);
            await node.stop('SIGTERM');
            const [from, to] = node.backup ? [node.backup, node.datadir] : [node.datadir, `${node.datadir}.backup`];
            rmSync(to, { recursive: true, force: true });
            cpSync(from, to, { recursive: true, filter: (path) => !path.endsWith('.ipc') });
            node.backup = node.backup ? '' : to;
            cluster.start(node);
        },
    },
    archive: {
        about: 'archives the chain, and may damage and repair the archive',
        weight: 2,
        async run(operator, random) {
            await runArchiver(operator, '--once');
            if (random.below(2) === 0) await damageArchive(operator, random);
        },
    },
    restore: {
        about: 'loses all nodes and restores new ones from the archive',
        weight: 1,
        async run(operator, random) {
            if (operator.cluster.permissionsOnLedger) await operator.converge();
            await runArchiver(operator, '--once');
            await sleep(random.between(0, 1000));
            await loseCluster(operator, operator.archivedHead);
            await restoreCluster(operator, random);
        },
    },
    recover: {
        about: 'loses all nodes but one, which may be behind the archive, and recovers from it or restores',
        weight: 2,
        async run(operator, random) {
            const { cluster } = operator;
            if (cluster.etcdKey) return;
            await operator.converge();
            const survivor = random.pick(cluster.members);
            const behind = random.below(2) === 0;
            if (!behind) await runArchiver(operator, '--once');
            await sleep(500);
            const head = Number(await survivor.rpc.call('eth_blockNumber'));
            await survivor.stop('SIGKILL');
            await sleep(random.between(500, 1500));
            if (behind) await runArchiver(operator, '--once');
            await loseCluster(operator, Math.max(head, operator.archivedHead));

            const { succeeded, stderr } = await cluster.tryOtento(
                ['--datadir', survivor.datadir, 'recover', '--archive', cluster.archive, '--yes', `${CHAIN_ID}`]);
            operator.log(`recover on ${survivor.name}, at block ${head} or later: ${succeeded ? 'done' : stderr.trim().split('\n').at(-1)}`);
            if (!succeeded && !/otento restore/.test(stderr)) throw new Violation(`otento recover failed: ${stderr.trim()}`);
            if (!succeeded) {
                operator.observer.discardAbove(operator.archivedHead);
                await restoreCluster(operator, random);
                return;
            }
            const oldMachines = cluster.members.filter((node) => node !== survivor);
            cluster.members = [survivor];
            while (cluster.members.length < INITIAL_SIZE) cluster.members.push(cluster.createNode());
            await Promise.all(cluster.members.slice(1).map((node) => cluster.initialize(node)));
            for (const node of cluster.members) cluster.startWithCurrentContacts(node);
            await resume(operator, random, oldMachines);
        },
    },
};
