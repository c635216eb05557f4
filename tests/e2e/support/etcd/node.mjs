// Nodes that order their blocks through etcd, and clients that send payments to them.
import { join } from 'node:path';
import { JsonProcess, call, freePorts, sleep, within } from '../lib.mjs';

export const RECIPIENT = `0x${'77'.repeat(20)}`;

/** A node that reads `genesis.json` from the parent folder of its data directory. */
export class Node {
    static async make(otento, dir, name) {
        const ports = await freePorts(3);
        return Object.assign(new Node(), { otento, name, ports, dir, datadir: join(dir, name),
            rpc: `http://127.0.0.1:${ports[0]}`, previousLog: '' });
    }
    start(...flags) {
        this.process = new JsonProcess(this.otento,
            ['--datadir', this.datadir, '--genesis', join(this.dir, 'genesis.json'), '--http',
            '--http.port', String(this.ports[0]), '--http.api', 'eth,net,web3,raft,otento',
            '--port', String(this.ports[1]), '--raftport', String(this.ports[2]), '--listen.addr', '127.0.0.1',
                '--raftblocktime', '50', ...flags]);
    }
    async kill(signal = 'SIGKILL') {
        this.process.child.kill(signal);
        await this.process.ended;
        this.previousLog += this.process.stderr;
    }
    ready() { return within(5000, (signal) => fetch(`${this.rpc}/readyz`, { signal }))
        .then((answer) => answer.ok, () => false); }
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
