// Finds the transactions and events of an address by scanning blocks backwards, because the node has no index of
// transactions by address.
import { getCreateAddress } from 'ethers/address';
import { countBack } from './counts';
import { requestAll, type Call } from './rpc';
import { hex, type Block, type Header, type Hex, type Log, type Transaction } from './types';

const BLOCKS = 200; // Number of blocks scanned per step.
const TRANSACTIONS = 2_000; // Target number of transactions per request; blocks are not split.
const ENOUGH = 25;
const STEPS = 10;

export interface Seen {
    transaction: Transaction;
    at: Header;
}

const concerns = ({ from, to, nonce }: Transaction, address: Hex) =>
    from === address ||
    to === address ||
    (to === null && getCreateAddress({ from, nonce: Number(nonce) }).toLowerCase() === address);

/** Groups block numbers so that each group has about TRANSACTIONS transactions at most. Empty blocks are left out. */
function groups(blocks: [number: number, count: number][]): number[][] {
    const found: number[][] = [];
    let room = 0;
    for (const [number, count] of blocks) {
        if (count === 0) continue;
        if (count > room || found.length === 0) {
            found.push([]);
            room = TRANSACTIONS;
        }
        found.at(-1)!.push(number);
        room -= count;
    }
    return found;
}

export class AddressScan {
    transactions: Seen[] = [];
    logs: Log[] = [];
    next: number; // The newest block that has not been scanned yet.

    constructor(
        readonly address: Hex,
        readonly top: number,
    ) {
        this.next = top;
    }

    /**
     * Scans until it has found enough results or has taken STEPS steps. It calls `report` after each step, and stops
     * early if `left` returns true.
     */
    async scanMore(report: () => void, left: () => boolean): Promise<void> {
        const [transactions, logs] = [this.transactions.length, this.logs.length];
        for (let step = 0; step < STEPS && this.next >= 0; step++) {
            await this.step(report, left);
            if (left() || this.transactions.length - transactions >= ENOUGH || this.logs.length - logs >= ENOUGH)
                return;
        }
    }

    private async step(report: () => void, left: () => boolean): Promise<void> {
        const blocks = await countBack(this.next, BLOCKS);
        for (const group of groups(blocks)) {
            if (left()) return;
            const range = { fromBlock: hex(group.at(-1)!), toBlock: hex(group[0]!) };
            const topic = `0x${this.address.slice(2).padStart(64, '0')}`;
            const [own, first, second, ...fullBlocks] = await requestAll<
                [Log[], Log[], Log[], ...Block<Transaction>[]]
            >(
                ['eth_getLogs', { ...range, address: this.address }],
                ['eth_getLogs', { ...range, topics: [null, topic] }],
                ['eth_getLogs', { ...range, topics: [null, null, topic] }],
                ...group.map((n): Call => ['eth_getBlockByNumber', hex(n), true]),
            );
            for (const { transactions, ...at } of fullBlocks) {
                const found = transactions.filter((transaction) => concerns(transaction, this.address)).reverse();
                this.transactions.push(...found.map((transaction) => ({ transaction, at })));
            }
            const logs = new Map(
                [...own, ...first, ...second].map((log) => [`${log.blockNumber} ${log.logIndex}`, log]),
            );
            this.logs.push(
                ...[...logs.values()].sort(
                    (a, b) => Number(b.blockNumber) - Number(a.blockNumber) || Number(b.logIndex) - Number(a.logIndex),
                ),
            );
            this.next = group.at(-1)! - 1;
            report();
        }
        this.next = blocks.at(-1)![0] - 1;
        report();
    }
}
