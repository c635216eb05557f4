// Runs random sequences of payments, payrolls, approvals, pauses, crashes, database restores and ledger restores. After
// every step, the ledger must equal an independent model, nothing may be paid twice, and nothing may stay pending.
//
//   node tests/e2e/wallet-model.mjs --seed 1 --seeds 20 --steps 80 [--postgres]
//
// A seed determines the steps and their outcomes. Only the moment at which a crash meets a request varies.
import assert from 'node:assert/strict';
import { Interface } from 'ethers';
import { Random } from '../faults/random.mjs';
import { call, parseOptions, sleep, until } from './lib.mjs';
import { onFailure, step, suite, teardown } from './suite.mjs';
import { Model, copyDatabase } from './wallet/model.mjs';
import { Wallet } from './wallet/wallet.mjs';

const options = parseOptions({ seed: 1, seeds: 1, steps: 60, postgres: false });
const DEMO_BALANCE = 1000;
const APPROVAL_LIMIT = 100_000;
const WAIT_SECONDS = 120;
const ERC20 = new Interface(['function balanceOf(address) view returns (uint256)', 'function paused() view returns (bool)',
    'event Transfer(address indexed from, address indexed to, uint256 value)']);

/** Polls until `read` returns a value. Unlike `until`, it fails on any error except status 503. */
async function poll(text, read) {
    for (const deadline = Date.now() + 1000 * WAIT_SECONDS; Date.now() < deadline; await sleep(20)) {
        const value = await read().catch((error) => { if (error.status !== 503) throw error; });
        if (value) return value;
    }
    throw new Error(`timed out waiting until ${text}`);
}

/** Repeats a request until it has an outcome, as a client should. */
const finish = (person, path, body, key) => poll(`${key} finishes`, async () => {
    const result = await person.post(path, body, key).catch((error) => {
        if (!/insufficient funds/.test(error.message)) throw error;
        return { state: 'rejected', failure: error.message };
    });
    return result.state !== 'sending' && result;
});

/** One random sequence on its own cluster and wallet. */
class Sequence {
    model = new Model();
    requests = [];
    batches = [];
    log = [];

    constructor(wallet, seed) { Object.assign(this, { wallet, random: new Random(seed) }); }

    async start() {
        const { wallet } = this;
        this.admins = [await wallet.person('Aoi'), await wallet.person('Genki')];
        this.payers = [await wallet.person('Chidori'), await wallet.person('Daichi'), await wallet.person('Emi')];
        for (const { id } of this.payers) this.model.initialBalances.set(id, DEMO_BALANCE);
        const [admin, second] = this.admins;
        await admin.post('/api/admin/user', { person: second.id, role: 'admin' });
        await admin.post('/api/admin/limit', { amount: String(APPROVAL_LIMIT) });
        const rows = Array.from({ length: 6 }, (_, i) => `Employee ${i},employee${i}@example.com`);
        await admin.post('/api/admin/import', { table: ['name,email', ...rows].join('\n') });
        this.users = await admin.get('/api/admin/users');
        this.employees = this.users.filter(({ name }) => name.startsWith('Employee'));
        await this.settled();
        this.initialTransfers = await this.countTransfers();
        await this.backUpDatabase();
        await this.backUpLedger();
    }

    chance(percent) { return this.random.below(100) < percent; }
    note(text) { this.log.push(`${this.log.length + 1}. ${text}`); }
    otherAdmin(admin) { return this.admins.find((one) => one !== admin); }
    name(id) { return this.users.find((user) => user.id === id)?.name ?? 'nobody'; }

    /** Draws and runs one step. */
    advance() {
        const weighted = [[5, this.transfer], [1, this.bonus], [2, this.changeSupply], [2, this.proposeMint], [3, this.approve],
            [5, this.repeat], [5, this.payroll], [this.model.paused ? 10 : 2, this.togglePause], [1, this.crash],
            [1, this.backUpDatabase], [2, this.restoreDatabase], [1, this.backUpLedger], [2, this.restoreLedger]];
        return this.random.pick(weighted.flatMap(([weight, action]) => Array(weight).fill(action))).call(this);
    }

    /**
     * Runs `send`, which must be safe to repeat. Sometimes the wallet is killed during a first attempt, and sometimes
     * its database then returns to the state before that attempt.
     */
    async withFaults(send) {
        const fault = this.random.pick(['crash', 'crash', 'restore', 'twice', '', '', '', '']);
        const delay = this.random.below(30);
        if (fault) this.log[this.log.length - 1] += ` (${fault})`;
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

    /** Sends a request for an operation, and compares its outcome with the model. */
    async execute(operation, send) {
        const { model } = this;
        const expected = model.predict(operation);
        // The wallet may sign a failed transaction again after a database restore, and then finds its old receipt.
        const mayFailAgain = model.reverted.has(operation.key) && !model.database.outcomes.has(operation.key)
            && !model.paid(operation.key);
        const { state, failure } = await this.withFaults(send);
        assert.ok(state === expected || (mayFailAgain && state === 'failed'), `${operation.key} is ${expected}, not ${state}: ${failure}`);
        model.record(operation, state);
    }

    async submit(request) {
        const { person, path, body, operation, needsApproval } = request;
        const { key, kind, from, to, amount } = operation;
        const { outcomes, proposals } = this.model.database;
        this.note(`${key}: ${person.name} requests a ${kind}${amount ? ` of ${amount} from ${this.name(from)} to ${this.name(to)}` : ''}`);
        const send = () => finish(person, path, body, key);
        if (!needsApproval || outcomes.has(key)) return this.execute(operation, send);
        const { state, id } = await this.withFaults(send);
        assert.equal(state, 'proposed');
        request.proposal = id;
        proposals.add(key);
        return undefined;
    }

    newRequest(person, path, body, operation, needsApproval = false) {
        const key = `request ${this.requests.length + 1}`;
        const amount = operation.amount ? { amount: String(operation.amount) } : {};
        this.requests.push({ person, path, body: { ...body, ...amount }, operation: { ...operation, key }, needsApproval });
        return this.submit(this.requests.at(-1));
    }

    /** Returns a small amount or one that the payer may not have, so that payments depend on each other. */
    amount() { return 1 + this.random.below(this.chance(40) ? 1500 : 20); }

    twoPayers() {
        const from = this.random.pick(this.payers);
        return [from, this.random.pick(this.payers.filter((one) => one !== from))];
    }

    transfer() {
        const [from, to] = this.twoPayers();
        return this.newRequest(from, '/api/payments', { to: to.id }, { kind: 'transfer', from: from.id, to: to.id, amount: this.amount() });
    }

    bonus() {
        const [from, to] = this.twoPayers();
        return this.newRequest(from, '/api/bonuses', { to: to.id, message: 'Thanks' },
            { kind: 'bonus', from: from.id, to: to.id, amount: 1 + this.random.below(3) });
    }

    changeSupply() {
        const { id } = this.random.pick(this.payers);
        const operation = this.chance(60) ? { kind: 'mint', to: id } : { kind: 'burn', from: id };
        return this.newRequest(this.random.pick(this.admins), `/api/admin/${operation.kind}`, { person: id }, { ...operation, amount: this.amount() });
    }

    proposeMint() {
        const { id } = this.random.pick(this.employees);
        return this.newRequest(this.random.pick(this.admins), '/api/admin/mint', { person: id },
            { kind: 'mint', to: id, amount: APPROVAL_LIMIT + this.amount() }, true);
    }

    togglePause() {
        const kind = this.model.paused ? 'resume' : 'pause';
        return this.newRequest(this.random.pick(this.admins), `/api/admin/${kind}`, {}, { kind });
    }

    repeat() { return this.requests.length > 0 ? this.submit(this.random.pick(this.requests.slice(-12))) : this.transfer(); }

    async approve() {
        const { proposals } = this.model.database;
        const open = this.requests.filter(({ operation }) => proposals.has(operation.key));
        if (open.length === 0) return this.proposeMint();
        const { person, proposal, operation } = this.random.pick(open);
        this.note(`${operation.key} is approved`);
        proposals.delete(operation.key);
        return this.execute(operation, () => finish(this.otherAdmin(person), '/api/admin/approve', { id: proposal }, `approve ${proposal}`));
    }

    /** Returns a new batch, or an earlier one whose file is reordered and may have an added or corrected line. */
    drawBatch() {
        if (this.batches.length === 0 || this.chance(35)) this.batches.push({ name: `Wages ${this.batches.length + 1}`, wages: new Map() });
        const batch = this.random.pick(this.batches.slice(-2));
        for (let changes = batch.wages.size === 0 ? 4 : this.random.below(3); changes > 0; changes--) {
            batch.wages.set(this.random.pick(this.employees), 1 + this.random.below(50) + (this.chance(10) ? APPROVAL_LIMIT : 0));
        }
        const lines = [...batch.wages].map(([user, amount]) => ({ user, amount }));
        return { name: batch.name, lines: this.random.shuffle(lines) };
    }

    async payroll() {
        const { model } = this;
        const { name, lines } = this.drawBatch();
        const admin = this.random.pick(this.admins);
        const table = ['email,amount', ...lines.map(({ user, amount }) => `${user.email},${amount}`)].join('\r\n');
        this.note(`${admin.name} pays ${name}: ${lines.map(({ user, amount }) => `${user.name} ${amount}`).join(', ')}`);
        const operations = lines.map(({ user, amount }) => ({ key: `${name} ${user.id}`, kind: 'mint', to: user.id, amount }));
        const needsApproval = operations.some(({ key, amount }) =>
            amount > APPROVAL_LIMIT && !model.paid(key) && !model.database.outcomes.has(key));
        let proposed = false;
        const send = async () => {
            const { upload } = await admin.post('/api/admin/payrolls/upload', { name, table });
            const { proposal } = await admin.post('/api/admin/payrolls/confirm', { name, upload });
            if (proposal) {
                proposed = true;
                await this.otherAdmin(admin).post('/api/admin/approve', { id: proposal }, `approve ${proposal}`);
            }
            return poll(`${name} finishes`, async () => {
                const batch = await this.readBatch(name);
                return batch.pending === 0 && batch;
            });
        };
        const { fault, failed } = await this.withFaults(send);
        // As in `execute`, a line may find the receipt of its earlier failure. A retry pays it.
        if (failed > 0 && !model.paused && operations.some(({ key }) => model.reverted.has(key))) {
            await poll(`${name} is retried`, async () => (await send()).failed === 0);
        }
        assert.ok(proposed || !needsApproval, `${name} needs an approval`);
        for (const operation of operations) model.payLine(operation);
        // It depends on timing whether the database has the payments of the first attempt, so no restore may lose them.
        if (fault === 'restore') await this.backUpLedger();
    }

    readBatch(name) { return this.admins[0].get(`/api/admin/payrolls/batch?${new URLSearchParams({ name })}`); }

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
        await this.wallet.restoreDatabase(this.databaseBackup.path);
        this.model.database = copyDatabase(this.databaseBackup.database);
    }

    async backUpLedger() {
        this.note('the ledger is backed up');
        await this.settled();
        this.ledgerBackup = { path: await this.wallet.backUpLedger(), ledger: [...this.model.ledger] };
    }

    async restoreLedger() {
        const crashes = this.chance(30);
        this.note(`the ledger is restored${crashes ? ', and the wallet is killed' : ''}`);
        await this.wallet.restoreLedger(this.ledgerBackup.path, () => crashes && this.wallet.stop());
        if (crashes) await this.wallet.serve();
        this.model.ledger = [...this.ledgerBackup.ledger];
        if (this.model.replay() > 0) {
            // The model does not cover a backup in which a payment is done that has failed since.
            await this.settled();
            await this.backUpDatabase();
        }
    }

    /** Waits until the wallet has read the whole ledger and has no pending payment. */
    settled() {
        return until('nothing is pending', async () => {
            const status = await this.admins[0].get('/api/status');
            assert.ok(status.ledger && !status.behind && status.waiting === 0 && status.indexedBlock === status.block, JSON.stringify(status));
            return true;
        }, WAIT_SECONDS);
    }

    rpc(method, ...params) { return until(`${method} responds`, () => call(this.wallet.balancer, method, params)); }

    async read(name, ...args) {
        return BigInt(await this.rpc('eth_call', { to: this.wallet.start.coin.contract, data: ERC20.encodeFunctionData(name, args) }, 'latest'));
    }

    /** Counts the events that move coins. The wallet fills a gap in an account's nonces with a transfer of 0. */
    async countTransfers() {
        const logs = await this.rpc('eth_getLogs',
            { address: this.wallet.start.coin.contract, fromBlock: '0x0', topics: [ERC20.getEvent('Transfer').topicHash] });
        return logs.filter(({ data }) => BigInt(data) !== 0n).length;
    }

    async verify() {
        const { model, admins: [admin] } = this;
        await this.settled();
        const unit = 10 ** this.wallet.start.coin.places;
        for (const user of [...this.payers, ...this.employees]) {
            const { address } = this.users.find(({ id }) => id === user.id);
            assert.equal(Number(await this.read('balanceOf', address)) / unit, model.balance(user.id), `the balance of ${user.name}`);
        }
        assert.equal(await this.read('paused') === 1n, model.paused, 'the pause');
        assert.equal(await this.countTransfers() - this.initialTransfers, model.ledger.filter(({ amount }) => amount).length,
            'the number of transfers');
        await until('the audit agrees', async () => (await admin.get('/api/audit')).agrees);
        const mints = (await admin.get('/api/admin/proposals')).filter(({ kind }) => kind === 'mint');
        assert.equal(mints.length, model.database.proposals.size, 'the number of proposals');
        for (const listed of await admin.get('/api/admin/payrolls')) {
            const batch = await this.readBatch(listed.name);
            const paid = batch.lines.map(({ person }) => model.paid(`${batch.name} ${person}`)?.amount ?? 0);
            assert.deepEqual(batch.lines.map((line) => Number(line.paid)), paid, `the paid amounts of ${batch.name}`);
            const complete = batch.lines.every(({ line }, i) => line === 0 || paid[i] > 0);
            assert.deepEqual([listed.state === 'done', batch.state === 'done'], [complete, complete], `whether ${batch.name} is complete`);
        }
    }
}

for (let seed = options.seed; seed < options.seed + options.seeds; seed++) {
    await suite(`the wallet and its model, seed ${seed}`, async () => {
        const wallet = await Wallet.start({ ...options, fileKeys: true, blockTime: 1 });
        teardown((failed) => wallet.end(failed));
        const sequence = new Sequence(wallet, seed);
        onFailure(() => console.error(sequence.log.join('\n')));
        await sequence.start();
        step(`the ledger equals the model after each of ${options.steps} steps`, async () => {
            for (let i = 0; i < options.steps; i++) {
                await sequence.advance();
                await sequence.verify();
            }
        });
    });
}
