// Helpers for tests in which an operator stops, wipes, moves and restores the nodes of one cluster.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { Wallet } from 'ethers';
import { OTENTO_GENESIS, Workspace, assertSuccess, nodeKey } from '../../../cases/helpers.mjs';
import { freePorts } from '../lib.mjs';

export const TOKEN_FLAGS = ['--join-token', 'secret', '--accept-join-token', 'secret'];

const sender = new Wallet(`0x${'42'.repeat(32)}`);

/** Returns a genesis document with all forks up to Shanghai, and with Cancun from `cancunTime` if that is given. */
export function genesisWithCancun(cancunTime) {
    const forks = 'homestead eip150 eip155 eip158 byzantium constantinople petersburg istanbul berlin london'.split(' ');
    const config = { ...OTENTO_GENESIS.config, ...Object.fromEntries(forks.map((fork) => [`${fork}Block`, 0])) };
    return { ...OTENTO_GENESIS, config: { ...config, terminalTotalDifficulty: 0, shanghaiTime: 0, cancunTime } };
}

/** Returns the flags that name these nodes as the ones to contact. */
export const joinFlags = (nodes) => nodes.flatMap((node) => ['--join', `127.0.0.1:${node.p2pPort}`]);

/** Returns the node's /readyz response as `{ready, reason}`. */
export const readiness = async (node) => (await fetch(`${node.url}/readyz`)).json();

/** Waits until the node is not ready for a reason that matches `pattern`. */
export function waitUntilUnready(node, pattern) {
    return node.waitFor(`the node is not ready because of ${pattern}`, async () => {
        const { ready, reason } = await readiness(node);
        assert.ok(!ready && pattern.test(reason), reason);
        return reason;
    });
}

/** Returns the node's Raft ID. */
export const raftId = async (node) => (await node.call('otento_status')).raftId;

/** Waits until a returning node is ready, and asserts that it then knows `member`, which joined while it was away. */
export async function waitUntilCaughtUp(node, member) {
    const id = await raftId(member);
    await node.waitUntilReady();
    assert.ok((await node.call('raft_cluster')).some((one) => one.raftId === id), `the node is ready but lacks member ${id}:\n${node.log}`);
}

export class Scenario extends Workspace {
    /** Starts a node with the flags that every node of these tests has. */
    start(node, ...flags) {
        node.start('--advertise', '127.0.0.1', '--http.api', 'eth,raft,otento', '--confirmations', '0', ...flags);
    }

    /** Starts new or prepared nodes as one cluster, and returns them when all are ready. */
    async bootstrap({ flags = [], nodes = [], genesis = OTENTO_GENESIS } = {}) {
        while (nodes.length < 3) nodes.push(await this.createNode(genesis));
        for (const node of nodes) this.start(node, '--bootstrap-expect', '3', ...joinFlags(nodes), ...flags);
        for (const node of nodes) await node.waitUntilReady();
        return nodes;
    }

    /** Adds a new node through `member` and returns it when it is a voter. */
    async addVoter(member) {
        const node = await this.createNode();
        this.start(node, ...joinFlags([member]));
        const id = await member.call('raft_addPeer', node.enode);
        await node.waitUntilReady();
        await member.waitFor('the new node votes', async () =>
            (await member.call('raft_cluster')).some((one) => one.raftId === id && one.role !== 'learner'));
        return node;
    }

    /** Transfers leadership to `node`. The request is repeated while an election or a change is in progress. */
    async makeLeader(node) {
        await node.waitFor('the node leads', async () => {
            await node.call('otento_transferLeadership', await raftId(node));
            return await node.call('raft_role') === 'minter';
        });
    }

    /** Commits one transaction through `node`, and returns its receipt when all `others` have it too. */
    async commit(node, ...others) {
        const nonce = Number(await node.call('eth_getTransactionCount', sender.address, 'latest'));
        const receipt = await node.transact(await sender.signTransaction(
            { chainId: OTENTO_GENESIS.config.chainId, type: 0, gasPrice: 0, gasLimit: 21_000, nonce, to: sender.address }));
        for (const other of others) {
            assert.equal((await other.waitForReceipt(receipt.transactionHash)).blockHash, receipt.blockHash);
        }
        return receipt;
    }

    /** Gives a stopped node new ports. */
    async move(node) {
        [node.p2pPort, node.raftPort] = await freePorts(2);
        node.enode = `enode://${node.id}@127.0.0.1:${node.p2pPort}?discport=0&raftport=${node.raftPort}`;
    }

    /** Replaces the data directory of stopped node `number` with a new one that has the same key. */
    async wipe(node, number) {
        rmSync(node.datadir, { recursive: true });
        this.write(join(node.datadir, 'geth/nodekey'), nodeKey(number));
        assertSuccess(await this.init(node.datadir, OTENTO_GENESIS));
    }

    /** Copies the node's blocks into the archive in the folder `archive`. */
    async archive(node) {
        assertSuccess(await this.otento('archive', '--once', '--from', node.url, '--to', 'archive'));
    }

    /** Restores three new nodes from that archive, and returns them when their cluster is ready. */
    async restoreCluster(genesis = OTENTO_GENESIS) {
        const nodes = [];
        while (nodes.length < 3) {
            nodes.push(await this.createNode(genesis));
            assertSuccess(await this.otento('restore', '--from', 'archive', '--datadir', nodes.at(-1).datadir));
        }
        return this.bootstrap({ nodes, flags: TOKEN_FLAGS });
    }
}
