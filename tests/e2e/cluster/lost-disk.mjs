// A node that lost its disk and starts with its usual command replaces its former membership without an operator.
import { call, check, parseOptions, until } from '../support/lib.mjs';
import { allReady, SelfStarting } from '../support/cluster/self-starting.mjs';
import { step } from '../support/suite.mjs';

const options = parseOptions({});

await new SelfStarting(options.otento).suite('restarting a node that lost its disk', async (cluster) => {
    const nodes = await cluster.bootstrap(3);
    await call(nodes[0].rpc, 'otento_setAutopilot', [{ stableSeconds: 1 }]);
    const members = (asked) => call(asked.rpc, 'raft_cluster');

    step('each voter in turn loses its disk and becomes a voter again', async () => {
        for (const [i, lost] of nodes.entries()) {
            const other = nodes[(i + 1) % 3];
            const before = (await members(other)).find((member) => member.p2pPort === lost.p2pPort).raftId;
            await lost.stop('SIGKILL');
            await lost.init();
            const began = Date.now();
            lost.start();
            await allReady([lost]);
            await until('the node is a voter under a new Raft ID', async () => {
                const now = await members(other);
                return now.length === 3 && now.every((member) => member.role !== 'learner' && member.raftId !== before);
            }, 60);
            console.log(`${lost.name} votes again ${((Date.now() - began) / 1000).toFixed(1)} s after its start`);
        }
    });

    step('no original Raft ID remains', async () => {
        check((await members(nodes[0])).every((member) => member.raftId > 3), 'all members have new Raft IDs');
    });
});
