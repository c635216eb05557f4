// Scenarios with partitions and packet loss. The cluster must continue as long as one node can reach a majority.

/** @typedef {import('../context.mjs').ScenarioContext} ScenarioContext */
/** @typedef {import('../scenarios.mjs').Scenario} Scenario */

/** @type {import('../scenarios.mjs').Scenarios} */
export const network = {
    split: cut('The leader and one other node of five are cut off from the rest', 5, async (s) => {
        const leader = await s.leader();
        const minority = [leader, s.random.pick(s.others(leader))];
        s.cut(minority, s.others(...minority));
        return `nodes ${minority}, which include the leader, are cut off`;
    }),

    alone: cut('The leader is cut off from all other nodes', 3, async (s) => {
        const leader = await s.leader();
        s.cut([leader], s.others(leader));
        return `leader node${leader} is cut off`;
    }),

    oneway: cut('The leader cannot receive or cannot send, or a follower cannot receive', 3, async (s) => {
        const leader = await s.leader();
        const follower = s.random.pick(s.others(leader));
        return s.random.pick([
            () => { s.dropIncoming([leader], s.others(leader)); return `leader node${leader} cannot receive`; },
            () => { s.dropIncoming(s.others(leader), [leader]); return `leader node${leader} cannot send`; },
            () => { s.dropIncoming([follower], s.others(follower)); return `follower node${follower} cannot receive`; },
        ])();
    }),

    bridge: cut('Five nodes are split into two pairs, and only the fifth node reaches both', 5, async (s) => {
        const [middle, a, b, c, d] = s.random.shuffle(s.ids);
        s.cut([a, b], [c, d]);
        return `node${middle} reaches nodes ${[a, b]} and nodes ${[c, d]}, which cannot reach each other`;
    }),

    bridge3: cut('The leader and a follower cannot reach each other, but both reach the third node', 3, async (s) => {
        const leader = await s.leader();
        const other = s.random.pick(s.others(leader));
        s.cut([leader], [other]);
        return `leader node${leader} and node${other} cannot reach each other`;
    }),

    flap: {
        about: 'A random node is cut off every other second for 30 s. Nothing is lost, and the cluster continues.',
        async run(s) {
            for (let time = 0; time < 15; time++) {
                const victim = s.random.pick(s.ids);
                s.cut([victim], s.others(victim));
                await s.runFor(1);
                s.heal();
                await s.runFor(1);
            }
            await s.ready(...s.ids);
            await s.progress();
        },
    },

    loss5: loss(5),
    loss20: loss(20),
};

/**
 * Returns a scenario that partitions the network and heals it, three times.
 * @param {string} about
 * @param {number} nodes
 * @param {(s: ScenarioContext) => Promise<string>} partition
 * @returns {Scenario}
 */
function cut(about, nodes, partition) {
    return {
        about: `${about}. The majority continues, and all nodes recover.`,
        nodes,
        async run(s) {
            for (const _ of s.rounds([1, 2, 3])) {
                s.log(await partition(s));
                await s.progress();
                await s.runFor(s.random.between(4, 12));
                await s.progress();
                s.heal();
                await s.ready(...s.ids);
                await s.progress();
            }
        },
    };
}

/** @param {number} percent @returns {Scenario} */
function loss(percent) {
    return {
        about: `${percent} % of the packets between nodes are lost for 40 s. The cluster continues.`,
        async run(s) {
            s.lose(percent);
            await s.runFor(40);
            await s.progress();
            s.heal();
        },
    };
}
