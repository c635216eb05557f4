// Tests scripts/up: its output, its options for a running cluster, and its handling of an earlier release's folder.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Wallet } from 'ethers';
import { Cluster, ROOT, call, check, parseOptions, run, until } from '../support/lib.mjs';
import { onFailure, step, suite, teardown } from '../support/suite.mjs';
import { logInAs } from '../support/wallet/wallet.mjs';

const options = parseOptions({});
const dir = mkdtempSync(join(tmpdir(), 'otento-up-'));
const up = async (...words) => {
    const { code, stdout, stderr } = await run(join(ROOT, 'scripts/up'), ['--dir', dir, ...words],
        { timeout: 600_000 });
    return { code, stdout, stderr, nodes: words.includes('--json') && code === 0 ? JSON.parse(stdout).nodes : null };
};
const succeed = async (...words) => {
    const result = await up(...words);
    check(result.code === 0, `scripts/up ${words.join(' ')}: ${result.stderr}`);
    return result;
};
const names = (nodes) => nodes.map((node) => node.name).join();

async function pay(url, nonce) {
    const wallet = new Wallet(JSON.parse(readFileSync(join(dir, 'accounts.json')))[0].privateKey);
    const hash = await call(url, 'eth_sendRawTransaction', [await wallet.signTransaction({
        chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000, value: 1, nonce, to: `0x${'77'.repeat(20)}` })]);
    await until('the payment is mined', () => call(url, 'eth_getTransactionReceipt', [hash]));
}

await suite('scripts/up', async () => {
    onFailure(() => {
        if (existsSync(join(dir, 'fleet.log'))) {
            console.error(readFileSync(join(dir, 'fleet.log'), 'utf8').split('\n').slice(-40).join('\n'));
        }
    });
    teardown(async (failed) => {
        await up('--down');
        if (failed) console.error(`kept ${dir}`); else rmSync(dir, { recursive: true, force: true });
    });

    let nodes, stdout, balancer, wallet;
    step('a cluster with a wallet starts and is described in JSON', async () => {
        ({ nodes, stdout } = await succeed('--any-ports', '--nodes', '3', '--wallet', '--json', '--', '--cache', '64'));
        ({ balancer, wallet } = JSON.parse(stdout));
        check((await (await fetch(`${wallet}/openapi.json`)).json()).openapi, 'the wallet serves');
        check(names(nodes) === 'node1,node2,node3' && nodes.every((node) => node.raftId > 0 && node.pid > 0 && node.datadir.startsWith(dir)
            && node.ws.startsWith('ws://') && /^enode:\/\/[0-9a-f]{128}@127/.test(node.enode) && node.readyMs > 0),
                stdout);
        await pay(balancer, 0);
    });

    step('the wallet starts with an invented company, which is created only once', async () => {
        const describe = async () => {
            const { people } = await (await fetch(`${wallet}/api/start`)).json();
            const admin = await logInAs(wallet, people.find((person) => person.role === 'admin'));
            const lists = await Promise.all(['/api/posts?limit=100', '/api/rewards', '/api/admin/redemptions',
                '/api/admin/reports?state=open'].map((path) => admin.get(path)));
            const counts = [people.filter((person) => person.department && person.reading), ...lists.map((list) => list.items)];
            return { admin, counts: counts.map((list) => list.length).join() };
        };
        await until('the company is complete', async () => (await describe()).counts === '26,31,7,4,1');
        const { admin } = await describe();
        check((await admin.get('/api/allowance')).interval === 'monthly', 'the allowance renews');
        await admin.post('/api/admin/company', { timeZone: 'UTC' });
        await succeed('--json');
        check((await admin.get('/api/company')).timeZone === 'UTC', "a second start keeps an administrator's changes");
    });

    step('--restart, --add and --remove change a running cluster', async () => {
        const { nodes: restarted } = await succeed('--restart', 'node2', '--json');
        check(restarted[1].pid !== nodes[1].pid && restarted[0].pid === nodes[0].pid,
            'only the restarted node has a new process');
        process.kill(restarted[0].pid, 'SIGKILL');
        check(names((await succeed('--add', 'blue', '--json')).nodes) === 'node1,node2,node3,blue',
            'a node is added under its name');
        check(names((await succeed('--remove', 'node3', '--json')).nodes) === 'node1,node2,blue', 'a node is removed');
    });

    step('mistaken options are explained', async () => {
        check(/there is no node nobody/.test((await up('--remove', 'nobody')).stderr),
            'an unknown node cannot be removed');
        check(/has 3 nodes already; change the number with 'add'/.test((await succeed('--nodes', '5')).stderr),
            'a cluster keeps its nodes');
        check(/unknown option --node/.test((await up('--node', '5')).stderr), 'a misspelled option is reported');
        await pay(balancer, 1);
    });

    step("a stopped cluster resumes, and --fresh replaces only the cluster's own files", async () => {
        writeFileSync(join(dir, 'notes.txt'), 'mine');
        await succeed('--down', '--json');
        const again = JSON.parse((await succeed('--json')).stdout);
        check(Number(await call(again.balancer, 'eth_getBalance', [`0x${'77'.repeat(20)}`, 'latest'])) === 2,
            'the restarted cluster has both payments');
        const fresh = JSON.parse((await succeed('--json', '--fresh', '--any-ports')).stdout);
        check(Number(await call(fresh.balancer, 'eth_blockNumber')) === 0 && existsSync(join(dir, 'notes.txt')),
            '--fresh resets the chain and keeps other files');
        await succeed('--down');
        rmSync(dir, { recursive: true });
    });

    step('--attest publishes checkpoints that a local witness cosigns, also after a restart', async () => {
        const { attestation, balancer: url } = JSON.parse((await succeed('--attest', '--nodes', '1', '--any-ports', '--json')).stdout);
        await pay(url, 0);
        await succeed('--down');
        await pay(JSON.parse((await succeed('--json')).stdout).balancer, 1);
        await until('both payments are attested', async () => {
            const verified = await run(options.otento, ['archive', 'verify', attestation.archive, '--policy', attestation.policy, '--json']);
            const { checkpoint } = JSON.parse(verified.stdout);
            return checkpoint.witnessed && checkpoint.size > 2;
        });
        await succeed('--down');
        rmSync(dir, { recursive: true });
    });

    step('a running cluster of a release without fleets is adopted', async () => {
        const former = new Cluster(options.otento, dir);
        const [before] = await former.up('--any-ports', '--nodes', '3');
        await pay(before.rpc, 0);
        const adopted = JSON.parse((await succeed('--json', '--any-ports')).stdout);
        check(adopted.nodes[0].rpc === before.rpc && adopted.nodes[0].enode.startsWith(before.enode.slice(0, 136)),
            'the nodes keep their keys and ports');
        await pay(adopted.balancer, 1);
    });
});
