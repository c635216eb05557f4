// Deploys and initializes GoQuorum's own permission contracts, in both models. Otento must read them, enforce their
// roles, and change them through the quorumPermission API.
import { mkdtempSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Interface, Wallet, getCreateAddress } from 'ethers';
import { call, check, freePorts, parseOptions, run, removeFolder } from '../support/lib.mjs';
import { NodeProcess } from '../support/node-process.mjs';
import { onFailure, step, suite, teardown } from '../support/suite.mjs';

const require = createRequire(new URL('../goquorum/package.json', import.meta.url));
const options = parseOptions({});
const SOURCES = join(dirname(require.resolve('quorum-dev-quickstart/package.json')),
    'files/goquorum/smart_contracts/permissioning/contracts');
const MANAGERS = { orgMgrAddress: 'OrgManager', roleMgrAddress: 'RoleManager', accountMgrAddress: 'AccountManager',
    voterMgrAddress: 'VoterManager', nodeMgrAddress: 'NodeManager' };
const POLICY = { nwAdminOrg: 'ADMINORG', nwAdminRole: 'ADMIN', orgAdminRole: 'ORGADMIN' };

function compile(model) {
    const files = readdirSync(join(SOURCES, model)).filter((name) => name.endsWith('.sol'));
    const output = JSON.parse(require('solc').compile(JSON.stringify({
        language: 'Solidity',
        sources: Object.fromEntries(files.map((name) =>
            [name, { content: readFileSync(join(SOURCES, model, name), 'utf8') }])),
        settings: { evmVersion: 'byzantium', optimizer: { enabled: true, runs: 200 },
            outputSelection: { '*': { '*': ['abi', 'evm.bytecode.object'] } } },
    })));
    const errors = (output.errors ?? []).filter((one) => one.severity === 'error');
    check(errors.length === 0, errors.map((one) => one.formattedMessage).join('\n'));
    return (name) => ({ abi: new Interface(output.contracts[`${name}.sol`][name].abi),
        code: `0x${output.contracts[`${name}.sol`][name].evm.bytecode.object}` });
}

async function tryModel(model) {
    const dir = mkdtempSync(join(tmpdir(), `otento-permission-${model}-`));
    const node = new NodeProcess(options.otento, join(dir, 'node'), await freePorts(3));
    const { rpc, p2pPort: p2p, raftPort: raft } = node;
    const guardian = Wallet.createRandom();
    const start = (...flags) => {
        node.start('--bootstrap-expect', '1', '--raftblocktime', '1', '--http.api', 'eth,personal,quorumPermission',
            '--allow-insecure-unlock', '--lightkdf', ...flags);
        return node.waitUntilReady();
    };
    const send = async (wallet, tx) => {
        const nonce = Number(await call(rpc, 'eth_getTransactionCount', [wallet.address, 'pending']));
        const raw = await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 20_000_000, nonce,
            ...tx });
        const receipt = await call(rpc, 'eth_sendRawTransactionSync', [raw], 30_000);
        check(Number(receipt.status) === 1, `the transaction succeeds: ${JSON.stringify(tx).slice(0, 200)}`);
        return getCreateAddress({ from: wallet.address, nonce });
    };
    const permission = (method, ...words) => call(rpc, `quorumPermission_${method}`, words, 30_000);
    onFailure(() => console.error(node.log.slice(-2000)));
    teardown(() => {
        node.signal('SIGKILL');
        removeFolder(dir);
    });
    const forks = Object.fromEntries(['homestead', 'eip150', 'eip155', 'eip158',
        'byzantium'].map((fork) => [`${fork}Block`, 0]));
    writeFileSync(join(dir, 'genesis.json'),
        JSON.stringify({ config: { chainId: 1337, ...forks, isQuorum: true,
        maxCodeSizeConfig: [{ block: 0, size: 35 }] },
        difficulty: '0x0', gasLimit: '0xE0000000', alloc: {} }));
    const made = await run(options.otento, ['--datadir', join(dir, 'node'), 'init', join(dir, 'genesis.json')]);
    check(made.code === 0, made.stderr);
    await start();

    let config, key;
    step("the contracts are deployed and initialized as GoQuorum's manual describes", async () => {
        const contract = compile(model);
        const deploy = (name, ...words) => {
            const { abi, code } = contract(name);
            return send(guardian, { data: code + abi.encodeDeploy(words).slice(2) });
        };
        config = { permissionModel: model, ...POLICY, accounts: [guardian.address], subOrgBreadth: 3, subOrgDepth: 4 };
        const upgradable = config.upgrdableAddress = await deploy('PermissionsUpgradable', guardian.address);
        for (const [field, name] of Object.entries(MANAGERS)) config[field] = await deploy(name, upgradable);
        config.interfaceAddress = await deploy('PermissionsInterface', upgradable);
        config.implAddress = await deploy('PermissionsImplementation', upgradable,
            ...Object.keys(MANAGERS).map((field) => config[field]));
        await send(guardian, { to: upgradable, data: contract('PermissionsUpgradable').abi.encodeFunctionData('init',
            [config.interfaceAddress, config.implAddress]) });
        const { abi } = contract('PermissionsInterface');
        const boot = (name, ...words) =>
            send(guardian, { to: config.interfaceAddress, data: abi.encodeFunctionData(name, words) });
        const enode = (await run(options.otento, ['--datadir', join(dir, 'node'), '--advertise', '127.0.0.1',
            '--port', String(p2p), '--raftport', String(raft), 'enode'])).stdout.trim();
        [, key] = /enode:\/\/([0-9a-f]{128})/.exec(enode) ?? [];
        check(key, `the enode URL has a node ID: ${enode}`);
        await boot('setPolicy', ...Object.values(POLICY));
        await boot('init', config.subOrgBreadth, config.subOrgDepth);
        await (model === 'v1' ? boot('addAdminNode', enode) : boot('addAdminNode', key, '127.0.0.1', p2p, raft));
        await boot('addAdminAccount', guardian.address);
        await boot('updateNetworkBootStatus');
        await node.stop();
    });

    step('the node reads the organisation, account, role and node from the contracts', async () => {
        writeFileSync(join(dir, 'node/permission-config.json'), JSON.stringify(config));
        await start('--permissioned');
        const [org] = await permission('orgList');
        check(org.fullOrgId === 'ADMINORG' && org.level === 1 && org.status === 2, JSON.stringify(org));
        const [admin] = await permission('acctList');
        check(admin.acctId === guardian.address.toLowerCase() && admin.roleId === 'ADMIN' && admin.isOrgAdmin
            && admin.status === 2, JSON.stringify(admin));
        const [role] = await permission('roleList');
        check(role.roleId === 'ADMIN' && role.access === 3 && role.isVoter && role.isAdmin && role.active,
            JSON.stringify(role));
        const [listed] = await permission('nodeList');
        check(listed.orgId === 'ADMINORG' && listed.status === 2 && listed.url.includes(key), JSON.stringify(listed));
        check(await permission('connectionAllowed', key, '127.0.0.1', p2p) === true, 'the node is allowed to connect');
    });

    let clerk, head, stranger;
    const found = async (list, name, value) => (await permission(list)).find((one) => one[name] === value)?.status;
    step('an organisation is proposed and approved', async () => {
        await call(rpc, 'personal_importRawKey', [guardian.privateKey.slice(2), 'x']);
        await call(rpc, 'personal_unlockAccount', [guardian.address, 'x', 0]);
        [clerk, head, stranger] = Array.from({ length: 3 }, () => Wallet.createRandom());
        const other = `enode://${'7'.repeat(128)}@10.0.0.9:30303?discport=0&raftport=50400`;
        await permission('addOrg', 'SUN', other, head.address);
        check(await found('orgList', 'fullOrgId', 'SUN') === 1
            && await found('acctList', 'acctId', head.address.toLowerCase()) === 1, 'the organisation is proposed');
        await permission('approveOrg', 'SUN', other, head.address);
        check(await found('orgList', 'fullOrgId', 'SUN') === 2
            && await found('acctList', 'acctId', head.address.toLowerCase()) === 2, 'the organisation is approved');
    });

    const may = (wallet, tx) => send(wallet, { gasLimit: 100_000, ...tx }).then(() => true, (error) => {
        check(/does not have permission/.test(error.message), error.message);
        return false;
    });
    let to;
    step('accounts can do exactly what their roles allow', async () => {
        await permission('addNewRole', 'ADMINORG', 'CLERK', 1, false, false);
        await permission('addAccountToOrg', clerk.address, 'ADMINORG', 'CLERK');
        to = head.address;
        check(await may(head, { data: '0x00' }) && await may(clerk, { to }) && !await may(clerk, { data: '0x00' })
            && !await may(stranger, { to }), 'each account can do what its role allows');
        check(await may(clerk, { to, data: '0x01' }) === (model === 'v1'),
            'transfer access includes contract calls only in model v1');
    });

    step('a suspended account cannot send', async () => {
        await permission('updateAccountStatus', 'ADMINORG', clerk.address, 1);
        check(await found('acctList', 'acctId', clerk.address.toLowerCase()) === 4 && !await may(clerk, { to }),
            'the account is suspended');
        await node.stop();
    });
}

for (const model of ['v1', 'v2']) await suite(`GoQuorum's permission contracts, model ${model}`, () => tryModel(model));
