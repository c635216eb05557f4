// Regression tests for static-nodes.json, permissioned-nodes.json and disallowed-nodes.json.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { freePorts } from '../e2e/support/lib.mjs';
import {
    assertRejected, assertSuccess, CONCURRENT, nodeId, quorumGenesis, TRANSFER, utf8WithBom, Workspace,
} from './helpers.mjs';

// Permission lists match nodes by ID only. Most entries below have an address at which no node listens.
const [UNUSED_PORT, UNUSED_RAFT_PORT] = await freePorts(2);
const shortEnode = (id, host) => `enode://${id}@${host}:${UNUSED_PORT}`;
const fullEnode = (id, host) => `${shortEnode(id, host)}?discport=0&raftport=${UNUSED_RAFT_PORT}`;
const BOTH_MEMBERS = [fullEnode(nodeId(1), '127.0.0.11'), fullEnode(nodeId(2), '127.0.0.12')];

/**
 * Starts a cluster of two nodes with --permissioned and returns the nodes when both are ready. Neither node can
 * become ready unless it admits the other. `makeLists` receives the nodes and returns their permission lists.
 */
async function startPermissionedCluster(t, makeLists, genesis) {
    const workspace = new Workspace(t);
    const nodes = [await workspace.createNode(genesis), await workspace.createNode(genesis)];
    const { permissioned, disallowed } = makeLists(nodes);
    for (const node of nodes) {
        node.writeList('static-nodes.json', nodes.map(({ enode }) => enode));
        node.writeList('permissioned-nodes.json', permissioned);
        if (disallowed) node.writeList('disallowed-nodes.json', disallowed);
        node.start('--permissioned');
    }
    for (const node of nodes) await node.waitUntilReady();
    return nodes;
}

describe('node lists', CONCURRENT, () => {
    for (const [description, lists] of Object.entries({
        'permissioned-nodes.json has the format of static-nodes.json': { permissioned: BOTH_MEMBERS },
        'permissioned-nodes.json has other addresses and no raftport':
            { permissioned: [shortEnode(nodeId(1), '127.0.0.11'), shortEnode(nodeId(2), '127.0.0.12')] },
        'permissioned-nodes.json lists a node twice': { permissioned: [...BOTH_MEMBERS, BOTH_MEMBERS[0]] },
        'permissioned-nodes.json has an empty entry': { permissioned: [...BOTH_MEMBERS, ''] },
        'disallowed-nodes.json lists a third node without raftport':
            { permissioned: BOTH_MEMBERS, disallowed: [`${shortEnode(nodeId(3), '127.0.0.13')}?discport=0`] },
    })) {
        test(`two nodes form a cluster when ${description}`, async (t) => {
            await startPermissionedCluster(t, () => lists);
        });
    }

    test('two nodes form a cluster when permissioned-nodes.json has their addresses and no raftport', async (t) => {
        const withoutQuery = (node) => `enode://${node.id}@127.0.0.1:${node.p2pPort}`;
        await startPermissionedCluster(t, (nodes) => ({ permissioned: nodes.map(withoutQuery) }), quorumGenesis());
    });

    test('a cluster keeps committing after a malformed entry is added to permissioned-nodes.json', async (t) => {
        const members = (nodes) => nodes.map(({ enode }) => enode);
        const nodes = await startPermissionedCluster(t, (all) => ({ permissioned: members(all) }), quorumGenesis());
        const digitMissing = fullEnode(nodeId(1).slice(1), '127.0.0.9');
        for (const node of nodes) node.writeList('permissioned-nodes.json', [...members(nodes), digitMissing]);

        // A node logs this warning when it checks its open connections against the edited list.
        for (const node of nodes) await node.waitForLog(/permissioned-nodes\.json.*the entry is ignored/);

        // A commit needs both members, so it proves that they are still connected.
        const { transactionHash } = await nodes[0].transact(TRANSFER);
        for (const node of nodes) {
            await node.waitForReceipt(transactionHash);
            await node.waitUntilReady();
            assert.doesNotMatch(node.log, /no node may connect until/);
        }
    });

    test('the error for 700 members in static-nodes.json names the file and the limit', async (t) => {
        const node = await new Workspace(t).createNode();
        const others = Array.from({ length: 699 }, (_, i) => {
            const id = (0x1234567890abcdefn * BigInt(i + 1)).toString(16).padStart(128, '0');
            return fullEnode(id, `127.99.${Math.floor(i / 250)}.${i % 250 + 1}`);
        });
        node.writeList('static-nodes.json', [node.enode, ...others]);
        node.start();
        assertRejected(await node.waitForExit(), /error.*static-nodes\.json has 700 members.* at most \d+/);
    });

    test('audit ignores a byte order mark in static-nodes.json', async (t) => {
        const workspace = new Workspace(t);
        const node = await workspace.startSingleNode({ genesis: quorumGenesis() });
        await node.transact(TRANSFER);
        await node.stop();
        assertSuccess(await workspace.otento('--datadir', node.datadir, 'export', 'blocks.rlp'));

        const audit = async (content) => {
            const list = workspace.write('static-nodes.json', content);
            return assertSuccess(await workspace.otento('audit', '--static-nodes', list, 'blocks.rlp')).stdout;
        };
        const text = JSON.stringify([node.enode], null, 2);
        const expected = await audit(text);
        assert.match(expected, new RegExp(node.id));
        assert.equal(await audit(utf8WithBom(text)), expected);
    });
});
