// What wallets, libraries and explorers do, with the clients themselves: ethers, viem and plain fetch (as curl). --imported: on a
// chain that GoQuorum began, under its rules, with times in seconds.
import { Contract, ContractFactory, JsonRpcProvider, Network, Wallet, WebSocketProvider } from 'ethers';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createPublicClient, createWalletClient, defineChain, http, parseAbi } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';
import { compile } from '../../../examples/first-light/compile.mjs';
import { clientSuite, parseClientOptions } from '../support/clients/endpoint.mjs';
import { call, check, ROOT } from '../support/lib.mjs';
import { step } from '../support/suite.mjs';

const options = parseClientOptions();
const flags = options.imported ? ['--http.seconds', '--http.api', 'eth,net,web3,raft,otento'] : [];
const { abi, bytecode } = compile(`
    // SPDX-License-Identifier: Apache-2.0
    pragma solidity ^0.8.20;
    contract Counter {
        event Counted(address indexed who, uint256 value);
        error TooMuch(uint256 asked);
        uint256 public value;
        function add(uint256 n) external { if (n > 100) revert TooMuch(n); value += n; emit Counted(msg.sender, value); }
        function fail() external pure { require(false, "not today"); }
    }`, 'Counter', options.imported ? 'constantinople' : 'paris');

async function sendEveryType(provider, wallet, accounts) {
    // ethers takes a base fee of 0 for a chain without EIP-1559, so the type is asked for.
    const sent = await wallet.sendTransaction({ to: accounts[1].address, value: 5n, type: 2, maxFeePerGas: 0n,
        maxPriorityFeePerGas: 0n });
    const receipt = await sent.wait();
    check(receipt.status === 1 && receipt.gasUsed === 21000n && sent.type === 2, 'ethers: an EIP-1559 transfer');
    check((await provider.getTransaction(sent.hash)).blockNumber === receipt.blockNumber,
        'ethers: transaction by hash');
    // Empty blocks may already follow the transfer, because a short chain grows when a client requests a receipt.
    check((await provider.getBlock('latest')).number >= receipt.blockNumber, 'ethers: latest block');
    check((await provider.getBlock(receipt.blockNumber, true)).prefetchedTransactions[0]?.hash === sent.hash,
        'ethers: block with transactions');

    const legacy = await (await wallet.sendTransaction({ to: wallet.address, type: 0 })).wait();
    const listed = await (await wallet.sendTransaction({ to: wallet.address, type: 1, accessList: [] })).wait();
    check(legacy.type === 0 && listed.type === 1, 'ethers: legacy and EIP-2930');

    // A payment whose sender acts as a contract from then on (EIP-7702).
    const acting = new Wallet(accounts[3].privateKey, provider);
    const authorization = await acting.authorize({ address: '0x' + '11'.repeat(20), nonce: 0 });
    const delegated = await (await wallet.sendTransaction({
        to: wallet.address, type: 4, authorizationList: [authorization], maxFeePerGas: 0n, maxPriorityFeePerGas: 0n }))
            .wait();
    check(delegated.type === 4 && await provider.getCode(acting.address) === '0xef0100' + '11'.repeat(20),
        'ethers: EIP-7702');
}

/// One event by a subscription, and by a filter.
async function hearEvent(endpoint, provider, counter) {
    const socket = new WebSocketProvider(endpoint.ws);
    const listening = new Contract(await counter.getAddress(), abi, socket);
    const heard = new Promise((done) => { void listening.on('Counted', (who, value) => done(value)); });
    await listening.listenerCount('Counted');
    await socket.getBlockNumber();  // The subscription was asked for before.
    const filter = await provider.send('eth_newFilter', [{ address: await counter.getAddress() }]);
    const { blockNumber } = await (await counter.add(0)).wait();
    check(await heard === 7n, 'ethers: an event by subscription');
    const changes = await provider.send('eth_getFilterChanges', [filter]);
    check(changes.length === 1 && Number(changes[0].blockNumber) === blockNumber, 'ethers: an event by filter');
    await socket.destroy();
}

async function withEthers(endpoint, cluster) {
    const provider = new JsonRpcProvider(endpoint.rpc, Network.from(1337),
        { staticNetwork: true, pollingInterval: 50, cacheTimeout: -1 });
    const wallet = new Wallet(cluster.accounts[0].privateKey, provider);
    check((await provider.getNetwork()).chainId === 1337n, 'ethers: chain id');
    check(await provider.getBalance(wallet.address) === (options.imported ? 0n : 10n ** 27n), 'ethers: balance');
    const fees = await provider.getFeeData();
    check(fees.gasPrice === 0n, 'ethers: gas is free');

    if (options.imported) {
        const { status, gasUsed, blockNumber } =
            await (await wallet.sendTransaction({ to: cluster.accounts[1].address })).wait();
        const { date } = await provider.getBlock(blockNumber);
        check(status === 1 && gasUsed === 21000n && Math.abs(date - new Date()) < 600_000,
            `ethers: a transfer, at ${date}`);
    } else {
        await sendEveryType(provider, wallet, cluster.accounts);
    }

    const counter = await new ContractFactory(abi, bytecode, wallet).deploy();
    await counter.waitForDeployment();
    const done = await (await counter.add(7)).wait();
    check(await counter.value() === 7n, 'ethers: contract state');
    check(done.logs.length === 1 && done.logs[0].args.value === 7n, 'ethers: event in the receipt');
    check((await counter.queryFilter('Counted')).length === 1, 'ethers: event by filter');
    const refused = await counter.add.staticCall(101).catch((e) => e);
    check(refused.revert?.name === 'TooMuch' && refused.revert.args[0] === 101n, 'ethers: custom error decoded');
    const reason = await counter.fail.staticCall().catch((e) => e);
    check(reason.reason === 'not today', `ethers: revert reason, got ${reason.reason}`);
    const estimate = await counter.add.estimateGas(1).catch((e) => e);
    check(typeof estimate === 'bigint' && estimate > 21000n && estimate < 60000n, 'ethers: gas estimate');
    await hearEvent(endpoint, provider, counter);
    const old = await provider.send('eth_getStorageAt',
        [await counter.getAddress(), '0x0', '0x' + (done.blockNumber - 1).toString(16)]);
    check(BigInt(old) === 0n, 'ethers: state at an older height');
    provider.destroy();
    return counter.getAddress();
}

async function withViem(endpoint, cluster, address) {
    const chain = defineChain({ id: 1337, name: 'Otento', nativeCurrency: { name: 'Ether', symbol: 'ETH',
        decimals: 18 }, rpcUrls: { default: { http: [endpoint.rpc] } } });
    const transport = http(endpoint.rpc);
    const client = createPublicClient({ chain, transport, pollingInterval: 50, cacheTime: 0 });
    const account = privateKeyToAccount(cluster.accounts[2].privateKey);
    const wallet = createWalletClient({ account, chain, transport });
    const typed = parseAbi(['function value() view returns (uint256)', 'function add(uint256 n)',
        'event Counted(address indexed who, uint256 value)']);
    check(await client.getChainId() === 1337, 'viem: chain id');
    const hash = await wallet.writeContract({ address, abi: typed, functionName: 'add', args: [3n] });
    const receipt = await client.waitForTransactionReceipt({ hash });
    check(receipt.status === 'success' && receipt.logs.length === 1, 'viem: contract write');
    check(await client.readContract({ address, abi: typed, functionName: 'value' }) === 10n, 'viem: contract read');
    const logs = await client.getContractEvents({ address, abi: typed, fromBlock: 0n });
    check(logs.length === 3, 'viem: events');
    const block = await client.getBlock({ blockTag: 'finalized' });
    check(block.number >= receipt.blockNumber, 'viem: finalized is the head');
    check(await client.getTransactionCount({ address: account.address }) === 1, 'viem: nonce');
    const estimated = await client.estimateGas({ account, to: address, value: 0n, data: '0x3fa4f245' });
    check(estimated > 21000n, 'viem: estimate');
    const history = await client.getFeeHistory({ blockCount: 4, rewardPercentiles: [50] });
    check(history.baseFeePerGas.every((fee) => fee === 0n), 'viem: fee history');
}

async function withFetch({ rpc }, address) {
    const batch = await (await fetch(rpc,
        { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify([
        { jsonrpc: '2.0', id: 'a', method: 'eth_chainId' }, { jsonrpc: '2.0', id: 2, method: 'net_version' },
        { jsonrpc: '2.0', method: 'eth_blockNumber' }, { jsonrpc: '2.0', id: null, method: 'nope' }]) })).json();
    check(batch.length === 3 && batch[0].id === 'a' && batch[0].result === '0x539' && batch[1].result === '1337',
        'fetch: a batch');
    check(batch[2].error.code === -32601, 'fetch: an unknown method in a batch');
    check(/^Otento\//.test(await call(rpc, 'web3_clientVersion')), 'fetch: client version');
    check(BigInt(await call(rpc, 'eth_getStorageAt', [address, '0x0', 'latest'])) === 10n,
        'fetch: storage');
    const members = await call(rpc, 'raft_cluster');
    check(members.length === 3 && members.filter((m) => m.role === 'minter').length === 1,
        'fetch: raft_cluster has one minter');
    check(members.every((m) => /^[0-9a-f]{128}$/.test(m.nodeId) && m.nodeActive), 'fetch: members are connected');
    const leader = await call(rpc, 'raft_leader');
    check(members.find((m) => m.role === 'minter').nodeId === leader, 'fetch: raft_leader is the minter');
    for (const path of ['/livez', '/readyz', '/metrics']) {
        const answer = await fetch(rpc + path);
        check(answer.status === 200, `fetch: ${path} is 200`);
        if (path === '/metrics') {
            const text = await answer.text();
            const shown = readFileSync(join(ROOT, 'deploy/prometheus/grafana.json'), 'utf8').match(/\botento_\w+/g);
            for (const name of new Set(['otento_raft_term', 'otento_raft_commit_index',
                'otento_raft_elections_total', ...shown])) {
                check(text.includes(`# TYPE ${name} `), `metrics have ${name}`);
            }
        }
    }
    const answer = await fetch(rpc, { method: 'POST', headers: { 'content-type': 'application/json' },
        body: '{"jsonrpc":"2.0","id":1,"method":"eth_blockNumber"}' });
    check(Number(answer.headers.get('otento-block-number')) > 0 && answer.headers.get('otento-role') !== null,
        'fetch: height and role in the headers');
}

await clientSuite('client libraries', options, flags, (endpoint, cluster) => {
    let address;
    step('ethers sends transfers, uses a contract, and reads events, reverts and history', async () => {
        address = await withEthers(endpoint, cluster);
    });

    step('viem reads and writes', async () => {
        await withViem(endpoint, cluster, address);
    });

    step('plain HTTP serves batches, Raft methods, probes and metrics', async () => {
        await withFetch(endpoint, address);
    });
});
