// The core of the wallet's model test: it sends requests under faults, and compares the wallet with the model.
import assert from 'node:assert/strict';
import { Interface } from 'ethers';
import { Random } from '../../../faults/random.mjs';
import { call, sleep, until } from '../lib.mjs';
import { restartAt } from './clock.mjs';
import { Model, copyDatabase } from './model.mjs';
import { logInAs } from './wallet.mjs';

export const APPROVAL_LIMIT = 100_000;
export const ALLOWANCE = 60;
const DEMO_BALANCE = 1000;
const WAIT_SECONDS = 120;
const COIN = new Interface(['function balanceOf(address) view returns (uint256)', 'function paused() view returns (bool)',
    'function bonusAllowance(address) view returns (uint256)', 'function period() view returns (uint256)',
    'event Transfer(address indexed from, address indexed to, uint256 value)',
    'event AllowanceGranted(uint64 indexed period, address indexed giver, uint256 value)']);
const OPEN_WORK = `SELECT (SELECT count(*) FROM leavers) + (SELECT count(*) FROM lost_transactions
    WHERE examined = 0 AND sender = (SELECT address FROM people WHERE id = 'office'))`;

/** Returns a time in the middle of a month, counted from the sequence's first. */
export const middleOf = (month) => Date.UTC(2031, month, 15);

/** Polls until `read` returns a value. Unlike `until`, it fails on any error except status 503. */
export async function poll(text, read) {
    for (const deadline = Date.now() + 1000 * WAIT_SECONDS; Date.now() < deadline; await sleep(20)) {
        const value = await read().catch((error) => { if (error.status !== 503) throw error; });
        if (value) return value;
    }
    throw new Error(`timed out waiting until ${text}`);
}

/** Repeats a request until it has an outcome, as a client should. */
export const finish = (person, path, body, key) => poll(`${key} finishes`, async () => {
    const result = await person.post(path, body, key).catch((error) => {
        if (/already been (paid|reversed)/.test(error.message)) return { state: 'duplicate', failure: error.message };
        if (!/insufficient funds|allowance is too small|recipient has only/.test(error.message)) throw error;
        return { state: 'rejected', failure: error.message };
    });
    return result.state !== 'sending' && result;
});

/** One random sequence on its own cluster and wallet. */
export class Sequence {
    model = new Model();
    requests = [];
    batches = [];
    joiners = [];
    log = [];
    /** The month that the wallet's clock shows. */
    month = 0;
    /** True after a restore or a departure, which leave work for the jobs that only the database shows. */
    hasHiddenWork = true;

    constructor(wallet, seed) { Object.assign(this, { wallet, random: new Random(seed) }); }

    async start() {
        const { wallet, model } = this;
        await restartAt(wallet, middleOf(0));
        const logIn = (...names) => Promise.all(names.map((name) => wallet.person(name)));
        this.admins = await logIn('Aoi', 'Genki');
        this.members = await logIn('Chidori', 'Daichi', 'Emi', 'Fuyu');
        for (const { id } of this.members) model.initialBalances.set(id, DEMO_BALANCE);
        const [admin, second] = this.admins;
        await admin.post('/api/admin/user', { person: second.id, role: 'admin' });
        await admin.post('/api/admin/limit', { amount: String(APPROVAL_LIMIT) });
        const rows = Array.from({ length: 6 }, (_, i) => `Employee ${i},employee${i}@example.com`);
        await admin.post('/api/admin/import', { table: ['name,email', ...rows].join('\n') });
        this.users = await admin.get('/api/admin/users');
        this.employees = this.users.filter(({ name }) => name.startsWith('Employee'));
        this.rewards = await Promise.all(['15', '700'].map((price) => admin.post('/api/admin/rewards', { name: `Gift of ${price}`, price })));
        this.initialPeriod = Number(await this.read('period'));
        for (const { id } of [...this.members, ...this.employees]) this.addUser(id);
        model.scheduled.set(this.members[0].id, ALLOWANCE / 2);
        await admin.post('/api/admin/company', { leaverBalance: 'burn', leaverGraceDays: 0 });
        await admin.post('/api/admin/allowance-overrides', { user: this.members[0].id, amount: String(ALLOWANCE / 2) });
        await admin.post('/api/admin/allowance-schedule', { interval: 'monthly', amount: String(ALLOWANCE) });
        model.runJobs();
        await this.settled();
        this.initialTransfers = await this.countTransfers();
        await this.backUpDatabase();
        await this.backUpLedger();
    }

    addUser(id) {
        this.model.database.users.add(id);
        this.model.scheduled.set(id, ALLOWANCE);
    }

    /** The users who pay and are enabled. */
    get payers() { return this.members.filter(({ id }) => !this.model.database.disabled.has(id)); }

    chance(percent) { return this.random.below(100) < percent; }
    note(text) { this.log.push(`${this.log.length + 1}. ${text}`); }
    otherAdmin(admin) { return this.admins.find((one) => one !== admin); }
    name(id) { return this.users.find((user) => user.id === id)?.name ?? 'nobody'; }

    /** Gives all clients new sessions, which a later date, a database restore and disabling a user make necessary. */
    async logInAgain() {
        for (const person of [...this.admins, ...this.payers]) {
            Object.assign(person, await poll(`${person.name} logs in`, () => logInAs(this.wallet.url, person)));
        }
    }

    /**
     * Runs `send`, which must be safe to repeat. Sometimes the wallet is killed during a first attempt, and sometimes
     * its database then returns to the state before that attempt.
     */
    async withFaults(send) {
        const fault = this.random.pick(['crash', 'crash', 'restore', 'twice', '', '', '', '']);
        const delay = this.random.below(30);
        if (fault) this.log[this.log.length - 1] += ` (${fault})`;
        this.hasHiddenWork ||= fault === 'restore';
        if (fault === 'twice') return { ...(await Promise.all([send(), send()]))[1], fault };
        if (fault) {
            const backup = fault === 'restore' && await this.wallet.backUpDatabase();
            const attempt = send().catch(() => {});
            await sleep(delay);
            await this.wallet.stop();
            await attempt;
            await (backup ? this.wallet.restoreDatabase(backup) : this.wallet.serve());
        }
        return { ...await send(), fault };
    }

    /** Sends a request, and compares its outcome with the model. A refund reports a duplicate as done. */
    async execute(operations, send) {
        const { model } = this;
        const { state: expected, fresh } = model.predict(operations);
        const allowed = [expected === 'duplicate' && operations[0].refunds ? 'done' : expected];
        if (fresh.some((operation) => model.mayFailAgain(operation))) allowed.push('failed');
        const result = await this.withFaults(send);
        this.log[this.log.length - 1] += `: ${result.state}`;
        assert.ok(allowed.includes(result.state), `${operations[0].key} must be ${expected}, not ${result.state}: ${result.failure}`);
        for (const operation of fresh) model.record(operation, result.state);
        return result;
    }

    /** Sends a new or earlier request. If it succeeds, its field `result` gets the response. */
    async submit(request) {
        const { key, title, person, path, body, operations, needsApproval, prepare } = request;
        const { outcomes, proposals } = this.model.database;
        const parts = operations.map(({ kind, from, to, amount }) =>
            amount ? `${kind} of ${amount} from ${this.name(from)} to ${this.name(to)}` : kind);
        this.note(`${key}: ${person.name} requests ${title ? `${title}: ` : ''}${parts.join(', ')}`);
        const send = async () => finish(person, path, { ...body, ...await prepare?.() }, key);
        if (needsApproval && !outcomes.has(key)) {
            const { state, id } = await this.withFaults(send);
            assert.equal(state, 'proposed');
            request.proposal = id;
            proposals.add(key);
            return;
        }
        const result = await this.execute(operations, send);
        if (result.state === 'done') request.result = result;
    }

    /**
     * Adds a request and sends it. Besides its `person`, `path`, `body` and `operations`, it can have a `title`,
     * `needsApproval`, `prepare`, which returns further fields, and `isValid`, which says whether it can be repeated now.
     */
    newRequest(request) {
        const key = `request ${this.requests.length + 1}`;
        const operations = request.operations.map((operation, i) => ({ ...operation, key: i === 0 ? key : `${key}.${i}` }));
        this.requests.push({ ...request, key, operations });
        return this.submit(this.requests.at(-1));
    }

    /** Returns true if none of the users of a request is disabled. */
    isOfEnabledUsers({ operations }) {
        return operations.every(({ from, to }) => [from, to].every((id) => !this.model.database.disabled.has(id)));
    }

    async crash() {
        this.note('the wallet is killed');
        await this.wallet.stop();
        await this.wallet.serve();
    }

    async backUpDatabase() {
        this.note('the database is backed up');
        this.databaseBackup = { path: await this.wallet.backUpDatabase(), database: copyDatabase(this.model.database) };
    }

    async restoreDatabase() {
        this.note('the database is restored');
        this.hasHiddenWork = true;
        await this.wallet.restoreDatabase(this.databaseBackup.path);
        this.model.database = copyDatabase(this.databaseBackup.database);
        await this.logInAgain();
    }

    async backUpLedger() {
        this.note('the ledger is backed up');
        this.model.runJobs();
        await this.settled();
        this.ledgerBackup = { path: await this.wallet.backUpLedger(), ledger: [...this.model.ledger] };
    }

    async restoreLedger() {
        const crashes = this.chance(30);
        this.note(`the ledger is restored${crashes ? ', and the wallet is killed' : ''}`);
        await this.wallet.restoreLedger(this.ledgerBackup.path, () => crashes && this.wallet.stop());
        if (crashes) await this.wallet.serve();
        this.hasHiddenWork = true;
        this.model.ledger = [...this.ledgerBackup.ledger];
        if (this.model.replay() > 0) {
            // The model does not cover a backup in which a payment is done that has failed since.
            await this.settled();
            await this.backUpDatabase();
        }
    }

    /** Waits until the wallet has read the whole ledger, its jobs have nothing to do, and no payment is pending. */
    settled() {
        const [admin] = this.admins;
        const checkStatus = async () => {
            const status = await admin.get('/api/status');
            assert.ok(status.ledger && !status.behind && status.waiting === 0 && status.indexedBlock === status.block, JSON.stringify(status));
        };
        return until('nothing is pending', async () => {
            await checkStatus();
            if (this.hasHiddenWork && (await this.wallet.sql(OPEN_WORK))[0][0] !== '0') return sleep(500);
            this.hasHiddenWork = false;
            assert.equal((await admin.get('/api/admin/allowance-schedule')).pending, 0);
            await checkStatus();
            return true;
        }, WAIT_SECONDS);
    }

    rpc(method, ...params) { return until(`${method} responds`, () => call(this.wallet.balancer, method, params)); }

    async read(name, ...args) {
        return BigInt(await this.rpc('eth_call', { to: this.wallet.start.coin.contract, data: COIN.encodeFunctionData(name, args) }, 'latest'));
    }

    logs(event) {
        return this.rpc('eth_getLogs', { address: this.wallet.start.coin.contract, fromBlock: '0x0', topics: [COIN.getEvent(event).topicHash] });
    }

    /** Counts the events that move coins. The wallet fills a gap in an account's nonces with a transfer of 0. */
    async countTransfers() { return (await this.logs('Transfer')).filter(({ data }) => BigInt(data) !== 0n).length; }

    readBatch(name) { return this.admins[0].get(`/api/admin/payrolls/batch?${new URLSearchParams({ name })}`); }

    async verify() {
        this.model.runJobs();
        await this.settled();
        await this.verifyLedger();
        await this.verifyRecords();
    }

    async verifyLedger() {
        const { model } = this;
        const unit = 10 ** this.wallet.start.coin.places;
        const grants = (await this.logs('AllowanceGranted')).map((log) => COIN.parseLog(log).args)
            .filter(({ period }) => period > this.initialPeriod);
        for (const { id, name } of [...this.members, ...this.employees, ...this.joiners]) {
            const { address } = this.users.find((user) => user.id === id);
            assert.equal(Number(await this.read('balanceOf', address)) / unit, model.balance(id), `the balance of ${name}`);
            assert.equal(Number(await this.read('bonusAllowance', address)) / unit, model.allowance(id), `the allowance of ${name}`);
            // For a user who spends nothing, only the number of events shows a repeated grant.
            if (this.members.some((member) => member.id === id)) continue;
            assert.equal(grants.filter(({ giver }) => giver.toLowerCase() === address.toLowerCase()).length,
                model.ledger.filter(({ kind, to }) => kind === 'grant' && to === id).length, `the number of grants for ${name}`);
        }
        assert.equal(await this.read('paused') === 1n, model.paused, 'the pause');
        assert.equal(Number(await this.read('period')) - this.initialPeriod, model.ledger.filter(({ kind }) => kind === 'period').length,
            'the number of renewals');
        assert.equal(await this.countTransfers() - this.initialTransfers, model.ledger.filter(({ amount }) => amount).length,
            'the number of transfers');
    }

    async verifyRecords() {
        const { model, admins: [admin] } = this;
        await until('the audit agrees', async () => (await admin.get('/api/audit')).agrees);
        const proposals = (await admin.get('/api/admin/proposals')).filter(({ kind }) => kind !== 'payroll');
        assert.equal(proposals.length, model.database.proposals.size, 'the number of proposals');
        for (const listed of await admin.get('/api/admin/payrolls')) {
            const batch = await this.readBatch(listed.name);
            const paid = batch.lines.map(({ person }) => model.paid(`${batch.name} ${person}`)?.amount ?? 0);
            assert.deepEqual(batch.lines.map((line) => Number(line.paid)), paid, `the paid amounts of ${batch.name}`);
            const complete = batch.lines.every(({ line }, i) => line === 0 || paid[i] > 0);
            assert.deepEqual([listed.state === 'done', batch.state === 'done'], [complete, complete], `whether ${batch.name} is complete`);
        }
        const redemptions = this.requests.filter(({ key, path }) => path === '/api/redemptions' && model.database.outcomes.has(key));
        const statusOf = ({ key }) => (model.paid(`refund of ${key}`) ? 'refunded' : model.stored(key) ? 'open' : 'failed');
        assert.deepEqual((await admin.get('/api/admin/redemptions?limit=100')).items.map(({ status }) => status).sort(),
            redemptions.map(statusOf).sort(), 'the statuses of the redemptions');
    }
}
