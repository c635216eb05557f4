// Checks the probes and metrics that load balancers and monitoring rely on, and the shutdown delay.
import { request } from 'node:http';
import { call, check, parseOptions, until, within } from '../support/lib.mjs';
import { clusterSuite, step } from '../support/suite.mjs';

const options = parseOptions({});

const readyz = async (node) => (await within(5000, (signal) => fetch(`${node.rpc}/readyz`, { signal }))).status;
const gauges = async (node) => (await fetch(`${node.rpc}/metrics`)).text();
const ofPeer = async (node, name, peer) => Number(new RegExp(`^${name}{peer="${peer}"} (\\S+)`, 'm').exec(await gauges(node))?.[1]);

/** Returns the HTTP status of a request with the given Host header, which fetch() cannot set. */
const statusAs = (host, url, method = 'GET') => new Promise((done, fail) => {
    request(url, { method, headers: { host } }, (answer) => { answer.resume(); done(answer.statusCode); })
        .on('error', fail).end();
});

await clusterSuite('what a load balancer sees of a cluster', { otento: options.otento, nodes: 3 }, async (cluster) => {
    const leader = await cluster.waitForLeader(60_000);

    step('probes and metrics accept any Host header, but JSON-RPC does not', async () => {
        for (const path of ['/livez', '/readyz', '/metrics']) {
            for (const method of ['GET', 'HEAD']) {
                check(await statusAs('ledger.example', leader.rpc + path, method) === 200,
                    `${method} ${path} accepts any host name`);
            }
        }
        check(await statusAs('ledger.example', leader.rpc) === 403, 'JSON-RPC rejects an unknown host name');
    });

    let next, third;
    step("a former leader's peer metrics show that a peer has died", async () => {
        [next, third] = cluster.nodes.filter((n) => n.name !== leader.name);
        await until('the leader reports the third node as active',
            async () => await ofPeer(leader, 'otento_raft_peer_active', third.raftId) === 1);
        await call(leader.rpc, 'otento_transferLeadership', [next.raftId], 20_000);
        cluster.kill(third.name);
        for (const node of [leader, next]) {
            await until(`${node.name} reports ${third.name} as inactive`,
                async () => await ofPeer(node, 'otento_raft_peer_active', third.raftId) === 0);
        }
    });

    step('during --shutdown.delay a node is not ready but still serves, until a second SIGTERM', async () => {
        // The delay is longer than the test's timeout, so only the second signal can stop the node.
        await cluster.startOnly(third.name, ['--shutdown.delay', '3600']);
        await until('the node is ready', async () => await readyz(third) === 200);
        cluster.kill(third.name, 'SIGTERM');
        await until('the node reports that it is not ready', async () => await readyz(third) === 503);
        await call(third.rpc, 'eth_blockNumber');
        check(await statusAs('x', `${third.rpc}/livez`) === 200, 'the node still serves requests');
        cluster.kill(third.name, 'SIGTERM');
        await until('the second signal stops the node',
            () => fetch(`${third.rpc}/livez`).then(() => false, () => true));
    });
});
