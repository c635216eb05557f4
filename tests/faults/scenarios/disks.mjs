// Full, slow and failing disks.
import { setSync } from '../preload.mjs';

/** @typedef {import('../scenarios.mjs').Scenario} Scenario */

/** Room for what a run writes on a busy machine, too, where it takes longer. */
const SIZE = '500m';
/** What a raft log has reserved at most: a disk that is full does not matter to it before. */
const RESERVED_MB = 34;
/** What a node may say that cannot start, since it has nowhere to write. */
const FULL = /no space|disk is full/i;

/** @type {import('../scenarios.mjs').Scenarios} */
export const disks = {
    'full-follower': full('a follower'),
    'full-leader': full('the leader'),
    'full-all': full('all'),
    'full-log-leader': full('the leader', 'raft-wal'),
    'full-db-leader': full('the leader', 'geth'),
    'full-log-all': full('all', 'raft-wal'),

    'full-kill': {
        about: 'all disks are full, and all nodes are killed and started meanwhile: with room again they go on, and nothing is lost',
        disk: { size: SIZE },
        heavy: 20,
        async play(s) {
            s.fill(...s.ids);
            await s.pass(10);
            await s.end(s.ids);
            for (const id of s.ids) s.excuse(id, FULL);
            s.start(...s.ids);
            await s.pass(5);
            s.say(await s.describe());
            s.free(...s.ids);
            await s.ready(...s.ids);
            await s.progress();
        },
    },

    'full-known': {
        about: 'a follower, cut off and with a full disk, is offered one transaction thrice: its answers hold when it is killed',
        disk: { size: SIZE },
        async play(s) {
            const victim = await s.follower();
            s.cut([victim], s.others(victim));
            s.fill(victim);
            await s.pass(3);
            s.say(`it answers: ${await s.load.insist(victim, 3)}`);
            await s.end([victim]);
            s.free(victim);
            s.heal();
            s.start(victim);
            await s.ready(victim);
        },
    },

    slow: {
        about: 'every sync of one node takes up to 2 s, of a follower, then of the leader: the ledger goes on',
        preload: 'sync',
        async play(s) {
            const times = s.rounds([50, 500, 2000]);
            for (const [round, ms] of [...times, ...times].entries()) {
                const who = round < times.length ? 'a follower' : 'the leader';
                const victim = who === 'the leader' ? await s.leader() : await s.follower();
                s.say(`${who}, node${victim}, syncs in ${ms} ms`);
                setSync(s.cluster, victim, ms);
                await s.pass(3);
                await s.progress();
                setSync(s.cluster, victim, 0);
                await s.ready(...s.ids);
            }
        },
    },

    eio: {
        about: 'for a moment no sync succeeds, on a follower, then on the leader: the others go on, and the node comes back by itself',
        preload: 'sync',
        async play(s) {
            for (const who of ['a follower', 'the leader']) {
                const victim = who === 'the leader' ? await s.leader() : await s.follower();
                s.say(`${who}, node${victim}, cannot sync`);
                setSync(s.cluster, victim, 'fail');
                await s.pass(1);
                setSync(s.cluster, victim, 0);
                await s.progress();
                await s.ready(victim);
            }
        },
    },
};

/**
 * @param {'a follower' | 'the leader' | 'all'} who
 * @param {string} [under]  The folder that alone has no room.
 * @returns {Scenario}
 */
function full(who, under) {
    const after = who === 'all' ? 'with room again all go on' : 'the others go on, and it does with room again';
    return {
        about: `The disk ${under ? `for ${under}/ ` : ''}is full on ${who === 'all' ? 'all nodes' : who}. ${after}`,
        disk: { size: SIZE, under },
        heavy: 20,
        async play(s) {
            for (const _ of s.rounds([1, 2])) {
                const victims = who === 'all' ? s.ids : [who === 'the leader' ? await s.leader() : await s.follower()];
                s.fill(...victims);
                s.say(`no room on node ${victims.join(', ')}`);
                if (who === 'all') {
                    await s.pass(25);
                } else {
                    await s.written(RESERVED_MB);
                    await s.progress();
                }
                s.say(await s.describe());
                s.free(...victims);
                await s.ready(...s.ids);
                await s.progress();
            }
        },
    };
}
