// Scenarios that damage the files of a stopped node: flipped bits, and truncated, empty and missing files.
import { DATABASE_DAMAGES, JOURNAL_DAMAGE, LOG_DAMAGES } from '../disks.mjs';

/** Flags that make the nodes compact their Raft logs early, as they would after ten minutes of load. */
const OLD = ['--raftlogkeep', '100'];

/** @type {import('../scenarios.mjs').Scenarios} */
export const damages = {
    'damage-log': damage('Raft log', LOG_DAMAGES, []),
    'damage-log-old': damage('Raft log', LOG_DAMAGES, OLD),
    'damage-db': damage('database', DATABASE_DAMAGES, []),
    'damage-db-old': damage('database', DATABASE_DAMAGES, OLD),

    'damage-journal': {
        about: 'An isolated node is killed and its transaction journal is corrupted. No acknowledged transaction is lost.',
        async run(s) {
            for (const _ of s.rounds([1, 2])) {
                const victim = await s.follower();
                s.cut([victim], s.others(victim));
                await s.runFor(10);
                await s.end([victim]);
                s.damage(victim, JOURNAL_DAMAGE);
                s.heal();
                s.start(victim);
                await s.ready(victim);
            }
        },
    },
};

/**
 * @param {string} what
 * @param {import('../disks.mjs').Damage[]} ways
 * @param {string[]} flags
 * @returns {import('../scenarios.mjs').Scenario}
 */
function damage(what, ways, flags) {
    const old = flags.length > 0 ? ' after log compaction' : '';
    return {
        about: `The ${what} of a stopped node is damaged in ${ways.length} ways${old}. It recovers or names the remedy.`,
        flags,
        async run(s) {
            if (flags.length) await s.progress(300);
            for (const [round, way] of s.rounds(ways).entries()) {
                const victim = round % 3 === 2 ? await s.leader() : await s.follower();
                // A clean stop writes table files. Later blocks are only in the write-ahead logs.
                await s.end([victim], 'SIGTERM');
                s.start(victim);
                await s.ready(victim);
                await s.progress();
                await s.end([victim], s.random.pick(['SIGTERM', 'SIGKILL']));
                s.damage(victim, way);
                s.start(victim);
                await s.expectRecovery(victim);
                await s.progress();
                await s.expectRecovery(victim);  // Some damage is found only when that data is read.
            }
        },
    };
}
