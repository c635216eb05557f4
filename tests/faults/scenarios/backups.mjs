// Scenarios with lost disks and outdated copies of data directories.
//
// A node that is restored from an old copy has forgotten entries and votes that it acknowledged. It does not
// acknowledge or vote until a leader that was elected without it has caught it up, or until all members are present and
// continue from the most complete log.

/** @typedef {import('../context.mjs').ScenarioContext} ScenarioContext */

/** @type {import('../scenarios.mjs').Scenarios} */
export const backups = {
    wipe: {
        about: 'A follower restarts with an empty disk. The others continue, and it is replaced as the manual describes.',
        async run(s) {
            const victim = await s.follower();
            await s.wipe(victim);
            s.allowExit(victim, /otento .*init/);
            s.start(victim);
            await s.progress();
            await s.replace(victim);
        },
    },

    'wipe-keep': {
        about: 'A follower loses its data but keeps its key and configuration. It recovers or names the remedy.',
        async run(s) {
            const victim = await s.follower();
            await s.wipe(victim, { kept: true });
            s.start(victim);
            await s.progress();
            await s.expectRecovery(victim);
        },
    },

    'wipe-leader': {
        about: 'The leader is cut off and then loses its disk. The others mine every acknowledged transaction.',
        async run(s) {
            const victim = await s.leader();
            s.cut([victim], s.others(victim));
            await s.runFor(5);  // The isolated leader must not acknowledge transactions that only it has.
            await s.wipe(victim);
            s.heal();
            s.log(`leader node${victim} has lost its disk`);
            await s.progress();
            await s.expectAcknowledgedMined();
            await s.replace(victim);
        },
    },

    majority: {
        about: 'Two of three disks are lost permanently. The third node stops being ready and keeps its data.',
        async run(s) {
            const survivor = await s.leader();
            const lost = s.others(survivor);
            await Promise.all(lost.map((id) => s.wipe(id)));
            await s.load.stop();
            s.acceptLoss(await s.inventory(survivor));
            await s.expectWaitingFor(survivor, []);
            s.members = [];
            s.readOnlyNodes = [survivor];
        await s.call(survivor, 'eth_blockNumber');  // It rejects its peers before it has opened its RPC port.
        },
    },

    'majority-keep': {
        about: 'Two of three nodes lose their data but keep their keys. They do not start a new chain.',
        async run(s) {
            const survivor = await s.leader();
            await loseTwo(s, survivor);
            s.start(...s.others(survivor));
            await expectNoNewChain(s, survivor);
        },
    },

    'majority-late': {
        about: 'Like majority-keep, but the third node starts later. The two empty nodes wait for it.',
        async run(s) {
            const survivor = await s.leader();
            const lost = s.others(survivor);
            await loseTwo(s, survivor);
            await s.end([survivor], 'SIGTERM');
            s.start(...lost);
            for (const id of lost) await s.expectWaitingFor(id, [survivor]);
            await s.runFor(10);
            for (const id of lost) await s.expectWaitingFor(id, [survivor]);
            s.start(survivor);
            await expectNoNewChain(s, survivor);
        },
    },

    restore: {
        about: 'A follower, then the leader, is restored from an old copy. The healthy nodes catch it up.',
        async run(s) {
            for (const who of s.rounds(['a follower', 'the leader'])) {
                const victim = who === 'the leader' ? await s.leader() : await s.follower();
                await s.backup(victim);
                await s.progress(100);
                await s.restore(victim);
                s.log(`${who}, node${victim}, was restored from its copy`);
                s.start(victim);
                await s.ready(victim);
                await s.progress();
            }
        },
    },

    rollback: {
        about: 'The leader is down, one node is an old copy, and the other is behind. They wait for the leader.',
        async run(s) {
            const leader = await s.leader();
            const [restored, away] = s.random.shuffle(s.others(leader));
            await s.backup(restored);
            await s.progress();
            await s.end([away], 'SIGTERM');
            await s.progress(50);
            await s.restore(restored);
            await s.end([leader], 'SIGTERM');
            s.log(`node${restored} was restored from its copy, node${away} is behind, and leader node${leader} is down`);
            s.start(restored, away);
            await s.expectWaitingFor(restored, [leader]);
            await s.runFor(10);
            await s.expectWaitingFor(restored, [leader]);
            s.start(leader);
            await s.ready(...s.ids);
            await s.progress();
        },
    },

    'restore-all': {
        about: 'Each node is restored from a copy of a different age. They wait for each other and use the newest log.',
        async run(s) {
            const order = s.random.shuffle(s.ids);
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
            s.acceptLoss(had);
            for (const id of order) await s.restore(id);
            s.start(...s.others(newest));
            for (const id of s.others(newest)) await s.expectWaitingFor(id, [newest]);
            s.start(newest);
            await resumeLoad(s, newest);
        },
    },

    moved: {
        about: 'The whole cluster is stopped, copied and started from the copies. It continues with all its data.',
        async run(s) {
            await s.end(s.ids, 'SIGTERM');
            for (const id of s.ids) {
                s.copy(id);
                await s.restore(id);
            }
            s.start(...s.random.shuffle(s.ids));
            await s.ready(...s.ids);
            await s.progress();
        },
    },

    founders: {
        about: 'Two of three initial members start first. They wait for the third before they create any block.',
        async run(s) {
            await s.load.stop();
            await Promise.all(s.ids.map((id) => s.wipe(id, { kept: true })));
            s.acceptLoss({ head: 0, mined: new Set() });
            const late = s.random.pick(s.ids);
            s.start(...s.others(late));
            for (const id of s.others(late)) await s.expectWaitingFor(id, [late]);
            await s.runFor(10);
            s.expect(s.watch.head === 0, `two of three initial members have created ${s.watch.head} blocks`);
            s.start(late);
            await resumeLoad(s, late);
        },
    },
};

/**
 * Wipes all nodes except the survivor, keeping only the files that operators back up.
 * @param {ScenarioContext} s
 * @param {number} survivor
 */
async function loseTwo(s, survivor) {
    await Promise.all(s.others(survivor).map((id) => s.wipe(id, { kept: true })));
    await s.load.stop();
    s.acceptLoss(await s.inventory(survivor));
}

/**
 * Checks that the survivor's chain stays the only one. The empty nodes must either follow it or name a remedy.
 * @param {ScenarioContext} s
 * @param {number} survivor
 */
async function expectNoNewChain(s, survivor) {
    const outcomes = await Promise.all(s.others(survivor).map((id) => s.outcome(id)));
    if (outcomes.every((outcome) => outcome === 'ready')) {
        await resumeLoad(s, survivor);
    } else {
        s.members = [];
        s.readOnlyNodes = [survivor];
        await s.call(survivor, 'eth_blockNumber');  // It rejects its peers before it has opened its RPC port.
    }
}

/**
 * Waits until all nodes are ready, and restarts the load at the nonces that one of them reports.
 * @param {ScenarioContext} s
 * @param {number} queried
 */
async function resumeLoad(s, queried) {
    await s.ready(...s.ids);
    await s.load.start(queried);
    await s.progress();
}
