// Searches logs with ethers, both in the indexed blocks and in the newer blocks that are not indexed yet.
import { JsonRpcProvider, Network } from 'ethers';
import { deployEmitter, indexedBlocks, topicsOf, transact } from '../support/clients/emitter.mjs';
import { Cluster, call, check, parseOptions, until } from '../support/lib.mjs';
import { onFailure, step, suite, teardown } from '../support/suite.mjs';

const PER_CALL = 2000;
const CALLS = 20;
const cluster = await Cluster.start({ ...parseOptions({}), nodes: 1 });
await suite('the log index', async () => {
    onFailure(() => cluster.describe());
    teardown(() => cluster.stop());
    const [{ rpc }] = cluster.nodes;
    const [{ privateKey }] = cluster.accounts;
    const address = await deployEmitter(rpc, privateKey, PER_CALL);
    const emitted = [];
    for (let i = 0; i < CALLS; i++) emitted.push(...(await transact(rpc, privateKey, { to: address })).logs);
    const place = (log) => [log.blockHash, log.transactionHash, Number(log.index ?? log.logIndex),
        ...log.topics].join();

    const search = async (url) => {
        await until('the logs are indexed',
            async () => await indexedBlocks(url) > Number(emitted[30_000].blockNumber), 120);
        const provider = new JsonRpcProvider(url, Network.from(1337), { staticNetwork: true });
        for (const [first, count] of [[0, 1], [17_999, 1], [18_000, 100], [39_900, 100], [30_000, 10_000],
            [40_000, 100]]) {
            const found = await provider.getLogs({ fromBlock: 0, address, topics: topicsOf(first, count) });
            check(found.map(place).join() === emitted.slice(first, first + count).map(place).join(),
                `the search finds ${count} logs from log ${first} at ${url}`);
        }
        provider.destroy();
    };

    step('searches find the right logs on the node that mined them', async () => {
        await search(rpc);
    });

    step('searches find the same logs after the node is killed', async () => {
        cluster.kill('node1');
        await cluster.gone('node1');
        await cluster.bringBack('node1');
        await search(rpc);
    });

    step('searches find the same logs on a node that joined later', async () => {
        const added = await cluster.prepare('late');
        await cluster.join('late', await call(rpc, 'raft_addLearner', [added.enode], 20_000));
        await search(added.rpc);
    });
});
