// A member that returns after the cluster has changed finds it again, and a removed one stays out.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { OTENTO_GENESIS, assertSuccess } from '../../cases/helpers.mjs';
import { Scenario, TOKEN_FLAGS, joinFlags, raftId, readiness, waitUntilCaughtUp, waitUntilUnready } from '../support/cluster/scenario.mjs';

describe('returning members', { concurrency: 3 }, () => {
    test('a member follows a leader that was added while it was down', async (t) => {
        const scenario = new Scenario(t);
        const [a, b] = await scenario.bootstrap();
        await b.stop();
        const added = await scenario.addVoter(a);
        await scenario.makeLeader(added);
        scenario.start(b);
        await waitUntilCaughtUp(b, added);
        await scenario.commit(b, a, added);
    });

    test('a member finds its cluster through --join after all other members were replaced', async (t) => {
        const scenario = new Scenario(t);
        const [a, b, c] = await scenario.bootstrap();
        await c.stop();
        const successors = [await scenario.addVoter(a), await scenario.addVoter(a)];
        for (const old of [a, b]) {
            await successors[0].call('raft_removePeer', await raftId(old));
            await old.stop();
        }
        scenario.start(c);
        await waitUntilUnready(c, /restart this node with --join/);
        await c.stop();
        scenario.start(c, ...joinFlags(successors));
        await waitUntilCaughtUp(c, successors[1]);
        await successors[0].stop();
        await c.waitUntilReady();
        await scenario.commit(c, successors[1]);
    });

    test('members that have all moved find each other through --join', async (t) => {
        const scenario = new Scenario(t);
        const nodes = await scenario.bootstrap();
        await scenario.commit(...nodes);
        await Promise.all(nodes.map((node) => node.stop('SIGKILL')));
        for (const node of nodes) await scenario.move(node);
        await scenario.bootstrap({ nodes });
        assert.equal((await scenario.commit(...nodes)).blockNumber, '0x2');
    });

    test('after recover, a lost member rejoins at a new address although another node has its old one', async (t) => {
        const scenario = new Scenario(t);
        const [survivor, lost, other] = await scenario.bootstrap({ flags: TOKEN_FLAGS });
        await scenario.commit(survivor, lost, other);
        await Promise.all([survivor, lost, other].map((node) => node.stop('SIGKILL')));
        assertSuccess(await scenario.otento('--datadir', survivor.datadir, 'recover', '--yes', `${OTENTO_GENESIS.config.chainId}`));
        scenario.start(survivor, ...TOKEN_FLAGS);
        await survivor.waitUntilReady();

        const successor = Object.assign(await scenario.createNode(), { p2pPort: lost.p2pPort, raftPort: lost.raftPort });
        scenario.start(successor, ...joinFlags([survivor]), ...TOKEN_FLAGS);
        await successor.waitUntilReady();
        await scenario.move(lost);
        scenario.start(lost, ...joinFlags([survivor]), ...TOKEN_FLAGS);
        await waitUntilCaughtUp(lost, successor);
        await scenario.commit(lost, survivor, successor);
    });

    test('a node that kept its key but lost its disk rejoins with its token under a new ID', async (t) => {
        const scenario = new Scenario(t);
        const nodes = await scenario.bootstrap({ flags: TOKEN_FLAGS });
        await scenario.commit(...nodes);
        await nodes[2].stop('SIGKILL');
        await scenario.wipe(nodes[2], 3);
        scenario.start(nodes[2], '--bootstrap-expect', '3', ...joinFlags(nodes), ...TOKEN_FLAGS);
        await nodes[2].waitUntilReady();
        assert.equal(await raftId(nodes[2]), 4);
        await scenario.commit(nodes[2], nodes[0], nodes[1]);
    });

    test('a node that an operator removed needs raft_addPeer although it has the token', async (t) => {
        const scenario = new Scenario(t);
        const [a, b, c] = await scenario.bootstrap({ flags: TOKEN_FLAGS });
        await a.call('raft_removePeer', await raftId(c));
        await c.waitForLog(/removed from the cluster by an operator/);
        assert.equal((await a.call('raft_cluster')).length, 2);
        await a.call('raft_addPeer', c.enode);
        await c.waitUntilReady();
        await scenario.commit(c, a, b);
    });

    test('both nodes name a wrong join token, and an unreachable --join address does not hide it', async (t) => {
        const scenario = new Scenario(t);
        const member = await scenario.startSingleNode({ flags: TOKEN_FLAGS });
        const [joiner, absent] = [await scenario.createNode(), await scenario.createNode()];
        scenario.start(joiner, ...joinFlags([member, absent]), '--join-token', 'typo');
        await waitUntilUnready(joiner, /the join token is wrong/);
        await member.waitForLog(/rejected a join request.*the join token is wrong/);
        await joiner.waitForLog(new RegExp(`request failed: 127.0.0.1:${absent.p2pPort}`));
        assert.match((await readiness(joiner)).reason, /the join token is wrong.*raft_addPeer/);
    });
});
