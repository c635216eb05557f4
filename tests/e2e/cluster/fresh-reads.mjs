// Checks that a fresh read on any node sees earlier writes, and fails on a node that cannot reach a majority.
import { Wallet } from 'ethers';
import { call, check, parseOptions, until } from '../support/lib.mjs';
import { clusterSuite, step } from '../support/suite.mjs';

const options = parseOptions({ nodes: 3, count: 100 });
const TO = '0x' + 'fe'.repeat(20);

/** Sends a call with extra headers, and returns the HTTP status, the block number header and the JSON-RPC response. */
async function ask(url, method, params, headers = {}) {
    const answer = await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json', ...headers },
        body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }) });
    return { status: answer.status, block: Number(answer.headers.get('otento-block-number')), ...await answer.json() };
}

await clusterSuite('fresh reads', options, async (cluster) => {
    const wallet = new Wallet(cluster.accounts[0].privateKey);
    const [writer, ...readers] = cluster.nodes;

    step('a fresh read on another node sees each write at once', async () => {
        for (let nonce = 0; nonce < options.count; ++nonce) {
            const raw = await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000, nonce,
                to: TO, value: 1 });
            const sent = await ask(writer.rpc, 'eth_sendRawTransactionSync', [raw]);
            check(sent.result?.status === '0x1', `the transaction is mined: ${JSON.stringify(sent)}`);
            const reader = readers[nonce % readers.length];
            const { result } = nonce % 3 === 0 ? await ask(reader.rpc, 'eth_getBalance', [TO, 'latest'],
                { 'Otento-Fresh': 'true' })
                : nonce % 3 === 1 ? await ask(`${reader.rpc}/?fresh=true`, 'eth_getBalance', [TO, 'latest'])
                    : await ask(reader.rpc, 'eth_getBalance', [TO, 'latest'],
                        { 'Otento-Min-Block': String(sent.block) });
            check(BigInt(result) === BigInt(nonce + 1),
                `${reader.name} returns the current balance ${nonce + 1}: ${result}`);
        }
    });

    step('otento_awaitBlock returns once the node has the block', async () => {
        const head = Number(await call(readers[0].rpc, 'otento_awaitBlock', []));
        check(head >= options.count
            && Number(await call(readers[1].rpc, 'otento_awaitBlock', ['0x' + head.toString(16)])) >= head,
            'otento_awaitBlock returns at least the awaited block');
    });

    step('without a majority, fresh reads fail promptly and other reads still work', async () => {
        cluster.kill(writer.name);
        cluster.kill(readers[0].name);
        await until('the remaining node is not ready',
            async () => (await fetch(`${readers[1].rpc}/readyz`)).status === 503);
        const began = Date.now();
        const refused = await ask(readers[1].rpc, 'eth_getBalance', [TO, 'latest'], { 'Otento-Fresh': 'true' });
        check(refused.status === 503 && /could not catch up/.test(refused.error.message),
            `the fresh read is rejected: ${JSON.stringify(refused)}`);
        check(Date.now() - began < 8000, 'the rejection comes within 8 seconds');
        check(BigInt((await ask(readers[1].rpc, 'eth_getBalance', [TO, 'latest'])).result) === BigInt(options.count),
            'an ordinary read succeeds');
    });
});
