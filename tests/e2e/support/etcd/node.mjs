// Nodes that order their blocks through etcd, and clients that send payments to them.
import { join } from 'node:path';
import { call, freePorts, sleep } from '../lib.mjs';
import { NodeProcess } from '../node-process.mjs';

export const RECIPIENT = `0x${'77'.repeat(20)}`;

/** A node that reads `genesis.json` from the parent folder of its data directory. */
export class EtcdOrderedNode extends NodeProcess {
    /** The log of the earlier runs. In this class, `log` holds only the latest run. */
    previousLog = '';

    static async make(otento, dir, name) {
        return Object.assign(new EtcdOrderedNode(otento, join(dir, name), await freePorts(3)), { name, dir });
    }
    start(...flags) {
        this.previousLog += this.log;
        this.log = '';
        super.start('--genesis', join(this.dir, 'genesis.json'), '--http.api', 'eth,net,web3,raft,otento',
            '--raftblocktime', '50', ...flags);
    }
    role() { return call(this.rpc, 'raft_role').catch(() => ''); }
    balance(address) { return call(this.rpc, 'eth_getBalance', [address, 'latest']).then(Number); }
}

/** Sends payments continuously, and records the hashes that the nodes acknowledge. */
export class Payer {
    constructor(wallet, nodes) {
        Object.assign(this, { wallet, nodes, hashes: [], ended: false, nonce: 0 });
    }
    async go() {
        this.ended = false;
        for (let turn = 0; !this.ended; this.nonce++) {
            const raw = await this.wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000,
                value: 1, nonce: this.nonce, to: RECIPIENT });
            for (;; turn++) {
                try {
                    this.hashes.push(await call(this.nodes[turn % this.nodes.length].rpc, 'eth_sendRawTransaction',
                        [raw], 3000));
                    break;
                } catch (error) {
                    if (/already known|nonce too low/.test(error.message)) break;
                    await sleep(20);
                }
            }
        }
    }
}
