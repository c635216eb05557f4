// Valid and invalid JSON-RPC calls for anvil-comparison.mjs. They refer to the hashes and addresses that its `facts` function
// returns.
const TAGS = ['latest', 'earliest', 'pending', 'safe', 'finalized'];
const ZERO = `0x${'00'.repeat(32)}`;
/** Methods without parameters. Each is called with an empty list, no list, an extra argument and an object. */
const WITHOUT = ['eth_chainId', 'eth_blockNumber', 'eth_syncing', 'eth_accounts', 'eth_gasPrice',
    'eth_maxPriorityFeePerGas', 'net_version',
    'net_listening', 'net_peerCount', 'web3_clientVersion', 'eth_blobBaseFee', 'eth_coinbase', 'eth_mining',
        'eth_hashrate',
    'eth_protocolVersion', 'txpool_status', 'txpool_content', 'txpool_inspect', 'eth_newBlockFilter',
        'eth_newPendingTransactionFilter',
    'rpc_modules', 'eth_baseFee', 'eth_config'];

const executions = (c) => [
    ...[c.value, c.add, c.why, c.custom, c.panic].map((data) => [{ to: c.contract, data }, 'latest']),
    [{ to: c.contract, input: c.value }], [{ from: c.rich, to: c.poor, value: '0x1' }, 'latest'],
    [{ from: c.poor, to: c.rich, value: '0xffffffffffffffffffff' }, 'latest'],
        [{ to: c.contract, data: c.value }, '0xfffff'],
    [{ to: c.contract, data: '0x123' }, 'latest'], [{ to: 'vitalik.eth' }, 'latest'], [], [{}, 'latest'],
    [{ to: c.contract, data: c.value, gas: '0x10' }, 'latest'],
    [{ to: c.contract, data: c.value, gasPrice: '0x1', maxFeePerGas: '0x1' }, 'latest'],
    [{ to: c.contract, data: c.value, nonce: '0x0' }, 'pending'], [{ data: '0x60016000f3' }, 'latest'],
        [{ data: '0xfe' }, 'latest'],
];
const accounts = (c) => [
    ...TAGS.map((tag) => [c.contract, tag]), [c.rich], [c.rich, '0x1'], [c.rich, '0xffffff'], [c.rich, 1],
        [c.rich, 'newest'],
    [c.rich.slice(0, 40), 'latest'], [c.rich.slice(2), 'latest'], [], [null], [c.rich, { blockHash: c.blockHash }],
    [c.rich, { blockHash: c.unknown }], [c.rich, { blockNumber: c.block }], [c.rich, 'latest', 1],
        [c.rich, c.blockHash], [c.rich, null],
];
const transactions = (c) =>
    [c.create, c.transfer, c.call, c.failed, c.dynamic, c.listed, c.unknown].map((hash) => [hash])
    .concat([['0x12'], []]);

/** Returns the parameter lists to try, by method name. */
const methods = (c) => ({
    ...Object.fromEntries(WITHOUT.map((method) => [method, [[], undefined, [1], {}]])),
    web3_sha3: [['0x1234'], ['0x123'], ['hello'], [], ['0x']],
    eth_getBalance: accounts(c), eth_getTransactionCount: accounts(c), eth_getCode: accounts(c),
    eth_getStorageAt: [[c.contract, '0x0', 'latest'], [c.contract, ZERO, 'latest'], [c.contract, 'x', 'latest'],
        [c.contract, `${ZERO}00`, 'latest'], [c.contract, '0x0'], [c.contract]],
    eth_getProof: [[c.contract, ['0x0'], 'latest'], [c.poor, [], 'latest'], [c.contract, [], '0xfffff'],
        [c.contract, ['z'], 'latest'],
        [c.contract]],
    eth_getBlockByNumber: [...TAGS.map((tag) => [tag, false]), [c.block, true], ['0xfffff', false], ['latest'],
        ['x', false], [5, false],
        ['latest', 'yes'], []],
    eth_getBlockByHash: [[c.blockHash, true], [c.blockHash, false], [c.unknown, false], ['0x12', false],
        [c.blockHash], []],
    eth_getBlockTransactionCountByNumber: [[c.block], ['0xfffff'], ['latest'], []],
    eth_getBlockTransactionCountByHash: [[c.blockHash], [c.unknown], ['0x']],
    eth_getBlockReceipts: [[c.block], ['0xfffff'], ['earliest'], [c.blockHash], [c.unknown]],
    eth_getUncleCountByBlockNumber: [[c.block], ['0xfffff']],
        eth_getUncleCountByBlockHash: [[c.blockHash], [c.unknown]],
    eth_getUncleByBlockNumberAndIndex: [[c.block, '0x0']], eth_getUncleByBlockHashAndIndex: [[c.blockHash, '0x0']],
    eth_getTransactionByHash: transactions(c), eth_getTransactionReceipt: transactions(c),
        eth_getRawTransactionByHash: transactions(c),
    debug_getRawTransaction: transactions(c),
    eth_getTransactionByBlockNumberAndIndex: [[c.block, '0x0'], [c.block, '0x9'], ['0xfffff', '0x0'], [c.block]],
    eth_getTransactionByBlockHashAndIndex: [[c.blockHash, '0x0'], [c.unknown, '0x0']],
    eth_getRawTransactionByBlockNumberAndIndex: [[c.block, '0x0']],
    eth_call: [...executions(c),
        [{ to: c.poor, data: '0x' }, 'latest', { [c.poor]: { code: '0x60016000526020600060205ff3' } }],
        [{ to: c.contract, data: c.value }, 'latest', { [c.contract]: { stateDiff: { [ZERO]: ZERO.replace(/0$/, '9') } } }]],
    eth_estimateGas: executions(c), eth_createAccessList: executions(c),
    eth_getLogs: [[{ fromBlock: 'earliest', toBlock: 'latest' }], [{ address: c.contract, fromBlock: '0x0' }],
        [{ blockHash: c.logBlockHash }],
        [{ blockHash: c.unknown }], [{ blockHash: c.logBlockHash, fromBlock: '0x1' }],
            [{ fromBlock: '0x5', toBlock: '0x1' }],
        [{ fromBlock: '0x0', toBlock: '0xfffff' }], [{ fromBlock: '0x0', topics: [c.topic] }],
            [{ fromBlock: '0x0', topics: [[c.topic], null] }],
        [{ topics: ['0x12'] }], [], [{}], [{ address: 'x' }]],
    eth_newFilter: [[{}], [{ address: [c.contract] }], []], eth_getFilterChanges: [['0x1234567'], [], ['x']],
    eth_getFilterLogs: [['0x1234567']], eth_uninstallFilter: [['0x1234567'], []],
    eth_feeHistory: [['0x2', 'latest', []], ['0x2', 'latest', [25, 75]], [2, 'latest', []], ['0x0', 'latest', []],
        ['0x2', 'latest', [75, 25]],
        ['0x2', 'latest', [101]], ['0x2', '0xfffff', []], ['0x2', 'latest'], []],
    eth_sendRawTransaction: [c.sentBefore, c.otherChain, c.littleGas, c.withoutMoney, c.muchGas, '0x', '0x1234',
        'hello', c.good, c.good]
        .map((raw) => [raw]).concat([[]]),
    eth_sendTransaction: [[{ from: c.poor, to: c.rich }], []], eth_sign: [[c.poor, '0x12']],
    eth_signTransaction: [[{ from: c.poor, to: c.rich, gas: '0x5208', gasPrice: '0x0', nonce: '0x0' }]],
    debug_traceTransaction: [[c.call], [c.call, { tracer: 'callTracer' }],
        [c.call, { tracer: 'callTracer', tracerConfig: { withLog: true } }],
        [c.failed, { tracer: 'callTracer' }], [c.call, { tracer: 'prestateTracer' }],
        [c.call, { tracer: 'prestateTracer', tracerConfig: { diffMode: true } }],
            [c.call, { tracer: '4byteTracer' }], [c.unknown],
        [c.call, { tracer: 'nope' }], []],
    debug_traceCall: [[{ to: c.contract, data: c.value }, 'latest'],
        [{ to: c.contract, data: c.why }, 'latest', { tracer: 'callTracer' }]],
    debug_traceBlockByNumber: [[c.logBlock, { tracer: 'callTracer' }], ['0xfffff']],
    debug_traceBlockByHash: [[c.logBlockHash, { tracer: 'callTracer' }]],
    debug_getRawBlock: [[c.block]], debug_getRawHeader: [[c.block]], debug_getRawReceipts: [[c.block]],
    eth_simulateV1: [[{ blockStateCalls: [{ calls: [{ from: c.rich, to: c.contract, data: c.value }] }] }, 'latest'],
        [{ blockStateCalls: [] }, 'latest']],
    eth_subscribe: [['newHeads']], eth_nope: [[]], nope: [[]], '': [[]],
});

export const calls = (facts) =>
    Object.entries(methods(facts)).flatMap(([method, variants]) => variants.map((params) => [method, params]));

/** Request bodies that are malformed, or are notifications or batches. */
export const BODIES = [
    '{', '[]', '1', '[1]', '', '{"jsonrpc":"1.0","id":1,"method":"eth_chainId"}', '{"jsonrpc":"2.0","id":1}',
    '{"jsonrpc":"2.0","method":"eth_chainId"}', '{"jsonrpc":"2.0","id":{},"method":"eth_chainId"}',
    '{"jsonrpc":"2.0","id":"a","method":"eth_chainId"}', '{"jsonrpc":"2.0","id":null,"method":"eth_chainId"}',
    '[{"jsonrpc":"2.0","id":1,"method":"eth_chainId"},{"jsonrpc":"2.0","id":2,"method":"eth_syncing"}]',
];
