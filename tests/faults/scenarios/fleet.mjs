// Scenarios in which nodes bootstrap, join and leave by themselves, with the same command line for every start.
import { Fleet } from '../fleet.mjs';
import { LinkFaults } from '../link-faults.mjs';

/** @typedef {import('../context.mjs').ScenarioContext} ScenarioContext */

/** @typedef {'disk' | 'restart' | 'deaf' | 'none'} Fault */

/** @type {Fault[]} */
const FAULTS = ['disk', 'restart', 'deaf', 'none'];

/** @type {import('../scenarios.mjs').Scenarios} */
export const fleet = {
    founding: {
        about: 'Four empty nodes start in any order, with restarts, lost disks and packet loss. Exactly one cluster forms.',
        expect: 3,
        nodes: 4,
        startsEmpty: true,
        async run(s) {
            const nodes = new Fleet(s);
            s.members = s.ids;
            s.cluster.publishAddresses(s.ids);
            await s.load.start();
            // Bootstrapping needs a response from every listed node, so no chain exists before the last one starts.
            const order = s.random.shuffle(s.ids);
            for (const [i, id] of order.entries()) {
                await s.runFor(i > 0 ? s.random.between(0, 10) : 0);
                s.start(id);
                s.log(`node${id} starts`);
                if (i < order.length - 1) await disturb(s, s.random.pick(order.slice(0, i + 1)), s.random.pick(FAULTS));
            }
            // From here on the cluster may exist at any moment. It tolerates the loss of one disk.
            let emptied = 0;
            for (const fault of s.random.shuffle(FAULTS)) {
                await s.runFor(s.random.between(0, 4));
                const victim = s.random.pick(s.ids);
                if (fault === 'disk') emptied = victim;
                await disturb(s, victim, fault);
            }
            await s.runFor(s.random.between(0, 4));
            s.heal();
            await nodes.waitForBootstrap(emptied);
            await nodes.reportLostMembers();
            await s.ready(...s.ids);
            await nodes.waitForMembership(3);
            await s.progress();
        },
    },

    replacement: {
        about: 'A voter loses its disk and is reported as failed. A new node replaces it, and the time is printed.',
        expect: 3,
        nodes: 4,
        async run(s) {
            const nodes = new Fleet(s);
            await nodes.shortenStabilization();
            for (const who of s.rounds(['follower', 'leader', 'follower'])) {
                const victim = who === 'leader' ? await s.leader() : await s.follower();
                const raftId = await nodes.raftId(victim);
                const successor = nodes.addNode();
                const began = performance.now();
                await nodes.lose(victim);
                await nodes.report(raftId);
                await s.ready(successor);
                await nodes.waitForMembership(3);
                const seconds = ((performance.now() - began) / 1000).toFixed(1);
                s.log(`the ${who}, node${victim}, was replaced by node${successor} within ${seconds} s`);
                await s.progress();
                await s.expectAcknowledgedMined();
            }
        },
    },

    renewal: {
        about: 'Every node in turn is replaced: a new node joins, and then the old one leaves.',
        expect: 3,
        nodes: 4,
        async run(s) {
            const nodes = new Fleet(s);
            await nodes.shortenStabilization();
            for (const old of s.random.shuffle(s.members)) {
                const successor = nodes.addNode();
                await s.ready(successor);
                await nodes.retire(old);
                await nodes.waitForMembership(3);
                s.log(`node${old} was exchanged for node${successor}`);
                await s.progress();
                await s.expectAcknowledgedMined();
            }
        },
    },

    recovery: {
        about: 'A majority of voters is lost. The survivor continues after `otento recover`, and the others rejoin it.',
        expect: 3,
        async run(s) {
            const nodes = new Fleet(s);
            await nodes.shortenStabilization();
            for (const _ of s.rounds([1, 2])) {
                const survivor = s.random.pick(s.members);
                const lost = s.others(survivor);
                const lags = s.random.pick([true, false]);
                if (lags) s.cut([survivor], lost);
                await s.runFor(lags ? 5 : 0);
                await s.end(lost);
                s.heal();
                const emptied = s.random.pick([[], [], [s.random.pick(lost)]]);
                s.log(`node${survivor} survives${lags ? ' without the newest blocks' : ''}; lost disks: ${emptied.length}`);
                await s.load.stop();
                const left = await s.holdings(survivor);
                await s.end([survivor], s.random.pick(['SIGTERM', 'SIGKILL']));
                for (const id of emptied) await nodes.clear(id);
                nodes.recover(survivor);
                s.acceptLoss(left);
                s.start(survivor);
                await s.ready(survivor);
                await s.load.start(survivor);
                await s.progress();
                // By their own logs, the returning nodes are a majority.
                s.start(...lost);
                await s.ready(...lost);
                await nodes.waitForMembership(3);
                await s.progress();
                await s.expectAcknowledgedMined();
            }
        },
    },

    links: {
        about: 'The cluster is resized from 3 to 5, 3, 1 and 3 members over cut, slow and lossy links. It keeps mining.',
        expect: 3,
        nodes: 5,
        async run(s) {
            const nodes = new Fleet(s);
            await nodes.shortenStabilization();
            const linkFaults = new LinkFaults(s);
            for (const size of s.rounds([5, 3, 1, 3])) {
                await nodes.resize(size);
                s.log(`${size} members`);
                await s.progress();
            }
            await linkFaults.end();
            await s.ready(...s.members);
            await s.progress();
        },
    },
};

/** @param {ScenarioContext} s @param {number} id @param {Fault} fault */
async function disturb(s, id, fault) {
    const other = s.random.pick(s.others(id));
    s.log({ disk: `node${id} loses its disk`, restart: `node${id} is killed`,
        deaf: `node${id} receives nothing from node${other}`,
        none: 'no fault' }[fault]);
    if (fault === 'deaf') s.dropIncoming([id], [other]);
    if (fault !== 'disk' && fault !== 'restart') return;
    await s.end([id]);
    if (fault === 'disk') await new Fleet(s).clear(id);
    await s.runFor(s.random.between(0, 3));
    s.start(id);
}
