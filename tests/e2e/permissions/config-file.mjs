// A chain from GoQuorum keeps enforcing the permission contracts that permission-config.json names, from qip714Block
// on. Otento's contracts stand in for GoQuorum's here, because they have the same storage layout.
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Wallet } from 'ethers';
import { call, check, freePorts, parseOptions, run, removeFolder } from '../support/lib.mjs';
import { NodeProcess } from '../support/node-process.mjs';
import { onFailure, step, suite, teardown } from '../support/suite.mjs';

const options = parseOptions({});
const dir = mkdtempSync(join(tmpdir(), 'otento-permission-config-'));
const node = new NodeProcess(options.otento, join(dir, 'node'), await freePorts(3));
const { rpc } = node;
const [admin, stranger] = [Wallet.createRandom(), Wallet.createRandom()];
const FIRST_WITH_PERMISSIONS = 3;
const otento = async (...words) => {
    const { code, stdout, stderr } = await run(options.otento, words);
    check(code === 0, `otento ${words.join(' ')}: ${stderr}`);
    return stdout;
};

const start = (...flags) => {
    node.start('--bootstrap-expect', '1', '--http.api', 'eth,personal,quorumPermission', '--allow-insecure-unlock',
        '--lightkdf', ...flags);
    return node.waitUntilReady();
};
const ACTS = { transfer: { to: admin.address }, deploy: { data: '0x00' }, call: { to: admin.address, data: '0x01' } };
const FIRST_MODEL = [[], ['transfer', 'call'], ['transfer', 'deploy', 'call'], ['transfer', 'deploy', 'call']];
const send = async (wallet, act = 'transfer') => {
    const nonce = Number(await call(rpc, 'eth_getTransactionCount', [wallet.address, 'pending']));
    const raw = await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 100_000, nonce,
        ...ACTS[act] });
    return Number((await call(rpc, 'eth_sendRawTransactionSync', [raw])).blockNumber);
};
const refused = async (wallet = stranger, act = 'transfer') => {
    const error = await send(wallet, act).then((number) => new Error(`it was mined in block ${number}`), (e) => e);
    check(/does not have permission/.test(error.message), `${act} is rejected: ${error.message}`);
};

await suite('permission-config.json on a chain from GoQuorum', async () => {
    onFailure(() => console.error(node.log));
    teardown((failed) => {
        node.signal('SIGKILL');
        if (failed) console.error(`kept ${dir}`);
        else removeFolder(dir);
    });
    const made = join(dir, 'made.json');
    writeFileSync(made, await otento('genesis', '--organisation', 'ACME', '--fund', admin.address));
    await otento('--datadir', join(dir, 'made'), 'init', made);
    const { config, ...rest } = JSON.parse(readFileSync(join(dir, 'made/geth/genesis.json'), 'utf8'));
    const forks = Object.fromEntries(['homestead', 'eip150', 'eip155', 'eip158', 'byzantium'].map((fork) =>
        [`${fork}Block`, 0]));
    const genesis = join(dir, 'genesis.json');
    writeFileSync(genesis, JSON.stringify({ ...rest,
        config: { chainId: 1337, ...forks, isQuorum: true, qip714Block: FIRST_WITH_PERMISSIONS } }));
    await otento('--datadir', join(dir, 'node'), 'init', genesis);
    const file = join(dir, 'node/permission-config.json');

    step('a configuration without accounts stops the node', async () => {
        writeFileSync(file, JSON.stringify({ permissionModel: 'v2', ...config.otento.permissions, accounts: [] }));
        const { code, stderr, stdout } = await run(options.otento, ['--datadir', join(dir, 'node'), '--permissioned',
            '--listen.addr', '127.0.0.1', '--port', '0', '--raftport', '0']);
        check(code === 1 && /no accounts given in permission-config\.json\. Network cannot boot up/.test(stderr + stdout), `the node names the missing field: ${stderr}${stdout}`);
        writeFileSync(file, JSON.stringify({ permissionModel: 'v2', ...config.otento.permissions }));
    });

    step('permissions apply from qip714Block on', async () => {
        await start('--permissioned');
        check((await call(rpc, 'quorumPermission_orgList'))[0].orgId === 'ACME', 'the node reads the contracts');
        for (let number = 1; number < FIRST_WITH_PERMISSIONS; number++) {
            check(await send(stranger) === number, 'any account may send before qip714Block');
        }
        await refused();
        await node.stop();
    });

    step('permissions still apply after a restart', async () => {
        await start('--permissioned');
        await refused();
        check(await send(admin) === FIRST_WITH_PERMISSIONS, 'the administrator can send');
        await node.stop();
    });

    step('the access levels of model v1 allow what they allow in GoQuorum', async () => {
        writeFileSync(file, JSON.stringify({ ...config.otento.permissions, permissionModel: 'v1' }));
        await start('--permissioned');
        await call(rpc, 'personal_importRawKey', [admin.privateKey.slice(2), 'x']);
        await call(rpc, 'personal_unlockAccount', [admin.address, 'x', 0]);
        for (const [access, acts] of FIRST_MODEL.entries()) {
            const holder = Wallet.createRandom();
            await call(rpc, 'quorumPermission_addNewRole', ['ACME', `ROLE${access}`, access, false, false]);
            await call(rpc, 'quorumPermission_addAccountToOrg', [holder.address, 'ACME', `ROLE${access}`]);
            for (const act of Object.keys(ACTS)) await (acts.includes(act) ? send(holder, act) : refused(holder, act));
        }
        await node.stop();
    });
});
