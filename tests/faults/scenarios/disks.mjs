// Full, slow and failing disks.
import { setSync } from '../preload.mjs';

/** @typedef {import('../scenarios.mjs').Scenario} Scenario */

/** The disk size. It allows for the extra data that a slow run on a busy machine writes. */
const SIZE = '500m';
/** The most space that the Raft log preallocates. A full disk affects the log only after that is used. */
const RESERVED_MB = 34;
/** Matches the error of a node that cannot start because its disk is full. */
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
        about: 'All nodes are killed and restarted while their disks are full. With free space they continue without loss.',
        disk: { size: SIZE },
        heavy: 20,
        async run(s) {
            s.fill(...s.ids);
            await s.runFor(10);
            await s.end(s.ids);
            for (const id of s.ids) s.allowExit(id, FULL);
            s.start(...s.ids);
            await s.runFor(5);
            s.log(await s.describe());
            s.free(...s.ids);
            await s.ready(...s.ids);
            await s.progress();
        },
    },

    'full-known': {
        about: 'An isolated follower with a full disk gets one transaction three times. Its responses hold after a kill.',
        disk: { size: SIZE },
        async run(s) {
            const victim = await s.follower();
            s.cut([victim], s.others(victim));
            s.fill(victim);
            await s.runFor(3);
            s.log(`outcomes: ${await s.load.submitRepeatedly(victim, 3)}`);
            await s.end([victim]);
            s.free(victim);
            s.heal();
            s.start(victim);
            await s.ready(victim);
        },
    },

    slow: {
        about: 'Every disk sync takes up to 2 s, first on a follower and then on the leader. The cluster continues.',
        preload: 'sync',
        async run(s) {
            const times = s.rounds([50, 500, 2000]);
            for (const [round, ms] of [...times, ...times].entries()) {
                const who = round < times.length ? 'a follower' : 'the leader';
                const victim = who === 'the leader' ? await s.leader() : await s.follower();
                s.log(`${who}, node${victim}, syncs in ${ms} ms`);
                setSync(s.cluster, victim, ms);
                await s.runFor(3);
                await s.progress();
                setSync(s.cluster, victim, 0);
                await s.ready(...s.ids);
            }
        },
    },

    eio: {
        about: 'Disk syncs fail briefly, first on a follower and then on the leader. The node recovers by itself.',
        preload: 'sync',
        async run(s) {
            for (const who of ['a follower', 'the leader']) {
                const victim = who === 'the leader' ? await s.leader() : await s.follower();
                s.log(`${who}, node${victim}, cannot sync`);
                setSync(s.cluster, victim, 'fail');
                await s.runFor(1);
                setSync(s.cluster, victim, 0);
                await s.progress();
                await s.ready(victim);
            }
        },
    },
};

/**
 * @param {'a follower' | 'the leader' | 'all'} who
 * @param {string} [under]  If given, only this folder of the data directory is on the full disk.
 * @returns {Scenario}
 */
function full(who, under) {
    const after = who === 'all' ? 'They resume when space is freed.' : 'The others continue, and it resumes when space is freed.';
    return {
        about: `The disk ${under ? `for ${under}/ ` : ''}is full on ${who === 'all' ? 'all nodes' : who}. ${after}`,
        disk: { size: SIZE, under },
        heavy: 20,
        async run(s) {
            for (const _ of s.rounds([1, 2])) {
                const victims = who === 'all' ? s.ids : [who === 'the leader' ? await s.leader() : await s.follower()];
                s.fill(...victims);
                s.log(`the disk is full on node ${victims.join(', ')}`);
                if (who === 'all') {
                    await s.runFor(25);
                } else {
                    await s.written(RESERVED_MB);
                    await s.progress();
                }
                s.log(await s.describe());
                s.free(...victims);
                await s.ready(...s.ids);
                await s.progress();
            }
        },
    };
}
