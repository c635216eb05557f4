// Reads that have to be fresh: whoever has written on one node sees it on every other one, and a node that cannot know says so.
import { Wallet } from 'ethers';
import { call, check, parseOptions, until } from './lib.mjs';
import { clusterSuite, step } from './suite.mjs';

const options = parseOptions({ nodes: 3, count: 100 });
const TO = '0x' + 'fe'.repeat(20);

/// Status, headers and result of a call with headers or a query of its own.
async function ask(url, method, params, headers = {}) {
    const answer = await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json', ...headers }, body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }) });
    return { status: answer.status, block: Number(answer.headers.get('otento-block-number')), ...await answer.json() };
}

await clusterSuite('fresh reads', options, async (cluster) => {
    const wallet = new Wallet(cluster.accounts[0].privateKey);
    const [writer, ...readers] = cluster.nodes;

    step('a fresh read on another node sees each write at once', async () => {
        for (let nonce = 0; nonce < options.count; ++nonce) {
            const raw = await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000, nonce, to: TO, value: 1 });
            const sent = await ask(writer.rpc, 'eth_sendRawTransactionSync', [raw]);
            check(sent.result?.status === '0x1', `mined: ${JSON.stringify(sent)}`);
            const reader = readers[nonce % readers.length];
            const { result } = nonce % 3 === 0 ? await ask(reader.rpc, 'eth_getBalance', [TO, 'latest'], { 'Otento-Fresh': 'true' })
                : nonce % 3 === 1 ? await ask(`${reader.rpc}/?fresh=true`, 'eth_getBalance', [TO, 'latest'])
                    : await ask(reader.rpc, 'eth_getBalance', [TO, 'latest'], { 'Otento-Min-Block': String(sent.block) });
            check(BigInt(result) === BigInt(nonce + 1), `${reader.name} is behind: ${result} of ${nonce + 1}`);
        }
    });

    step('otento_awaitBlock returns once the node has the block', async () => {
        const head = Number(await call(readers[0].rpc, 'otento_awaitBlock', []));
        check(head >= options.count && Number(await call(readers[1].rpc, 'otento_awaitBlock', ['0x' + head.toString(16)])) >= head, 'otento_awaitBlock');
    });

    step('without a majority, fresh reads fail promptly and other reads still work', async () => {
        cluster.kill(writer.name);
        cluster.kill(readers[0].name);
        await until('the last node has noticed', async () => (await fetch(`${readers[1].rpc}/readyz`)).status === 503);
        const began = Date.now();
        const refused = await ask(readers[1].rpc, 'eth_getBalance', [TO, 'latest'], { 'Otento-Fresh': 'true' });
        check(refused.status === 503 && /could not catch up/.test(refused.error.message), `refused: ${JSON.stringify(refused)}`);
        check(Date.now() - began < 8000, 'refused in time');
        check(BigInt((await ask(readers[1].rpc, 'eth_getBalance', [TO, 'latest'])).result) === BigInt(options.count), 'other reads go on');
    });
});
