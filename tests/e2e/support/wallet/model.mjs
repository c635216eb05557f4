// A model of what the wallet promises about money. It shares no code with the wallet and reads nothing from it.
//
// An operation is { key, kind, from, to, amount }. Its key identifies it however often a client repeats it. `from` and
// `to` are user IDs, and a mint has no `from`. It can have two more fields:
//   once     Names what may happen only once although clients use several keys, such as the reversal of one payment.
//   checked  True if the wallet rejects the request when the coins or the allowance are too small.
// A request consists of one or more operations. The wallet itself makes those of the kinds `period` and `grant`.

export const copyDatabase = (database) => structuredClone(database);

const identity = ({ key, once }) => once ?? key;
const isAutomatic = ({ kind }) => kind === 'period' || kind === 'grant';

export class Model {
    /** The operations that have succeeded on the ledger, in order. */
    ledger = [];
    /** What the wallet's database knows. */
    database = {
        outcomes: new Map(),
        proposals: new Set(),
        users: new Set(),
        disabled: new Set(),
        /** The keys of the revocations after which a user returned with nothing left to give. */
        exhausted: new Set(),
    };
    /** The identities of the operations that the ledger has rejected at some time. */
    #reverted = new Set();
    initialBalances = new Map();
    /** Each user's allowance for one period. */
    scheduled = new Map();
    /** The latest month that the wallet's clock has shown. */
    month = 0;
    #positions = new Map();
    #nextPosition = 0;

    get paused() { return this.ledger.findLast(({ kind }) => kind === 'pause' || kind === 'resume')?.kind === 'pause'; }

    /** Returns the operation with this identity if it is on the ledger. */
    paid(name) { return this.ledger.find((operation) => identity(operation) === name); }

    /** Returns true if the database has a successful operation with this identity. */
    stored(name) {
        return [...this.database.outcomes.values()].some(({ operation, state }) => state === 'done' && identity(operation) === name);
    }

    /** Returns true if the wallet may sign a failed transaction again after a database restore, and find its old receipt. */
    mayFailAgain(operation) {
        const name = identity(operation);
        return this.#reverted.has(name) && !this.database.outcomes.has(operation.key) && !this.paid(name);
    }

    hasReverted(name) { return this.#reverted.has(name); }

    balance(id) {
        const change = ({ kind, from, to, amount = 0 }) => (to === id ? amount : 0) - (from === id && kind !== 'bonus' ? amount : 0);
        return this.ledger.reduce((sum, operation) => sum + change(operation), this.initialBalances.get(id) ?? 0);
    }

    allowance(id) {
        const start = this.ledger.findLastIndex(({ kind, to }) => kind === 'period' || (kind === 'grant' && to === id));
        return (this.ledger[start].allowance ?? 0) - this.#givenSince(start, id);
    }

    #givenSince(start, id) {
        return this.ledger.slice(start).reduce((sum, { kind, from, amount }) => sum + (kind === 'bonus' && from === id ? amount : 0), 0);
    }

    #funds({ kind, from }) { return kind === 'bonus' ? this.allowance(from) : from ? this.balance(from) : Infinity; }

    #succeeds(operation) {
        if (operation.kind === 'resume') return this.paused;
        return isAutomatic(operation) || (!this.paused && this.#funds(operation) >= (operation.amount ?? 0));
    }

    /**
     * Returns the outcome that a request must have: done, failed, rejected if the wallet stores nothing, or duplicate if
     * another request has made all of its operations. `fresh` lists the operations that the wallet stores now.
     */
    predict(operations) {
        const known = operations.map(({ key }) => this.database.outcomes.get(key)).filter(Boolean);
        if (known.length > 0) return { state: known.every(({ state }) => state === 'done') ? 'done' : 'failed', fresh: [] };
        const isForeign = (one) => this.paid(identity(one)) && this.paid(identity(one)).from !== one.from;
        const fresh = operations.filter((one) => !this.stored(identity(one)) && !isForeign(one));
        if (fresh.length === 0) return { state: 'duplicate', fresh };
        const missing = fresh.filter((one) => !this.paid(identity(one)));
        const needed = ({ from }) => missing.reduce((sum, one) => sum + (one.from === from ? one.amount : 0), 0);
        if (missing.some((one) => one.checked && this.#funds(one) < needed(one))) return { state: 'rejected', fresh: [] };
        return { state: missing.every((one) => this.#succeeds(one)) ? 'done' : 'failed', fresh };
    }

    /** Stores an operation's outcome. One that is on the ledger already is done. */
    record(operation, state) {
        const name = identity(operation);
        if (this.paid(name)) {
            state = 'done';
        } else if (state === 'done') {
            this.ledger.push(operation);
            this.#positions.set(name, this.#nextPosition++);
        } else {
            this.#reverted.add(name);
        }
        this.database.outcomes.set(operation.key, { operation, state });
    }

    /** Tries an operation unless the ledger has it. Unlike other requests, a failed line of a payroll is tried again. */
    attempt(operation) {
        if (!this.paid(identity(operation))) this.record(operation, this.#succeeds(operation) ? 'done' : 'failed');
    }

    /** Does what the wallet does by itself: it renews, grants and revokes allowances, and takes over lost ones and refunds. */
    runJobs() {
        const { users, disabled, exhausted, outcomes } = this.database;
        this.attempt({ key: `renewal ${this.month}`, kind: 'period' });
        const start = this.ledger.findLastIndex(({ kind }) => kind === 'period');
        for (const to of users) {
            const last = this.ledger.findLast((one) => one.kind === 'grant' && one.to === to);
            const grant = (more) => this.attempt({ key: `grant ${this.#nextPosition}`, kind: 'grant', to, ...more });
            if (disabled.has(to)) {
                if (last?.month !== undefined || exhausted.has(`${last?.key} ${this.month}`)) grant({ allowance: 0 });
            } else if (last?.month !== this.month && !exhausted.has(`${last?.key} ${this.month}`)) {
                const allowance = this.scheduled.get(to) - this.#givenSince(start, to);
                if (allowance > 0) grant({ allowance, month: this.month });
                else exhausted.add(`${last?.key} ${this.month}`);
            }
        }
        for (const operation of this.ledger) {
            const isTakenOver = isAutomatic(operation) || outcomes.has(operation.refunds);
            if (isTakenOver && !this.stored(identity(operation))) this.record({ ...operation, key: identity(operation) }, 'done');
        }
    }

    /**
     * Repeats, in their original order, the successful operations that the database has and the ledger lacks. Returns
     * the number that fail now, because they depend on an operation that is in neither.
     */
    replay() {
        const missing = [...this.database.outcomes.values()]
            .filter(({ operation, state }) => state === 'done' && !this.paid(identity(operation)))
            .map(({ operation }) => operation)
            .sort((a, b) => this.#positions.get(identity(a)) - this.#positions.get(identity(b)));
        for (const operation of missing) this.attempt(operation);
        return missing.filter((operation) => !this.paid(identity(operation))).length;
    }
}
