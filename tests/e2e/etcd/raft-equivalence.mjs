// Sends the same transactions, in different orders and batches, to a node that uses the built-in Raft and to one that
// uses etcd with TLS and authentication. Both must reach the same state.
import { Wallet } from 'ethers';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Etcd } from '../support/etcd/etcd.mjs';
import { call, check, freePorts, parseOptions, random, run, removeFolder, until } from '../support/lib.mjs';
import { NodeProcess } from '../support/node-process.mjs';
import { onFailure, step, suite, teardown } from '../support/suite.mjs';

const options = parseOptions({ transactions: 2000, accounts: 40, seed: 1 });
const next = random(options.seed);
const dir = mkdtempSync(join(tmpdir(), 'otento-same-'));
const people = Array.from({ length: options.accounts }, () => Wallet.createRandom());
const pick = (list) => list[Math.floor(next() * list.length)];
const nodes = [];
let etcd = null;

async function serve(name, how) {
    const node = new NodeProcess(options.otento, join(dir, name), await freePorts(3));
    nodes.push(node);
    node.start('--genesis', join(dir, 'genesis.json'), '--raftblocktime', '20', '--txpool.accountqueue', '100000', ...how);
    await node.waitUntilReady();
    return node.rpc;
}

/** Sends the transactions in random batches. Each account's transactions stay in nonce order. */
async function send(rpc, queues) {
    const rest = queues.map((queue) => [...queue]).filter((queue) => queue.length);
    while (rest.length) {
        const bundle = Array.from({ length: 1 + Math.floor(next() * 200) }, () => {
            const queue = rest.length ? pick(rest) : [];
            const raw = queue.shift();
            if (queue.length === 0) rest.splice(rest.indexOf(queue), 1);
            return raw;
        }).filter(Boolean);
        const answers = await (await fetch(rpc, { method: 'POST', headers: { 'content-type': 'application/json' },
            body: JSON.stringify(bundle.map((raw, id) =>
                ({ jsonrpc: '2.0', id, method: 'eth_sendRawTransaction', params: [raw] }))) })).json();
        for (const { error } of answers) check(!error, `the transaction is accepted: ${error?.message}`);
    }
}

async function certify() {
    const openssl = async (...words) => {
        const { code, stderr } = await run('openssl', words);
        check(code === 0, stderr);
    };
    const path = (name) => join(dir, name);
    await openssl('req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout',
        path('ca.key'), '-out', path('ca.pem'), '-subj', '/CN=authority', '-days', '2');
    writeFileSync(path('names'), 'subjectAltName=IP:127.0.0.1');
    for (const name of ['server', 'client']) {
        // etcd's gateway rejects client certificates that have a common name.
        await openssl('req', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout',
            path(`${name}.key`), '-out', path(`${name}.csr`), '-subj', `/O=${name}`);
        await openssl('x509', '-req', '-in', path(`${name}.csr`), '-CA', path('ca.pem'), '-CAkey', path('ca.key'),
            '-CAcreateserial', '-out', path(`${name}.pem`), '-days', '2', '-extfile', path('names'));
    }
    return path;
}

await suite('the same load under Raft and under etcd', async () => {
    onFailure(() => {
        for (const node of nodes) console.error(`\n${node.log.split('\n').slice(-12).join('\n')}`);
    });
    teardown(() => {
        for (const node of nodes) node.signal('SIGKILL');
        etcd?.end();
        removeFolder(dir);
    });
    writeFileSync(join(dir, 'genesis.json'),
        (await run(options.otento, ['genesis', '--fund', people.map((one) => one.address).join(',')])).stdout);
    // Creates the etcd users before TLS is enabled, because that helper uses plain HTTP.
    etcd = await Etcd.start(dir);
    await etcd.enableAuth('only for this test');
    const path = await certify();
    await etcd.enableTls(path);
    const [server] = etcd.clients;
    const how = ['--order', `etcds://${server}/ledger`, '--order.cacert', path('ca.pem'),
        '--order.cert', path('client.pem'), '--order.key', path('client.key')];

    step('a wrong etcd password is reported', async () => {
        const stranger = await run(options.otento, ['--datadir', join(dir, 'stranger'),
            '--genesis', join(dir, 'genesis.json'), ...how, '--order.user', 'ledger:guessed'], { timeout: 20_000 });
        check(stranger.code === 1 && /authentication failed/.test(stranger.stderr),
            `the node reports the failed authentication: ${stranger.stderr.slice(-300)}`);
    });

    step('both nodes reach the same state root', async () => {
        const [byRaft, byEtcd] = [await serve('raft', ['--bootstrap-expect', '1']),
            await serve('etcd', [...how, '--order.user', 'ledger:only for this test'])];
        const queues = people.map(() => []);
        for (let i = 0; i < options.transactions; i++) {
            const who = Math.floor(next() * people.length);
            queues[who].push(await people[who].signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000,
                value: 1 + Math.floor(next() * 1000), nonce: queues[who].length, to: pick(people).address }));
        }
        const roots = await Promise.all([byRaft, byEtcd].map(async (rpc) => {
            await send(rpc, queues);
            await until('all transactions are mined',
                async () => (await Promise.all(people.map((one) => call(rpc, 'eth_getTransactionCount',
                [one.address, 'latest'])))).every((nonce, i) => Number(nonce) === queues[i].length), 120);
            const { stateRoot, number } = await call(rpc, 'eth_getBlockByNumber', ['latest', false]);
            return { stateRoot, number: Number(number) };
        }));
        check(roots[0].stateRoot === roots[1].stateRoot, `the state roots are equal: ${JSON.stringify(roots)}`);
        console.log(`${options.transactions} transactions in ${roots[0].number} and ${roots[1].number} blocks`);
    });
});
