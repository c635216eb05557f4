// Members move to other ports: one after the other, each telling the cluster itself; all at once, found by the lists that
// their operator has edited; and all at once each to the place of another. Every time they are back within ten seconds.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readCluster, writeCluster } from '../support/cluster/nodes.mjs';
import { call, check, freePorts, own, parseOptions, until, within } from '../support/lib.mjs';
import { clusterSuite, step } from '../support/suite.mjs';
import { Traffic } from '../support/cluster/traffic.mjs';

const options = parseOptions({ within: 10 });

await clusterSuite('members that change their ports',
    { otento: options.otento, nodes: 3, flags: '--advertise 127.0.0.1' }, async (cluster) => {
    await cluster.waitForLeader();
    const traffic = await Traffic.start(cluster, { rate: 50 });
    const places = () => readCluster(cluster.dir).nodes.map(({ p2pPort, raftPort }) => [p2pPort, raftPort]);
    /// From now on a node starts there.
    const move = (name, [p2pPort, raftPort]) => {
        const file = readCluster(cluster.dir);
        const node = file.nodes.find((n) => n.name === name);
        node.enode = node.enode.replace(/:\d+\?/, `:${p2pPort}?`).replace(/raftport=\d+/, `raftport=${raftPort}`);
        Object.assign(node, { p2pPort, raftPort });
        writeCluster(cluster.dir, file);
        cluster.nodes = cluster.nodes.map((n) => n.name === name ? { ...n, enode: node.enode } : n);
    };
    /// Everybody is ready, and everybody knows where everybody is and is connected.
    const together = (text, started) => until(text, async () => {
        const wanted = readCluster(cluster.dir).nodes;
        for (const node of cluster.nodes) {
            if ((await within(2000, (signal) => fetch(`${node.rpc}/readyz`, { signal }))).status !== 200) return false;
            const members = await call(node.rpc, 'raft_cluster', [], 2000);
            const right = wanted.every((n) => members.some((m) =>
                m.nodeId === own(n) && m.p2pPort === n.p2pPort && m.raftPort === n.raftPort && m.nodeActive));
            if (!right) return false;
        }
        return ((Date.now() - started) / 1000).toFixed(1);
    }, options.within);

    const took = [];

    step('members that move one at a time announce their new ports', async () => {
        for (const node of [...cluster.nodes]) {
            cluster.kill(node.name);
            move(node.name, await freePorts(2));
            const started = Date.now();
            await cluster.startOnly(node.name);
            took.push(await together(`${node.name} is found at its new place`, started));
        }
    });

    const allAtOnce = async (text, ports) => {
        for (const node of cluster.nodes) cluster.kill(node.name);
        cluster.nodes.forEach((node, i) => move(node.name, ports[i]));
        const list = JSON.stringify(cluster.nodes.map((n) => n.enode));
        for (const node of cluster.nodes) writeFileSync(join(node.datadir, 'static-nodes.json'), list);
        const started = Date.now();
        for (const node of cluster.nodes) await cluster.startOnly(node.name);
        took.push(await together(text, started));
    };

    step('members that all move at once find each other through static-nodes.json', async () => {
        const fresh = await freePorts(6);
        await allAtOnce('all are found at their new places', [0, 1, 2].map((i) => [fresh[2 * i], fresh[2 * i + 1]]));
    });

    step('members that swap their ports find each other', async () => {
        const [a, b, c] = places();
        await allAtOnce('all are found at each other\'s places', [b, c, a]);
        check(readFileSync(join(cluster.node('node1').datadir, 'otento.log'), 'utf8').includes('address has changed; sending the new one'),
            'they said so');
    });

    step('no acknowledged transaction is lost, and all chains are equal', async () => {
        const { accepted } = await traffic.stop();
        check((await traffic.missing()).length === 0, 'no acknowledged transaction is missing');
        await cluster.compareChains();
        console.log(`addresses: one by one ${took.slice(0, 3).join(', ')} s, all at once ${took[3]} s, all exchanged ${took[4]} s; ${accepted} acknowledged, 0 lost`);
    });
});
