// The nodes of an explored cluster, their start command, and the `otento` commands that an operator runs on them.
import { execFile } from 'node:child_process';
import { copyFileSync, renameSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Network } from '../network.mjs';
import { Etcd, orderUrl } from './etcd.mjs';
import { Node } from './node.mjs';
import { ADMINISTRATOR, SENDERS } from './traffic.mjs';

export const CHAIN_ID = 1337;
export const ORGANISATION = 'ACME';
export const INITIAL_SIZE = 3;
const QUORUM_CHAIN = resolve(import.meta.dirname, '../../data/quorum24-chain-a');

/** A violation of a guarantee. It ends the run. */
export class Violation extends Error {}

export class Cluster {
    /** Every node that was ever created. @type {Node[]} */
    nodes = [];
    /** The nodes that the operator wants in the cluster. @type {Node[]} */
    members = [];
    /** The ledger's key in etcd, or an empty string while Raft orders the blocks. */
    etcdKey = '';
    /** The keys that the ledger has used in etcd, oldest first. @type {string[]} */
    usedKeys = [];
    network;

    /**
     * @param {import('./run.mjs').Run} run
     */
    constructor({ folder, otento, previous, configuration }) {
        this.folder = folder;
        this.program = otento;
        this.previousProgram = configuration.previousRelease ? previous : '';
        this.configuration = configuration;
        this.network = new Network([], folder);
        this.etcd = new Etcd(folder);
        this.archive = join(folder, 'archive');
        this.genesis = join(folder, 'genesis.json');
    }

    /** Whether the ledger itself, not a file, says which nodes may connect. */
    get permissionsOnLedger() { return this.configuration.permissioned && !this.configuration.imported; }
    get permissionsInFile() { return this.configuration.permissioned && this.configuration.imported; }

    /** Creates the first nodes and starts them. */
    async bootstrap() {
        while (this.members.length < INITIAL_SIZE) this.members.push(this.createNode(this.previousProgram || this.program));
        this.#writeGenesis();
        await Promise.all(this.members.map(async (node) => {
            await this.initialize(node);
            if (this.configuration.imported) await this.otento(['--datadir', node.datadir, 'import', join(QUORUM_CHAIN, 'chain.rlp.gz')], node.program);
        }));
        if (this.configuration.etcd) await this.useNewEtcdKey();
        for (const node of this.members) this.startWithCurrentContacts(node);
    }

    #writeGenesis() {
        if (this.configuration.imported) {
            copyFileSync(join(QUORUM_CHAIN, 'genesis.json'), this.genesis);
            return;
        }
        const accounts = [ADMINISTRATOR, ...SENDERS].map((account) => account.address);
        const permissions = { nwAdminOrg: ORGANISATION, accounts, nodes: this.members.map((node) => node.enode) };
        const otento = { freeGas: true, fork: 'prague', ...(this.permissionsOnLedger && { permissions }) };
        writeFileSync(this.genesis, JSON.stringify({ config: { chainId: CHAIN_ID, otento }, difficulty: '0x0', gasLimit: '0xb2d05e00', alloc: {} }));
    }

    /** Returns a node that has a machine and a key but is not a member yet. */
    createNode(program = this.program) {
        const node = new Node(`node${this.nodes.length + 1}`, this.folder, this.network, program);
        this.nodes.push(node);
        return node;
    }

    /** Writes block 0 into the node's data directory. @param {Node} node */
    initialize(node) { return this.otento(['--datadir', node.datadir, 'init', this.genesis], node.program); }

    /** Makes later starts use etcd with a key that the ledger has not used before. */
    async useNewEtcdKey() {
        await this.etcd.start();
        this.etcdKey = `ledger${this.usedKeys.length + 1}`;
        this.usedKeys.push(this.etcdKey);
    }

    /**
     * Starts a node with the `--join` addresses that it had before.
     * @param {Node} node
     * @param {string[]} [extraFlags]  Flags for this start only.
     */
    start(node, extraFlags = []) {
        const { pruned, joinToken, snapshots } = this.configuration;
        this.writeNodeLists();
        node.start([
            '--http.api', 'eth,raft,otento,personal,quorumPermission', '--allow-insecure-unlock', '--lightkdf', '--confirmations', '0',
            '--archive', this.archive,
            ...(this.etcdKey ? ['--order', orderUrl(this.etcdKey)]
                : ['--bootstrap-expect', `${INITIAL_SIZE}`, ...node.contacts.flatMap((contact) => ['--join', contact])]),
            ...(joinToken ? ['--join-token', 'secret', '--accept-join-token', 'secret'] : []),
            ...(pruned ? ['--history', '16', '--raftlogkeep', '20'] : []),
            ...(snapshots && node.program === this.program ? ['--statesync.blocks', '0', '--statesync.history', '0'] : []),
            ...(this.permissionsInFile ? ['--permissioned'] : []),
            ...extraFlags,
        ]);
    }

    /**
     * Starts a node with the current addresses of all members.
     * @param {Node} node
     * @param {string[]} [extraFlags]
     */
    startWithCurrentContacts(node, extraFlags = []) {
        node.contacts = this.members.map((member) => member.p2pAddress);
        this.start(node, extraFlags);
    }

    /** Stops all members. @param {'SIGKILL' | 'SIGTERM'} signal */
    async stopAll(signal) { await Promise.all(this.members.map((node) => node.stop(signal))); }

    /**
     * Writes permissioned-nodes.json on every member, if the configuration uses that file.
     * @param {Node[]} [listed]
     */
    writeNodeLists(listed = this.members) {
        if (!this.permissionsInFile) return;
        for (const { datadir } of this.members) {
            const path = join(datadir, 'permissioned-nodes.json');
            writeFileSync(`${path}.new`, JSON.stringify(listed.map((node) => node.enode)));
            renameSync(`${path}.new`, path);
        }
    }

    /**
     * Runs an `otento` subcommand and returns how it ended.
     * @param {string[]} words
     * @returns {Promise<{ succeeded: boolean, stdout: string, stderr: string }>}
     */
    tryOtento(words, program = this.program) {
        return new Promise((done) => {
            execFile(program, words, { timeout: 120_000 }, (error, stdout, stderr) => done({ succeeded: !error, stdout, stderr }));
        });
    }

    /**
     * Runs an `otento` subcommand that must succeed, and returns its output.
     * @param {string[]} words
     */
    async otento(words, program = this.program) {
        const { succeeded, stdout, stderr } = await this.tryOtento(words, program);
        if (!succeeded) throw new Violation(`'otento ${words.join(' ')}' failed: ${stderr.trim().split('\n').at(-1)}`);
        return stdout;
    }
}
