// Regression tests for JSON-RPC requests that common Ethereum clients send to a GoQuorum network.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { CONCURRENT, FORKS_AFTER_HOMESTEAD, quorumGenesis, TRANSFER, Workspace } from './helpers.mjs';

/** A transaction with nonce 0 that is signed for chain ID 77 as EIP-155 specifies. */
const TRANSFER_FOR_CHAIN_77 = '0xf8618080830186a0943333333333333333333333333333333333333333808081bd'
    + 'a05adfc18071704cf43830942be59210d9b576807b27ec5cc15fa3c6e91610a761'
    + 'a0204ef07c59af6bfe64b388427e60ab05599dfaa88ebc25e8dbd4995e331404fb';

/** Two transactions of one sender for chain ID 10. Both have nonce 1 and gas price 0, and they differ in their data. */
const QUEUED = '0xf8600180830186a0943333333333333333333333333333333333333333808038'
    + 'a0b17ea9ba3ea59ea36972c8718bd6c76c520b68b90bc18d00d9660b08507f45e0'
    + 'a004d7319ebfd5fb0a1d301d6ebd33b96ed8814dbb0bd46d99b4533dc5b561a5d4';
const REPLACEMENT = '0xf8600180830186a0943333333333333333333333333333333333333333800138'
    + 'a01b2e689fe3d559110edf0e84cad029023643742d8224b29626c86e65fc09621f'
    + 'a034e868597877ee7e6557076dc55c0cf7749ae868fc929bd385b5169eb2ee3bb2';

const HASH = /^0x[0-9a-f]{64}$/;

const startNode = (t, ...flags) => new Workspace(t).startSingleNode({ genesis: quorumGenesis(), flags });

const requestWithoutVersion = async (node) => (await fetch(node.url, { method: 'POST', headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ id: 1, method: 'eth_blockNumber', params: [] }) })).json();

describe('JSON-RPC', CONCURRENT, () => {
    // A generator of Raft networks sets these forks to null. Clients still sign with the ID from eth_chainId.
    test('a chain without eip155Block accepts a transaction that is signed for its chain ID', async (t) => {
        const disabledForks = Object.fromEntries(FORKS_AFTER_HOMESTEAD.map((fork) => [fork, null]));
        const genesis = quorumGenesis({ chainId: 77, ...disabledForks });
        const node = await new Workspace(t).startSingleNode({ genesis });
        assert.equal(await node.call('eth_chainId'), '0x4d');
        assert.match(await node.call('eth_sendRawTransaction', TRANSFER_FOR_CHAIN_77), HASH);
    });

    // A sender cannot offer a higher price on a chain that rejects every gas price except 0.
    test('replacing a queued zero-price transaction succeeds or the error names the missing nonce', async (t) => {
        const node = await startNode(t);
        assert.match(await node.call('eth_sendRawTransaction', QUEUED), HASH);
        // The node accepts a replacement once the first transaction has waited for 10 seconds, so both are correct.
        await node.call('eth_sendRawTransaction', REPLACEMENT).then(
            (hash) => assert.match(hash, HASH),
            (error) => assert.match(error.message, /nonce/));
    });

    // Clients that poll over HTTP, such as web3j, web3.py and Nethereum, depend on filters.
    for (const [method, ...params] of [['eth_newBlockFilter'], ['eth_newFilter', { fromBlock: '0x0' }]]) {
        test(`a filter from ${method} can be polled and uninstalled`, async (t) => {
            const node = await startNode(t);
            const filter = await node.call(method, ...params);
            assert.match(filter, /^0x[0-9a-f]+$/);
            assert.ok(Array.isArray(await node.call('eth_getFilterChanges', filter)));
            assert.equal(await node.call('eth_uninstallFilter', filter), true);
        });
    }

    // Block explorers read internal calls this way.
    test('debug_traceTransaction supports the callTracer', async (t) => {
        const node = await startNode(t, '--http.api', 'debug,eth');
        const { transactionHash } = await node.transact(TRANSFER);
        const trace = await node.call('debug_traceTransaction', transactionHash, { tracer: 'callTracer' });
        assert.equal(trace.type, 'CALL');
    });

    // Browser extensions such as MetaMask send their own origin and do not need the CORS header.
    test('an origin that --http.corsdomain does not list gets a response without a CORS header', async (t) => {
        const listedOrigin = 'https://ide.example';
        const node = await startNode(t, '--http.corsdomain', listedOrigin);
        const requestFrom = async (origin) => {
            const response = await fetch(node.url, {
                method: 'POST',
                headers: { origin, 'content-type': 'application/json' },
                body: JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'eth_chainId' }),
            });
            const { result } = await response.json();
            return { result, allowedOrigin: response.headers.get('access-control-allow-origin') };
        };
        assert.deepEqual(await requestFrom(listedOrigin), { result: '0xa', allowedOrigin: listedOrigin });
        const extensionOrigin = `chrome-extension://${'a'.repeat(32)}`;
        assert.deepEqual(await requestFrom(extensionOrigin), { result: '0xa', allowedOrigin: null });
    });

    test("a chain from GoQuorum responds as GoQuorum did where geth's behaviour differs", async (t) => {
        const node = await new Workspace(t).startSingleNode({ genesis: quorumGenesis() });
        for (const range of [{ fromBlock: '0x0', toBlock: '0xffffff' }, { fromBlock: '0x64' }, { fromBlock: '0x64', toBlock: '0x65' }]) {
            assert.deepEqual(await node.call('eth_getLogs', range), []);
        }
        assert.equal((await requestWithoutVersion(node)).result, '0x0');
        for (const method of ['eth_call', 'eth_estimateGas']) {
            await assert.rejects(node.call(method, { data: '0x5f5ff3' }), /invalid opcode: PUSH0/);
        }
    });

    test('other chains reject a request without the member "jsonrpc"', async (t) => {
        assert.equal((await requestWithoutVersion(await new Workspace(t).startSingleNode())).error.code, -32600);
    });
});
