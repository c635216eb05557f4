// Nodes find each other through DNS only, by SRV records and by A records. The DNS server and resolv.conf exist only in
// this test's own network and mount namespaces.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { call, check, parseOptions } from '../support/lib.mjs';
import { allReady, SelfStarting } from '../support/cluster/self-starting.mjs';
import { step, teardown } from '../support/suite.mjs';

const SKIPPED = 77;
if (process.env.OTENTO_NAMESPACE !== 'own') {
    const able = spawnSync('unshare', ['--net', '--mount', 'true']).status === 0
        && spawnSync('dnsmasq', ['--version']).status === 0;
    if (!able) {
        console.log('skipped: needs namespaces (root) and dnsmasq');
        process.exit(SKIPPED);
    }
    const inside = spawnSync('unshare',
        ['--net', '--mount', process.execPath, ...process.execArgv, ...process.argv.slice(1)],
        { stdio: 'inherit', env: { ...process.env, OTENTO_NAMESPACE: 'own' } });
    process.exit(inside.status ?? 1);
}

const options = parseOptions({});
execFileSync('ip', ['link', 'set', 'lo', 'up']);
await new SelfStarting(options.otento).suite('discovery through DNS', async (cluster) => {
    const file = join(cluster.dir, 'resolv.conf');
    writeFileSync(file, 'nameserver 127.0.0.1\n');
    execFileSync('mount', ['--bind', file, '/etc/resolv.conf']);
    const nodes = await cluster.make(4, '');
    const records = nodes.slice(0, 3)
        .map((node) => `--srv-host=_otento._tcp.ledger.test,${node.name}.ledger.test,${node.p2pPort}`);
    const server = spawn('dnsmasq',
        ['--keep-in-foreground', '--no-resolv', '--no-hosts', '--listen-address=127.0.0.1', '--bind-interfaces',
        '--user=root', '--pid-file=', '--address=/ledger.test/127.0.0.1', ...records], { stdio: 'ignore' });
    teardown(() => server.kill());

    step('three nodes bootstrap a cluster from SRV records', async () => {
        for (const node of nodes.slice(0, 3)) node.start(3, 'srv:_otento._tcp.ledger.test');
        await allReady(nodes.slice(0, 3));
    });

    step('a fourth node joins through an A record', async () => {
        nodes[3].start(3, `dns:node1.ledger.test:${nodes[0].p2pPort}`);
        await allReady(nodes);
        check((await call(nodes[3].rpc, 'raft_cluster')).length === 4, 'the cluster has four members');
    });
});
