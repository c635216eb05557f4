// Checks that one command line serves every start of a node: to bootstrap a cluster, to restart, and to join.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { call, check, parseOptions, random, sleep, until } from '../support/lib.mjs';
import { allReady, SelfStarting } from '../support/cluster/self-starting.mjs';
import { step } from '../support/suite.mjs';

const options = parseOptions({ seed: 1, rounds: 3 });
const next = random(options.seed);

await new SelfStarting(options.otento).suite('bootstrapping with one start command', async (cluster) => {
    step('empty nodes bootstrap one cluster in any start order', async () => {
        // The first node is killed and restarted. In every second round it also loses its data directory.
        for (let round = 1; round <= options.rounds; round++) {
            const names = join(cluster.dir, `round${round}`);
            const nodes = await cluster.make(3, names);
            writeFileSync(names, nodes.map((node) => `127.0.0.1:${node.p2pPort}`).join('\n'));
            const order = [...nodes].sort(() => next() - 0.5);
            for (const [i, node] of order.entries()) {
                node.start();
                await sleep(1500 * next());
                if (i === 0) {
                    await node.stop('SIGKILL');
                    if (round % 2 === 0) await node.init();
                    node.start();
                }
            }
            await allReady(nodes);
            const members = await Promise.all(nodes.map((node) => call(node.rpc, 'raft_cluster')));
            const keys = members.map((list) => list.map((member) => member.nodeId).sort().join());
            check(members[0].length === 3 && new Set(keys).size === 1, 'all nodes list the same three members');
            if (round < options.rounds) await Promise.all(nodes.map((node) => node.stop()));
        }
    });

    let nodes;
    step('the same command restarts the nodes', async () => {
        nodes = cluster.nodes.slice(-3);
        await Promise.all(nodes.map((node) => node.stop()));
        for (const node of nodes) node.start();
        await allReady(nodes);
    });

    step('new nodes join with the same command while one member is down', async () => {
        await nodes[2].stop('SIGKILL');
        for (const added of await cluster.make(2, nodes[0].names)) {
            added.start();
            await until('the new node is ready', () => added.isReady(), 60);
        }
    });

    step('a node leaves on SIGTERM, and a long poll reports the change', async () => {
        const last = cluster.nodes.at(-1);
        const { revision } = await call(nodes[0].rpc, 'otento_members');
        const change = call(nodes[0].rpc, 'otento_members', [{ after: revision, waitMs: 20_000 }], 25_000);
        await last.stop();
        check((await change).revision !== revision, 'the long poll returns a new revision');
        await until('the node is no longer a member',
            async () => (await call(nodes[0].rpc, 'raft_cluster')).every((member) => member.raftId !== 5), 20);
        const ids = (await call(nodes[0].rpc, 'raft_cluster')).map((member) => member.raftId);
        check(ids.join() === '1,2,3,4', `the remaining members keep their IDs: ${ids}`);
    });

    step('a node that cannot bootstrap names the missing peer', async () => {
        const [odd] = await cluster.make(1, join(cluster.dir, 'odd'));
        writeFileSync(odd.names, `127.0.0.1:${odd.p2pPort}\n127.0.0.1:1`);
        odd.start(2);
        await until('the log names the missing peer', () => /waiting to bootstrap the cluster.*127\.0\.0\.1:1/.test(odd.log), 20);
        const { reason } = await (await fetch(`${odd.rpc}/readyz`)).json();
        check(reason.includes('127.0.0.1:1'), `/readyz names the missing peer: ${reason}`);
    });

    step('a single node bootstraps and restarts without a peer to learn its address from', async () => {
        const [alone] = await cluster.make(1, '');
        for (let start = 1; start <= 2; start++) {
            alone.start(1, null);
            await until(`the node is ready after start ${start}`, () => alone.isReady(), 20);
            await alone.stop('SIGKILL');
        }
    });
});
