// Mistakes of operators and accidents of machines, each of which must end in one clear sentence and in nothing else: a leader
// that sleeps and wakes, a data directory that runs twice, another genesis, a port in use, a wrong clock, keys that are not
// permitted. Then a member on IPv6 loopback.
import { execFileSync } from 'node:child_process';
import { createServer } from 'node:net';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Wallet } from 'ethers';
import { readCluster, start, writeCluster } from '../support/cluster/nodes.mjs';
import { call, check, own, parseOptions, sleep, until, within } from '../support/lib.mjs';
import { clusterSuite, step } from '../support/suite.mjs';

const options = parseOptions({ faketime: 'faketime' });

const readiness = async (node) => (await within(5000, (signal) => fetch(`${node.rpc}/readyz`, { signal }))).text();
async function metric(node, name) {
    const text = await (await within(5000, (signal) => fetch(`${node.rpc}/metrics`, { signal }))).text();
    return Number(new RegExp(`^${name}(?:{[^}]*})? (\\S+)`, 'm').exec(text)?.[1]);
}
const term = (node) => metric(node, 'otento_raft_term');

const canListen = (host) => new Promise((done) => {
    const server = createServer();
    server.once('error', () => done(false));
    server.listen(0, host, () => server.close(() => done(true)));
});

/// Programs with a sanitizer do not start under it, or hang.
const hasFaketime = () => {
    try {
        execFileSync(options.faketime, ['-f', '+1h', options.otento, 'version'],
            { stdio: 'ignore', timeout: 10_000, killSignal: 'SIGKILL' });
        return execFileSync(options.faketime, ['-f', '+1h', 'date', '+%s'],
            { stdio: ['ignore', 'pipe', 'ignore'] }) - Date.now() / 1000 > 3000;
    } catch {
        return false;
    }
};

/// What a log has said since the last look.
function listener(cluster, name) {
    let from = cluster.log(name).length;
    return { said: () => cluster.log(name).slice(from), again() { from = cluster.log(name).length; } };
}

// Long timeouts: whether there is an election must not depend on how busy the machine is. Who minted is counted, so no empty blocks.
const flags = '--raftelectionmin 2000 --raftelectionmax 4000 --raftheartbeat 200 --confirmations 0';
await clusterSuite('operator mistakes and machine faults', { otento: options.otento, nodes: 3, flags },
    async (cluster) => {
    await cluster.waitForLeader(60_000);
    const wallet = new Wallet(cluster.accounts[0].privateKey);
    let nonce = 0;
    const send = async (node) => {
        const raw = await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000, value: 1,
            nonce: nonce++, to: '0x' + '77'.repeat(20) });
        return call(node.rpc, 'eth_sendRawTransaction', [raw]);
    };
    const committed = (node, hash) =>
        until('it is committed', () => call(node.rpc, 'eth_getTransactionReceipt', [hash]), 20);
    /// Nobody may have been elected meanwhile.
    const undisturbed = async (text, body) => {
        const leader = await cluster.waitForLeader(60_000);
        const before = await term(leader);
        await body(leader);
        check(await term(leader) === before, `${text}: no election`);
        await committed(leader, await send(leader));
    };

    step('a suspended leader is replaced, and causes no election when it resumes', async () => {
        // A leader that sleeps: cut off as by a partition. The others go on; when it wakes it asks for no votes, and what it seals before it
        // hears of its successor counts for nothing.
        const old = await cluster.waitForLeader(60_000);
        await committed(old, await send(old));
        const minted = await metric(old, 'otento_blocks_minted_total');
        cluster.kill(old.name, 'SIGSTOP');
        const rest = cluster.nodes.filter((n) => n !== old);
        const next = await until('another one leads', async () => {
            for (const node of rest) if (await call(node.rpc, 'raft_role') === 'minter') return node;
            return null;
        });
        await committed(next, await send(rest[0]));
        const ruled = await term(next);
        cluster.kill(old.name, 'SIGCONT');
        const late = await send(old);  // It may not have heard yet.
        await committed(next, late);
        await until('it follows', async () => await call(old.rpc, 'raft_leader') === own(next));
        await sleep(1500);
        check(await term(next) === ruled && await call(next.rpc, 'raft_role') === 'minter',
            'its return causes no election');
        check(await metric(old, 'otento_blocks_minted_total') <= minted + 1,
            'it sealed no more than what it was given before it heard');
        await cluster.compareChains();
    });

    let first, second, third;
    step("a second process with a member's key is rejected", async () => {
        [first, second, third] = cluster.nodes;
        const twin = await cluster.prepare('twin');
        if ((await cluster.waitForLeader(60_000)).name === 'node3') {
            await call(third.rpc, 'otento_transferLeadership', [first.raftId], 20_000);
            await until('another one leads', async () => (await cluster.leader())?.name !== 'node3');
        }
        cluster.kill('node3');
        rmSync(twin.datadir, { recursive: true });
        cpSync(third.datadir, twin.datadir, { recursive: true, filter: (path) => !/\.(log|ipc)$/.test(path) });
        await cluster.bringBack('node3');
        await undisturbed('a key used twice', async () => {
            const members = [listener(cluster, 'node1'), listener(cluster, 'node2')];
            const cluster_ = readCluster(cluster.dir);
            const node = { ...cluster_.nodes.find((n) => n.name === 'twin'), join: [] };
            start(options.otento, cluster_, node);
            writeCluster(cluster.dir, { ...cluster_, nodes: cluster_.nodes.map((n) => n.name === 'twin' ? node : n) });
            await until('the second one says so', () => cluster.prepared('twin').log().includes('another process with this node\'s key is connected'));
            await until('and the members do', () => members.some((log) => log.said().includes('another process with this node key is connected')));
            check((await readiness(third)).includes('in sync'), 'the first one goes on');
            await sleep(1500);
            await cluster.killPrepared('twin');
        });
    });

    step('a node with another genesis is rejected', async () => {
        await undisturbed('strangers', async () => {
            const stranger = await cluster.prepare('stranger');
            const genesis = JSON.parse(readFileSync(join(cluster.dir, 'genesis.json')));
            genesis.extraData = '0x' + '42'.repeat(32);
            writeFileSync(join(cluster.dir, 'other.json'), JSON.stringify(genesis));
            rmSync(join(stranger.datadir, 'geth/chaindata'), { recursive: true, force: true });
            rmSync(join(stranger.datadir, 'geth/genesis.json'), { force: true });
            execFileSync(options.otento, ['--datadir', stranger.datadir, 'init', join(cluster.dir, 'other.json')],
                { stdio: 'ignore' });
            const log = listener(cluster, 'node1');
            cluster.launch('stranger');
            await until('it says that the genesis is another one', () => cluster.prepared('stranger').log().includes('genesis block mismatch'));
            await until('and so does a member', () => log.said().includes('genesis block mismatch'));
            await cluster.killPrepared('stranger');
        });
    });

    step('a port that is in use is reported', async () => {
        cluster.kill('node3');
        const taken = readCluster(cluster.dir).nodes.find((n) => n.name === 'node1');
        for (const ports of [['--port', String(taken.p2pPort), '--raftport', '0'],
            ['--port', '0', '--raftport', String(taken.raftPort)]]) {
            const said = await cluster.startFails(third, ...ports);
            check(/cannot listen on .*address already in use/.test(said),
                `a port in use is named: ${said.split('\n').at(-2)}`);
        }
    });

    step('a clock that is an hour ahead is reported on both sides', async (t) => {
        if (hasFaketime()) {
            writeFileSync(join(cluster.dir, 'ahead'),
                `#!/bin/sh\nexec ${options.faketime} -f +1h ${options.otento} "$@"\n`, { mode: 0o755 });
            const log = listener(cluster, 'node1');
            const otento = cluster.otento;
            cluster.otento = join(cluster.dir, 'ahead');
            await cluster.startOnly('node3');
            cluster.otento = otento;
            await until('a member says whose clock it is', () => /the clock of member 3 is 3[56]\d\d s ahead of this machine's/.test(log.said()), 20);
            await until('and it says so itself', () => /the clock of member 1 is 3[56]\d\d s behind this machine's/.test(cluster.log('node3')), 20);
            process.kill(-cluster.node('node3').pid, 'SIGKILL');  // The group: faketime waits for the node as its child.
        } else {
            t.skip('faketime is missing or cannot run this build; p2p_test covers wrong clocks');
        }
        await cluster.bringBack('node3');
    });

    let list, enodes;
    step('only the nodes in permissioned-nodes.json connect, and changes apply without a restart', async () => {
        cluster.kill('node1');
        list = join(first.datadir, 'permissioned-nodes.json');
        enodes = cluster.nodes.map((n) => n.enode);
        writeFileSync(list, JSON.stringify(enodes));
        await cluster.startOnly('node1', ['--permissioned']);
        const active = async (node, key) =>
            (await call(node.rpc, 'raft_cluster')).find((m) => m.nodeId === key).nodeActive;
        await until('whoever is listed is connected',
            async () => await active(first, own(second)) && await active(first, own(third)));
        const denied = listener(cluster, 'node3');
        writeFileSync(list, JSON.stringify(enodes.slice(0, 2)));
        await until('whoever is not is cut off', async () => !await active(first, own(third)));
        await until('and is told why', () => denied.said().includes('permission denied'));
        writeFileSync(list, JSON.stringify(enodes));
        await until('until it is listed again', async () => await active(first, own(third)), 20);
    });

    step('a member joins over IPv6', async (t) => {
        if (await canListen('::1')) {
            const six = await cluster.prepare('six');
            const file = readCluster(cluster.dir);
            const node = file.nodes.find((n) => n.name === 'six');
            node.enode = six.enode = six.enode.replace('@127.0.0.1:', '@[::1]:');
            writeCluster(cluster.dir, file);
            writeFileSync(list, JSON.stringify([...enodes, six.enode]));
            const id = await call(second.rpc, 'raft_addPeer', [six.enode], 20_000);
            cluster.launch('six', ['--listen.addr', '::1', '--advertise', '::1']);
            await cluster.wait('six', id);
            await until('it votes', async () => await call(six.rpc, 'raft_role') === 'verifier');
            const seen = (await call(second.rpc, 'raft_cluster')).find((m) => m.nodeId === own(six));
            check(seen.hostname === '::1', `its address is kept as it was given: ${seen.hostname}`);
            await committed(second, await send(six));
            await cluster.compareChains();
        } else {
            t.skip('this machine has no IPv6 loopback address');
        }
    });
});
