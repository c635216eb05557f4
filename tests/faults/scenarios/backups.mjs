// Scenarios with lost disks and outdated copies of data directories.
//
// A node that is restored from an old copy has forgotten entries and votes that it acknowledged. It does not
// acknowledge or vote until a leader that was elected without it has caught it up, or until all members are present and
// continue from the most complete log.

/** @typedef {import('../stage.mjs').Stage} Stage */

/** @type {import('../scenarios.mjs').Scenarios} */
export const backups = {
    wipe: {
        about: 'A follower restarts with an empty disk. The others continue, and it is replaced as the manual describes.',
        async play(s) {
            const victim = await s.follower();
            await s.wipe(victim);
            s.excuse(victim, /otento .*init/);
            s.start(victim);
            await s.progress();
            await s.replace(victim);
        },
    },

    'wipe-keep': {
        about: 'A follower loses its data but keeps its key and configuration. It recovers or names the remedy.',
        async play(s) {
            const victim = await s.follower();
            await s.wipe(victim, { kept: true });
            s.start(victim);
            await s.progress();
            await s.recovers(victim);
        },
    },

    'wipe-leader': {
        about: 'The leader is cut off and then loses its disk. The others mine every acknowledged transaction.',
        async play(s) {
            const victim = await s.leader();
            s.cut([victim], s.others(victim));
            await s.pass(5);  // The isolated leader must not acknowledge transactions that only it has.
            await s.wipe(victim);
            s.heal();
            s.say(`leader node${victim} has lost its disk`);
            await s.progress();
            await s.kept();
            await s.replace(victim);
        },
    },

    majority: {
        about: 'Two of three disks are lost permanently. The third node stops being ready and keeps its data.',
        async play(s) {
            const survivor = await s.leader();
            const lost = s.others(survivor);
            await Promise.all(lost.map((id) => s.wipe(id)));
            await s.load.stop();
            s.forgive(await s.inventory(survivor));
            await s.waitsFor(survivor, []);
            s.members = [];
            s.witnesses = [survivor];
        },
    },

    'majority-keep': {
        about: 'Two of three nodes lose their data but keep their keys. They do not start a new chain.',
        async play(s) {
            const survivor = await s.leader();
            await loseTwo(s, survivor);
            s.start(...s.others(survivor));
            await beginNothing(s, survivor);
        },
    },

    'majority-late': {
        about: 'Like majority-keep, but the third node starts later. The two empty nodes wait for it.',
        async play(s) {
            const survivor = await s.leader();
            const lost = s.others(survivor);
            await loseTwo(s, survivor);
            await s.end([survivor], 'SIGTERM');
            s.start(...lost);
            for (const id of lost) await s.waitsFor(id, [survivor]);
            await s.pass(10);
            for (const id of lost) await s.waitsFor(id, [survivor]);
            s.start(survivor);
            await beginNothing(s, survivor);
        },
    },

    restore: {
        about: 'A follower, then the leader, is restored from an old copy. The healthy nodes catch it up.',
        async play(s) {
            for (const who of s.rounds(['a follower', 'the leader'])) {
                const victim = who === 'the leader' ? await s.leader() : await s.follower();
                await s.backup(victim);
                await s.progress(100);
                await s.restore(victim);
                s.say(`${who}, node${victim}, was restored from its copy`);
                s.start(victim);
                await s.ready(victim);
                await s.progress();
            }
        },
    },

    rollback: {
        about: 'The leader is down, one node is an old copy, and the other is behind. They wait for the leader.',
        async play(s) {
            const leader = await s.leader();
            const [restored, away] = s.chance.shuffle(s.others(leader));
            await s.backup(restored);
            await s.progress();
            await s.end([away], 'SIGTERM');
            await s.progress(50);
            await s.restore(restored);
            await s.end([leader], 'SIGTERM');
            s.say(`node${restored} was restored from its copy, node${away} is behind, and leader node${leader} is down`);
            s.start(restored, away);
            await s.waitsFor(restored, [leader]);
            await s.pass(10);
            await s.waitsFor(restored, [leader]);
            s.start(leader);
            await s.ready(...s.ids);
            await s.progress();
        },
    },

    'restore-all': {
        about: 'Each node is restored from a copy of a different age. They wait for each other and use the newest log.',
        async play(s) {
            const order = s.chance.shuffle(s.ids);
            const newest = order[order.length - 1];
            for (const id of order.slice(0, -1)) {
                await s.backup(id);
                await s.progress(50);
            }
            const had = await s.inventory(newest);
            await s.backup(newest);
            await s.progress(50);
            await s.load.stop();
            await s.end(s.ids);
            s.forgive(had);
            for (const id of order) await s.restore(id);
            s.start(...s.others(newest));
            for (const id of s.others(newest)) await s.waitsFor(id, [newest]);
            s.start(newest);
            await goOn(s, newest);
        },
    },

    moved: {
        about: 'The whole cluster is stopped, copied and started from the copies. It continues with all its data.',
        async play(s) {
            await s.end(s.ids, 'SIGTERM');
            for (const id of s.ids) {
                s.copy(id);
                await s.restore(id);
            }
            s.start(...s.chance.shuffle(s.ids));
            await s.ready(...s.ids);
            await s.progress();
        },
    },

    founders: {
        about: 'Two of three initial members start first. They wait for the third before they create any block.',
        async play(s) {
            await s.load.stop();
            await Promise.all(s.ids.map((id) => s.wipe(id, { kept: true })));
            s.forgive({ head: 0, mined: new Set() });
            const late = s.chance.pick(s.ids);
            s.start(...s.others(late));
            for (const id of s.others(late)) await s.waitsFor(id, [late]);
            await s.pass(10);
            s.expect(s.watch.head === 0, `two of three initial members have created ${s.watch.head} blocks`);
            s.start(late);
            await goOn(s, late);
        },
    },
};

/**
 * Wipes all nodes except the survivor, keeping only the files that operators back up.
 * @param {Stage} s
 * @param {number} survivor
 */
async function loseTwo(s, survivor) {
    await Promise.all(s.others(survivor).map((id) => s.wipe(id, { kept: true })));
    await s.load.stop();
    s.forgive(await s.inventory(survivor));
}

/**
 * Checks that the survivor's chain stays the only one. The empty nodes must either follow it or name a remedy.
 * @param {Stage} s
 * @param {number} survivor
 */
async function beginNothing(s, survivor) {
    const outcomes = await Promise.all(s.others(survivor).map((id) => s.outcome(id)));
    if (outcomes.every((outcome) => outcome === 'ready')) {
        await goOn(s, survivor);
    } else {
        s.members = [];
        s.witnesses = [survivor];
    }
}

/**
 * Waits until all nodes are ready, and restarts the load at the nonces that one of them reports.
 * @param {Stage} s
 * @param {number} asked
 */
async function goOn(s, asked) {
    await s.ready(...s.ids);
    await s.load.start(asked);
    await s.progress();
}
