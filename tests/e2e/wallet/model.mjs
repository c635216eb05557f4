// A model of what the wallet promises about money. It shares no code with the wallet and reads nothing from it.
//
// An operation is { key, kind, from, to, amount }. Its key identifies it however often a client repeats it. `from` and
// `to` are user IDs, and a mint has no `from`.

export const copyDatabase = ({ outcomes, proposals }) => ({ outcomes: new Map(outcomes), proposals: new Set(proposals) });

export class Model {
    /** The operations that have succeeded on the ledger, in order. */
    ledger = [];
    /** What the wallet's database knows: the outcome of each operation, and the open proposals. */
    database = { outcomes: new Map(), proposals: new Set() };
    /** The keys of the operations that the ledger has rejected at some time. */
    reverted = new Set();
    initialBalances = new Map();
    #positions = new Map();
    #nextPosition = 0;

    get paused() { return this.ledger.findLast(({ kind }) => kind === 'pause' || kind === 'resume')?.kind === 'pause'; }

    /** Returns the operation with this key if it is on the ledger. */
    paid(key) { return this.ledger.find((operation) => operation.key === key); }

    balance(id) {
        const change = ({ kind, from, to, amount }) => (to === id ? amount : 0) - (from === id && kind !== 'bonus' ? amount : 0);
        return this.ledger.reduce((sum, operation) => sum + change(operation), this.initialBalances.get(id) ?? 0);
    }

    #succeeds({ kind, from, amount }) {
        if (kind === 'resume') return this.paused;
        return !this.paused && ((kind !== 'transfer' && kind !== 'burn') || this.balance(from) >= amount);
    }

    /** Returns the outcome that a request must have: done, failed, or rejected if the wallet stores nothing. */
    predict(operation) {
        const known = this.database.outcomes.get(operation.key);
        if (known) return known.state;
        if (this.paid(operation.key)) return 'done';
        if (operation.kind === 'transfer' && this.balance(operation.from) < operation.amount) return 'rejected';
        return this.#succeeds(operation) ? 'done' : 'failed';
    }

    record(operation, state) {
        if (state === 'rejected') return;
        if (state === 'failed') this.reverted.add(operation.key);
        if (state === 'done' && !this.paid(operation.key)) {
            this.ledger.push(operation);
            this.#positions.set(operation.key, this.#nextPosition++);
        }
        this.database.outcomes.set(operation.key, { operation, state });
    }

    /** Pays a line of a payroll unless the ledger has it. Unlike other requests, a failed line is tried again. */
    payLine(operation) {
        if (!this.paid(operation.key)) this.record(operation, this.#succeeds(operation) ? 'done' : 'failed');
    }

    /**
     * Repeats, in their original order, the successful operations that the database has and the ledger lacks. Returns
     * the number that fail now, because they depend on an operation that is in neither.
     */
    replay() {
        const missing = [...this.database.outcomes.values()]
            .filter(({ operation, state }) => state === 'done' && !this.paid(operation.key))
            .map(({ operation }) => operation)
            .sort((a, b) => this.#positions.get(a.key) - this.#positions.get(b.key));
        for (const operation of missing) this.record(operation, this.#succeeds(operation) ? 'done' : 'failed');
        return missing.filter(({ key }) => !this.paid(key)).length;
    }
}
