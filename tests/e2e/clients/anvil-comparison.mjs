// Creates the same history on Otento and on Anvil, and sends both the same valid and invalid calls. The responses must
// have the same shape and error code, unless REASONS and the manual explain the difference.
import { ContractFactory, JsonRpcProvider, Wallet } from 'ethers';
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compile } from '../../../examples/first-light/compile.mjs';
import { BODIES, calls } from '../support/clients/anvil-calls.mjs';
import { check, freePorts, parseOptions, ROOT, until } from '../support/lib.mjs';
import { clusterSuite, step, teardown } from '../support/suite.mjs';

const options = parseOptions({ nodes: 1, all: false, flags: '--http.api eth,net,web3,debug,txpool --confirmations 0' });
const ANVIL = join(ROOT, 'tests/e2e/libraries/node_modules/.bin/anvil');
/** The first private key of Anvil's default mnemonic. */
const ANVIL_KEY = '0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80';
const { abi, bytecode } = compile(`
    // SPDX-License-Identifier: Apache-2.0
    pragma solidity ^0.8.20;
    contract Facts {
        event Added(address indexed who, uint256 value);
        error Bad(uint256 n);
        uint256 public value;
        function add(uint256 n) external { value += n; emit Added(msg.sender, value); }
        function why() external pure { require(false, "not today"); }
        function custom() external pure { revert Bad(7); }
        function panic(uint256 n) external pure returns (uint256) { return 1 / n; }
    }`, 'Facts');

/** Known differences, as pairs of a pattern and its explanation. The first matching pattern applies. */
const REASONS = [
    [/ours .*anvil error -32601/, 'Anvil does not have the method'],
    [/anvil error -32602 invalid length/, 'Optional parameters may be omitted, as in geth'],
    [/anvil error (-32602 BlockOutOfRange|-32001)/, 'A missing block is `null`, and its state is error -32000 `header not found`, as in geth'],
    [/ours error -32602 .*without 0x prefix|ours error -32602 .*non-string|storage key too long/, 'Otento and geth reject invalid input that Anvil accepts'],
    [/anvil error -32602 odd number of digits/, 'Short storage keys are read as quantities, as in geth'],
    [/anvil error (-32003|-32602|-32603)/, 'Errors without a code of their own use -32000, as in geth'],
    [/both gasPrice and/, 'A call cannot have both `gasPrice` and EIP-1559 fees, as in geth'],
    [/createAccessList .*ours \{/, 'A failing call still returns an access list, with `error`, as in geth'],
    [/invalid block range|beyond current head|invalid reward percentile|beyond head block|empty input/, 'Otento and geth reject invalid input that Anvil accepts'],
    [/insufficient funds/, 'Gas estimation checks the balance of the sender, which Anvil does not'],
    [/invalid chain id|transaction not found|unknown account/, 'Anvil accepts requests that a real chain must reject'],
    [/pending.* shape \.hash: null/, 'The pending block has no hash, nonce or miner'],
    [/shape .*(extraData|timestampNanos|totalDifficulty)/, 'Blocks have a seal and `timestampNanos`, and no `totalDifficulty`'],
    [/shape .*(blobGasPrice|blockTimestamp)/, 'Receipts have no `blockTimestamp`, and no `blobGasPrice` without blobs, as in geth'],
    [/eth_feeHistory .*reward/, '`reward` is present only if percentiles were requested'],
    [/getRawTransaction.* shape : hex/, 'An unknown raw transaction is `0x`, as in geth'],
    [/eth_config|eth_simulateV1|eth_protocolVersion/, 'Fields follow the standard, or geth where the standard is silent'],
    [/prestateTracer|structLogs/, 'Anvil charges gas and records no trace steps by default'],
    [/^POST/, 'As in geth, invalid JSON gives -32700, a notification gets no response, and each call in a batch gets its own'],
    [/^ /, 'A request without a method is invalid'],
];

async function post(url, body) {
    const answer = await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body });
    const text = await answer.text();
    return text === '' ? { nothing: true } : JSON.parse(text);
}

/** Sends the test's transactions to a chain, and returns the hashes, addresses and payloads that the calls use. */
async function facts(url, key) {
    const provider = new JsonRpcProvider(url, undefined, { cacheTimeout: -1, pollingInterval: 50 });
    const rich = new Wallet(key, provider);
    const poor = `0x${'77'.repeat(20)}`;
    const price = { gasPrice: 3_000_000_000n };
    const contract = await new ContractFactory(abi, bytecode, rich).deploy(price);
    await contract.waitForDeployment();
    const encode = (name, ...values) => contract.interface.encodeFunctionData(name, values);
    const transfer = await (await rich.sendTransaction({ to: poor, value: 5n, ...price })).wait();
    const call = await (await contract.add(3, price)).wait();
    const failed = await rich.sendTransaction({ to: contract, data: encode('why'), gasLimit: 100_000, ...price });
    await failed.wait().catch(() => null);
    const dynamic = await (await contract.add(4,
        { maxFeePerGas: 3_000_000_000n, maxPriorityFeePerGas: 1_000_000_000n })).wait();
    const accessList = [{ address: await contract.getAddress(), storageKeys: [`0x${'00'.repeat(32)}`] }];
    const listed = await (await contract.add(4, { ...price, type: 1, accessList })).wait();
    const { chainId } = await provider.getNetwork();
    const nonce = await rich.getNonce();
    const sign = (more, wallet = rich) =>
        wallet.signTransaction({ type: 0, to: poor, value: 1n, nonce, gasLimit: 21_000, chainId, ...price, ...more });
    const hex = (number) => `0x${number.toString(16)}`;
    const out = {
        rich: rich.address, poor, contract: await contract.getAddress(), unknown: `0x${'99'.repeat(32)}`,
        create: contract.deploymentTransaction().hash, transfer: transfer.hash, call: call.hash, failed: failed.hash,
            dynamic: dynamic.hash,
        listed: listed.hash, block: hex(transfer.blockNumber), blockHash: transfer.blockHash,
            logBlock: hex(call.blockNumber),
        logBlockHash: call.blockHash, topic: contract.interface.getEvent('Added').topicHash,
        value: encode('value'), add: encode('add', 1), why: encode('why'), custom: encode('custom'),
            panic: encode('panic', 0),
        good: await sign({}), sentBefore: await sign({ nonce: 0 }), otherChain: await sign({ chainId: 5n }),
        littleGas: await sign({ gasLimit: 20_000 }), muchGas: await sign({ gasLimit: 10n ** 12n }),
        withoutMoney: await sign({ value: 10n ** 18n, nonce: 0 }, new Wallet(`0x${'42'.repeat(32)}`)),
    };
    provider.destroy();
    return out;
}

/** Returns the kind of value at each path of a JSON value, as [path, kind] pairs. */
function shape(value, path = '') {
    if (typeof value === 'string') {
        return [[path, !/^0x[0-9a-f]*$/i.test(value) ? 'text' : value.length > 40 ? 'data' : /^0x(0|[1-9a-f][0-9a-f]*)$/.test(value) ? 'quantity' : 'hex']];
    }
    if (value === null || typeof value !== 'object') return [[path, value === null ? 'null' : typeof value]];
    if (Array.isArray(value)) return value.length ? shape(value[0], `${path}[]`) : [[`${path}[]`, 'empty']];
    const members = Object.entries(value);
    return members.length ? members.flatMap(([name, member]) => shape(member, `${path}.${/^0x[0-9a-f]{40}$/i.test(name) ? 'ADDRESS' : name}`))
        : [[path, 'empty']];
}

function difference(ours, theirs) {
    if (ours.error && theirs.error && ours.error.code === theirs.error.code) return '';
    if (ours.result === undefined || theirs.result === undefined || Array.isArray(ours)) {
        const brief = (answer) =>
            answer.error ? `error ${answer.error.code} ${answer.error.message}` : JSON.stringify(answer.result ?? answer);
        const same = Array.isArray(ours) && Array.isArray(theirs) && ours.length === theirs.length;
        return same || (ours.nothing
            && theirs.nothing) ? '' : `ours ${brief(ours).slice(0, 100)} anvil ${brief(theirs).slice(0, 100)}`;
    }
    const [a, b] = [new Map(shape(ours.result)), new Map(shape(theirs.result))];
    const found = [...new Set([...a.keys(), ...b.keys()])].filter((path) =>
        a.get(path) !== b.get(path) && a.get(path) !== 'empty' && b.get(path) !== 'empty' && !(/^0x/.test(ours.result) && a.get(path) !== 'null'
            && b.get(path) !== 'null'));
    return found.length ? `shape ${found.map((path) => `${path}: ${a.get(path) ?? 'absent'}, anvil ${b.get(path) ?? 'absent'}`).join('; ')}` : '';
}

await clusterSuite('JSON-RPC responses compared with Anvil', options, async (cluster) => {
    const ours = cluster.nodes[0].rpc;
    const [port] = await freePorts(1);
    const theirs = `http://127.0.0.1:${port}`;
    const anvil = spawn(ANVIL,
        ['--port', port, '--gas-price', '0', '--block-base-fee-per-gas', '0', '--silent'].map(String),
        { stdio: 'ignore' });
    teardown(() => anvil.kill());
    await until('Anvil is running',
        async () => (await post(theirs, '{"jsonrpc":"2.0","id":1,"method":"eth_chainId","params":[]}')).result);
    const key = JSON.parse(readFileSync(join(cluster.dir, 'accounts.json')))[0].privateKey;

    let here, there;
    step('both chains accept the same transactions', async () => {
        [here, there] = [await facts(ours, key), await facts(theirs, ANVIL_KEY)];
    });

    const used = new Map();
    step('every difference between the responses has a known reason', async () => {
        const [mine, others] = [calls(here), calls(there)];
        const body = ([method, params]) => JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
        const pairs = [...mine.map((call, i) => [`${call[0]} ${JSON.stringify(call[1])}`, body(call), body(others[i])]),
            ...BODIES.map((text) => [`POST ${text}`, text, text])];
        const unexplained = [];
        for (const [name, asked, askedThere] of pairs) {
            const found = difference(await post(ours, asked), await post(theirs, askedThere));
            if (!found) continue;
            const reason = REASONS.find(([pattern]) => pattern.test(`${name} ${found}`))?.[1];
            if (options.all || !reason) {
                console.log(`${name.slice(0, 200)}\n    ${found}\n    ${reason ?? 'NO REASON'}`);
            }
            if (reason) used.set(reason, (used.get(reason) ?? 0) + 1); else unexplained.push(name);
        }
        console.log(`${pairs.length} calls, ${[...used.values()].reduce((sum, count) => sum + count, 0)} differ for ${used.size} reasons`);
        check(unexplained.length === 0, `every difference has a reason; ${unexplained.length} have none`);
    });

    step('the manual lists the reason for every difference', () => {
        const manual = readFileSync(join(ROOT, 'docs/reference/json-rpc.md'), 'utf8');
        for (const reason of used.keys()) check(manual.includes(reason), `docs/reference/json-rpc.md says: ${reason}`);
    });
});
