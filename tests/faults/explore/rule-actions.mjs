// Actions that change the chain's rules, and mistakes in which an operator names a wrong source.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../wait.mjs';
import { Violation } from './cluster.mjs';
import { runArchiver } from './data-actions.mjs';
import { Node } from './node.mjs';
import { CONVERGENCE_SECONDS } from './operator.mjs';

const FORKS = ['cancun', 'prague', 'osaka'];
/** How long a node with a wrong configuration is given to become ready. */
const MISTAKE_SECONDS = 6;

/** @typedef {import('../random.mjs').Random} Random */
/** @typedef {import('./operator.mjs').Operator} Operator */

/** Waits until a block under `fork` is on every member and in the archive. @param {Operator} operator @param {string} fork */
async function awaitFork(operator, fork) {
    const { cluster, observer } = operator;
    const inForce = async () => (await Promise.all(cluster.members.map((node) => node.rpc.call('otento_forks')))).every((one) => one.fork === fork);
    if (!await until(inForce, CONVERGENCE_SECONDS)) throw new Violation(`${fork} was scheduled, but does not take effect`);
    const { head } = observer;
    await until(async () => observer.head > head + 2, CONVERGENCE_SECONDS);
    await runArchiver(operator, '--once');
    operator.fork = fork;
}

/** Activates the next fork with `otento fork`, in half of the cases after cancelling it once. @param {Operator} operator @param {Random} random */
async function recordFork(operator, random) {
    const { cluster } = operator;
    const fork = FORKS[FORKS.indexOf(operator.fork) + 1];
    if (!fork) return;
    await operator.converge();
    const { url } = random.pick(cluster.members);
    const schedule = ['fork', 'schedule', url, '--fork', fork];
    await operator.insist(`planning ${fork}`, () => cluster.otento([...schedule, '--now']));
    if (random.below(2) === 0) {
        await cluster.otento([...schedule, ...(operator.fork ? ['--at', '2400-01-01'] : ['--at-block', '1000000']), '--confirm']);
        await cluster.otento(['fork', 'cancel', url]);
    }
    operator.log(`activating ${fork}`);
    await cluster.otento([...schedule, '--now', '--confirm']);
    await awaitFork(operator, fork);
}

/** Schedules Osaka with `init` on one node after another, and then adds a node with the original file. @param {Operator} operator */
async function forkByFile(operator) {
    const { cluster } = operator;
    if (cluster.configuration.imported || operator.fork !== 'prague') return;
    await operator.converge();
    const outdated = cluster.createNode();
    await cluster.initialize(outdated);
    const genesis = JSON.parse(readFileSync(join(cluster.members[0].datadir, 'geth/genesis.json'), 'utf8'));
    genesis.config.osakaTime = Math.floor(Date.now() / 1000) + 3 * cluster.members.length;
    writeFileSync(cluster.genesis, JSON.stringify(genesis));
    operator.log(`scheduling osaka for ${genesis.config.osakaTime} with the genesis file`);
    for (const node of cluster.members) {
        await node.stop('SIGTERM');
        node.backup = '';
        // The manual's remedy for a node that has missed the time.
        const { succeeded } = await cluster.tryOtento(['--datadir', node.datadir, 'init', cluster.genesis]);
        cluster.start(node, succeeded ? [] : ['--genesis', cluster.genesis]);
    }
    await operator.converge();
    await awaitFork(operator, 'osaka');
    if (cluster.etcdKey || cluster.configuration.permissioned) return;

    operator.log(`adding ${outdated.name} with the original genesis file`);
    await operator.insist('raft_addLearner', (leader) => operator.change(leader, 'raft_addLearner', outdated.enode));
    cluster.startWithCurrentContacts(outdated);
    await until(async () => (await outdated.readiness()).ready, MISTAKE_SECONDS);
    if ((await outdated.readiness()).ready) await cluster.tryOtento(['archive', '--once', '--from', outdated.url, '--to', cluster.archive]);
    if (!readFileSync(join(cluster.archive, 'rules.json'), 'utf8').includes('osakaTime')) throw new Violation('the archive has forgotten osaka');
    await outdated.stop('SIGKILL');
    await operator.insist('removing the learner', (leader) => operator.removeMember(leader, outdated));
}

/** Returns the archive of another ledger, which has a later generation. @param {Operator} operator */
async function createForeignArchive({ cluster }) {
    const node = new Node(`foreign${Date.now()}`, cluster.folder, cluster.network, cluster.program);
    const [genesis, archive] = [`${node.datadir}.genesis`, `${node.datadir}.archive`];
    writeFileSync(genesis, JSON.stringify({ config: { chainId: 77, otento: {} }, gasLimit: '0x1000000', alloc: {} }));
    await cluster.otento(['--datadir', node.datadir, 'init', genesis]);
    writeFileSync(join(node.datadir, 'geth/generation'), `${2 * Date.now()}\n`);
    node.start(['--http.api', 'eth,raft,otento', '--bootstrap-expect', '1']);
    await until(async () => (await node.readiness()).ready, CONVERGENCE_SECONDS);
    await cluster.otento(['archive', '--once', '--from', node.url, '--to', archive]);
    await node.stop('SIGKILL');
    return archive;
}

/** Imports a helper of the end-to-end tests, which have no type annotations. @param {string} name */
const importHelper = (name) => import(new URL(`../../e2e/support/attest/${name}.mjs`, import.meta.url).href);

/** @type {Record<string, import('./actions.mjs').Action>} */
export const ruleActions = {
    fork: { about: "records the next fork, or the switch from GoQuorum's rules, in the ledger", weight: 2, run: recordFork },
    'file-fork': { about: 'schedules a fork with the genesis file, and then adds a node with the old file', weight: 2, run: forkByFile },
    foreign: {
        about: "starts a member with another ledger's archive, and then corrects the flag",
        weight: 1,
        async run(operator, random) {
            const { cluster } = operator;
            if (cluster.etcdKey) return;
            const archive = await createForeignArchive(operator);
            await operator.converge();
            const node = random.pick(cluster.members);
            operator.log(`starting ${node.name} with a foreign archive`);
            await node.stop('SIGTERM');
            cluster.start(node, ['--archive', archive]);
            if (!await until(async () => node.exitMessage.includes('another ledger'), MISTAKE_SECONDS)) {
                throw new Violation(`${node.name} accepts another ledger's archive: ${(await node.readiness()).reason}`);
            }
            cluster.start(node);
        },
    },
    attest: {
        about: 'publishes a checkpoint that a witness cosigns, and checks what it attests',
        weight: 1,
        async run(operator) {
            const { cluster, observer } = operator;
            await operator.converge();
            const [{ AttestedLog }, { Witness }] = await Promise.all(['log', 'witness'].map(importHelper));
            const dir = join(cluster.folder, `log${Date.now()}`);
            mkdirSync(dir);
            const witness = await Witness.create(join(dir, 'witness'));
            const log = await AttestedLog.create({ otento: cluster.program, dir, urls: cluster.members.map((node) => node.url), witnesses: [witness] });
            const { head } = observer;
            await cluster.otento([...log.publisherArguments(), '--once', '--attest.timeout', '30s']);
            await witness.close();
            const verified = JSON.parse(await cluster.otento(['archive', 'verify', log.archive, '--policy', log.policy, '--json']));
            observer.compare('the attested archive', { number: verified.number, hash: verified.head });
            if (verified.checkpoint.size <= head) throw new Violation(`the checkpoint has ${verified.checkpoint.size} blocks, but not block ${head}`);
        },
    },
};
