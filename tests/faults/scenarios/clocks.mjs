// Scenarios in which a node's wall clock jumps. The monotonic clock is unaffected.
import { setClock } from '../preload.mjs';

const MINUTE = 60;
const DAY = 86_400;
/** The allowed difference between a new block's time and the real time, in seconds. It allows for a busy machine. */
const OFF_MAX = 30;

/** @type {import('../scenarios.mjs').Scenarios} */
export const clocks = {
    'clock-follower': jump('a follower'),
    'clock-leader': jump('the leader'),
};

/** @param {'a follower' | 'the leader'} who @returns {import('../scenarios.mjs').Scenario} */
function jump(who) {
    return {
        about: `The clock of ${who} jumps by a minute and a day in both directions. Blocks keep the real time.`,
        preload: 'clock',
        async run(s) {
            for (const seconds of s.rounds([-MINUTE, MINUTE, -DAY, DAY])) {
                const victim = who === 'the leader' ? await s.leader() : await s.follower();
                s.log(`node${victim}'s clock is off by ${seconds} s`);
                setClock(s.cluster, victim, seconds);
                await s.runFor(5);
                await s.progress();
                await keepsTime(s);
                setClock(s.cluster, victim, 0);
                await s.runFor(3);
                await s.progress();
                await keepsTime(s);
            }
        },
    };
}

/** @param {import('../context.mjs').ScenarioContext} s */
async function keepsTime(s) {
    const { rpc } = s.cluster.node(await s.leader());
    const { number, timestamp } = await rpc.call('eth_getBlockByNumber', ['latest', false]);
    const off = Math.round(Number(timestamp) - Date.now() / 1000);
    s.expect(Math.abs(off) <= OFF_MAX, `the time of block ${Number(number)} differs from the real time by ${off} s`);
}
