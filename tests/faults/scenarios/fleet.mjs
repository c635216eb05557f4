// Scenarios in which nodes bootstrap, join and leave by themselves, with the same command line for every start.
import { Fleet } from '../fleet.mjs';
import { Weather } from '../weather.mjs';

/** @typedef {import('../stage.mjs').Stage} Stage */

/** @typedef {'disk' | 'restart' | 'deaf' | 'none'} Mishap */

/** @type {Mishap[]} */
const MISHAPS = ['disk', 'restart', 'deaf', 'none'];

/** @type {import('../scenarios.mjs').Scenarios} */
export const fleet = {
    founding: {
        about: 'Four empty nodes start in any order, with restarts, lost disks and packet loss. Exactly one cluster forms.',
        expect: 3,
        nodes: 4,
        unfounded: true,
        async play(s) {
            const nodes = new Fleet(s);
            s.members = s.ids;
            s.cluster.name(s.ids);
            await s.load.start();
            // Bootstrapping needs a response from every listed node, so no chain exists before the last one starts.
            const order = s.chance.shuffle(s.ids);
            for (const [i, id] of order.entries()) {
                await s.pass(i > 0 ? s.chance.between(0, 10) : 0);
                s.start(id);
                s.say(`node${id} starts`);
                if (i < order.length - 1) await disturb(s, s.chance.pick(order.slice(0, i + 1)), s.chance.pick(MISHAPS));
            }
            // From here on the cluster may exist at any moment. It tolerates the loss of one disk.
            let emptied = 0;
            for (const mishap of s.chance.shuffle(MISHAPS)) {
                await s.pass(s.chance.between(0, 4));
                const victim = s.chance.pick(s.ids);
                if (mishap === 'disk') emptied = victim;
                await disturb(s, victim, mishap);
            }
            await s.pass(s.chance.between(0, 4));
            s.heal();
            await nodes.begin(emptied);
            await nodes.forget();
            await s.ready(...s.ids);
            await nodes.agree(3);
            await s.progress();
        },
    },

    replacement: {
        about: 'A voter loses its disk and is reported as failed. A new node replaces it, and the time is printed.',
        expect: 3,
        nodes: 4,
        async play(s) {
            const nodes = new Fleet(s);
            await nodes.hurry();
            for (const who of s.rounds(['follower', 'leader', 'follower'])) {
                const victim = who === 'leader' ? await s.leader() : await s.follower();
                const raftId = await nodes.raftId(victim);
                const heir = nodes.enter();
                const began = performance.now();
                await nodes.lose(victim);
                await nodes.report(raftId);
                await s.ready(heir);
                await nodes.agree(3);
                const seconds = ((performance.now() - began) / 1000).toFixed(1);
                s.say(`the ${who}, node${victim}, was replaced by node${heir} within ${seconds} s`);
                await s.progress();
                await s.kept();
            }
        },
    },

    renewal: {
        about: 'Every node in turn is replaced: a new node joins, and then the old one leaves.',
        expect: 3,
        nodes: 4,
        async play(s) {
            const nodes = new Fleet(s);
            await nodes.hurry();
            for (const old of s.chance.shuffle(s.members)) {
                const heir = nodes.enter();
                await s.ready(heir);
                await nodes.retire(old);
                await nodes.agree(3);
                s.say(`node${old} was exchanged for node${heir}`);
                await s.progress();
                await s.kept();
            }
        },
    },

    recovery: {
        about: 'A majority of voters is lost. The survivor continues after `otento recover`, and the others rejoin it.',
        expect: 3,
        async play(s) {
            const nodes = new Fleet(s);
            await nodes.hurry();
            for (const _ of s.rounds([1, 2])) {
                const survivor = s.chance.pick(s.members);
                const lost = s.others(survivor);
                const lags = s.chance.pick([true, false]);
                if (lags) s.cut([survivor], lost);
                await s.pass(lags ? 5 : 0);
                await s.end(lost);
                s.heal();
                const emptied = s.chance.pick([[], [], [s.chance.pick(lost)]]);
                s.say(`node${survivor} survives${lags ? ' without the newest blocks' : ''}; lost disks: ${emptied.length}`);
                await s.load.stop();
                const left = await s.holdings(survivor);
                await s.end([survivor], s.chance.pick(['SIGTERM', 'SIGKILL']));
                for (const id of emptied) await nodes.clear(id);
                nodes.recover(survivor);
                s.forgive(left);
                s.start(survivor);
                await s.ready(survivor);
                await s.load.start(survivor);
                await s.progress();
                // By their own logs, the returning nodes are a majority.
                s.start(...lost);
                await s.ready(...lost);
                await nodes.agree(3);
                await s.progress();
                await s.kept();
            }
        },
    },

    links: {
        about: 'The cluster is resized from 3 to 5, 3, 1 and 3 members over cut, slow and lossy links. It keeps mining.',
        expect: 3,
        nodes: 5,
        async play(s) {
            const nodes = new Fleet(s);
            await nodes.hurry();
            const weather = new Weather(s);
            for (const size of s.rounds([5, 3, 1, 3])) {
                await nodes.resize(size);
                s.say(`${size} members`);
                await s.progress();
            }
            await weather.end();
            await s.ready(...s.members);
            await s.progress();
        },
    },
};

/** @param {Stage} s @param {number} id @param {Mishap} mishap */
async function disturb(s, id, mishap) {
    const other = s.chance.pick(s.others(id));
    s.say({ disk: `node${id} loses its disk`, restart: `node${id} is killed`, deaf: `node${id} receives nothing from node${other}`,
        none: 'no fault' }[mishap]);
    if (mishap === 'deaf') s.deafen([id], [other]);
    if (mishap !== 'disk' && mishap !== 'restart') return;
    await s.end([id]);
    if (mishap === 'disk') await new Fleet(s).clear(id);
    await s.pass(s.chance.between(0, 3));
    s.start(id);
}
