// Scenarios that kill or suspend processes.

/** @type {import('../scenarios.mjs').Scenarios} */
export const processes = {
    kill: {
        about: 'The leader, a follower and then all nodes get SIGKILL. Each recovers, and any majority keeps mining.',
        async run(s) {
            for (const who of s.rounds(['leader', 'follower', 'all', 'leader', 'follower', 'all'])) {
                const victims = who === 'all' ? s.ids : [who === 'leader' ? await s.leader() : await s.follower()];
                await s.end(victims);
                s.log(`killed ${who}: node ${victims}`);
                if (who !== 'all') await s.progress();
                s.start(...victims);
                await s.ready(...victims);
                await s.progress();
            }
        },
    },

    pause: {
        about: 'The leader is suspended for up to 20 s. Another node takes over, and the old one serves no stale head.',
        async run(s) {
            for (const seconds of s.rounds(s.random.shuffle([1, 3, 8, 20]))) {
                const old = await s.leader();
                s.freeze(old);
                s.log(`leader node${old} is suspended for ${seconds} s`);
                await s.runFor(seconds);
                s.wake(old);
                await s.ready(old);
                await s.progress();
            }
        },
    },

    down: down(0),
    'down-large': down(10),

    away: {
        about: 'A follower falls behind the compacted Raft log, and is killed four times while it catches up.',
        flags: ['--raftlogkeep', '100'],
        async run(s) {
            for (const _ of s.rounds([1, 2])) {
                const victim = await s.follower();
                await s.end([victim]);
                await s.progress(250);
                for (let time = 0; time < 4; time++) {
                    s.start(victim);
                    await s.runFor(s.random.between(0.2, 1.2));
                    await s.end([victim]);
                }
                s.start(victim);
                await s.ready(victim);
            }
        },
    },
};

/** @param {number} heavy @returns {import('../scenarios.mjs').Scenario} */
function down(heavy) {
    const much = heavy > 0 ? ', with 1 MB of transactions per second' : '';
    return {
        about: `The leader is killed and stays down${much}. The others mine every acknowledged transaction.`,
        heavy,
        async run(s) {
            for (const _ of s.rounds([1, 2])) {
                const leader = await s.leader();
                await s.end([leader]);
                s.log(`leader node${leader} is down`);
                await s.progress();
                await s.expectAcknowledgedMined();
                await s.runFor(10);
                await s.progress();
                s.start(leader);
                await s.ready(leader);
            }
        },
    };
}
