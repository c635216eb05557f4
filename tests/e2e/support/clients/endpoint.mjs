// Runs a test of third-party clients against one endpoint: a round-robin balancer in front of three nodes.
import { RoundRobin } from '../cluster/round-robin.mjs';
import { importChain, quorumChain } from '../cluster/imported.mjs';
import { check, parseOptions } from '../lib.mjs';
import { clusterSuite, independentStep, onFailure, teardown } from '../suite.mjs';

/**
 * Parses the options of a client test. With --imported, the cluster continues a chain that GoQuorum began, under
 * GoQuorum's rules. With --single-node, the clients talk to one node without a balancer, which shows whether a failure
 * depends on the balancer.
 */
export const parseClientOptions = () => parseOptions({ imported: false, 'single-node': false });

/**
 * Runs a suite on a new cluster whose nodes have the additional `flags`. `setup` receives the endpoint `{ rpc, ws }` and
 * the cluster. The last steps check that every node served requests and that the nodes have the same chain.
 */
export function clientSuite(title, options, flags, setup) {
    const balanced = !options['single-node'];
    const nodeFlags = [...flags, ...balanced ? ['--rpc.consistent'] : []].join(' ');
    const fullTitle = `${title}, on ${options.imported ? 'an imported' : 'a new'} chain`;
    return clusterSuite(fullTitle, { otento: options.otento, nodes: 3, flags: nodeFlags }, async (cluster) => {
        if (options.imported) {
            const { genesis, file } = quorumChain();
            await importChain(cluster, genesis, file);
            await cluster.up();
            await cluster.waitForLeader();
        }
        const balancer = balanced ? await RoundRobin.start(cluster.nodes) : null;
        if (balancer) {
            onFailure(() => console.error(`\nHAProxy:\n${balancer.log()}`));
            teardown(() => balancer.stop());
        }

        const { rpc, ws } = balancer ?? cluster.nodes[0];
        await setup({ rpc, ws }, cluster);

        if (balancer) {
            independentStep('all three nodes served requests', async (t) => {
                const requests = await balancer.requests();
                t.diagnostic(JSON.stringify(requests));
                check(cluster.nodes.every(({ name }) => requests[name] > 0), 'the balancer used every node');
            });
        }
        independentStep('all chains are equal', () => cluster.compareChains());
    });
}
