// Tests allowance schedules, reversals and the coins of leavers over several months of a faked clock.
//
//   node tests/e2e/wallet/treasury.mjs [--postgres] [--users 50000]
//
// With --users, the test instead imports that many users and reports how long their renewal takes.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { Interface } from 'ethers';
import { call, parseOptions, sleep, until } from '../support/lib.mjs';
import { step, suite, teardown } from '../support/suite.mjs';
import { keepSessions, restartAt } from '../support/wallet/clock.mjs';
import { Wallet } from '../support/wallet/wallet.mjs';

const options = parseOptions({ postgres: false, users: 0 });
const COIN = new Interface(['function period() view returns (uint256)', 'function totalSupply() view returns (uint256)',
    'function balanceOf(address) view returns (uint256)', 'function bonusAllowance(address) view returns (uint256)']);
const SCHEDULE = '/api/admin/allowance-schedule';
const OVERRIDES = '/api/admin/allowance-overrides';
const tokyo = (time) => Date.parse(`${time}+09:00`);

let wallet, aoi, genki, chidori, daichi, emi, fuyu, hikari, izumi;

const read = async (name, ...args) => Number(await call(wallet.balancer, 'eth_call',
    [{ to: wallet.start.coin.contract, data: COIN.encodeFunctionData(name, args) }, 'latest']));
const addressOf = async ({ id }) => (await aoi.get('/api/admin/users')).find((user) => user.id === id).address;
const coins = async (name, user) => await read(name, user.address ??= await addressOf(user)) / 100;
const allowances = (...users) => Promise.all(users.map((user) => coins('bonusAllowance', user)));
const balances = (...users) => Promise.all(users.map((user) => coins('balanceOf', user)));
const events = (type, { id }) => wallet.sql(`SELECT amount, subject FROM events WHERE type = '${type}' AND person = '${id}' ORDER BY at_ms`);
const setActive = (user, active, admin = aoi) => admin.post('/api/admin/user', { person: user.id, active });
const preview = ({ transaction }) => aoi.get(`/api/admin/reversal?transaction=${transaction}`);

/** Repeats a request until it has an outcome. */
async function finish(person, path, body, key = randomUUID()) {
    const { result, error } = await until(`${path} finishes`, () => person.post(path, body, key).then(
        (response) => response.state !== 'sending' && { result: response },
        (failure) => failure.status !== 503 && { error: failure }));
    if (error) throw error;
    return result;
}
const give = (from, to, amount) => finish(from, '/api/bonuses', { to: to.id, amount, message: 'Thanks' });
const reverse = (payments, key, admin = aoi) =>
    finish(admin, '/api/admin/reversals', { transactions: payments.map((one) => one.transaction), reason: 'A mistake' }, key);

async function isCurrent() {
    const status = await aoi.get('/api/status');
    return !status.behind && status.waiting === 0 && status.indexedBlock === status.block;
}

/** Waits until the wallet has set all allowances, and returns the schedule. */
const settled = () => until('no allowance is pending', async () => {
    const schedule = await aoi.get(SCHEDULE);
    return schedule.pending === 0 && await isCurrent() ? schedule : sleep(100);
}, 120);

/** Restores the database, and waits until the wallet has examined the transactions that it lost. */
async function restore(backup) {
    await wallet.restoreDatabase(backup);
    await until('the index has caught up', isCurrent);
    await until('the lost transactions are examined', async () => (await wallet.sql(`SELECT 1 FROM lost_transactions
        WHERE examined = 0 AND sender = (SELECT address FROM people WHERE id = 'office')`)).length === 0 || sleep(500));
}

async function join(name) {
    await aoi.post('/api/admin/import', { table: `name,email\n${name},${name}@example.com` });
    return (await aoi.get(`/api/admin/users?find=${name}`))[0];
}

function testSchedule() {
    step('a new schedule starts a period at once, with the overrides of departments and users', async () => {
        await wallet.sql(`UPDATE people SET department = 'Sales' WHERE id IN ('${daichi.id}', '${emi.id}')`);
        await aoi.post('/api/admin/company', { timeZone: 'Asia/Tokyo' });
        await aoi.post(OVERRIDES, { department: 'Sales', amount: '200' });
        await aoi.post(OVERRIDES, { user: emi.id, amount: '300' });
        await aoi.post(OVERRIDES, { user: fuyu.id, amount: '0' });
        assert.deepEqual(await emi.get('/api/allowance'), { amount: '0.00', interval: 'off', renewsMs: 0 });
        await aoi.post(SCHEDULE, { interval: 'monthly', amount: '100' });
        const { users, total, renewsMs } = await settled();
        assert.deepEqual([Number(total), renewsMs], [100 * (users - 3) + 500, tokyo('2031-02-01T00:00')]);
        assert.deepEqual(await allowances(chidori, daichi, emi, fuyu), [100, 200, 300, 0]);
        assert.deepEqual(await emi.get('/api/allowance'), { amount: '300.00', interval: 'monthly', renewsMs });
        assert.deepEqual(await events('allowance.renewed', daichi), [['20000', String(renewsMs)]]);
        const first = await aoi.get(`${OVERRIDES}?limit=2`);
        const rest = await aoi.get(`${OVERRIDES}?after=${first.next}`);
        assert.deepEqual([first.items[0], rest.items.length, rest.next], [{ department: 'Sales', user: null, amount: '200.00' }, 1, '']);
    });

    step('bad settings are rejected', async () => {
        for (const [path, body] of [[SCHEDULE, { interval: 'daily', amount: '1' }], [SCHEDULE, { interval: 'weekly' }],
            [SCHEDULE, { interval: 'weekly', amount: '9'.repeat(70) }], [OVERRIDES, { amount: '1' }],
            [OVERRIDES, { department: 'Sales', user: emi.id, amount: '1' }]]) {
            await assert.rejects(aoi.post(path, body), { status: 400 });
        }
        await assert.rejects(aoi.post(OVERRIDES, { user: 'office', amount: '1' }), { status: 404 });
        await assert.rejects(aoi.get(`${OVERRIDES}?after=00`), { status: 400 });
        await assert.rejects(emi.post(SCHEDULE, { interval: 'off' }), { status: 403 });
    });

    step('no change of the settings refills an allowance, and a joiner gets the new amount', async () => {
        const period = await read('period');
        await give(chidori, daichi, '30');
        await aoi.post(SCHEDULE, { interval: 'off' });
        const early = await join('Mio');
        await aoi.post(SCHEDULE, { interval: 'weekly', amount: '120' });
        assert.equal((await settled()).renewsMs, tokyo('2031-01-20T00:00'));
        await aoi.post('/api/admin/company', { timeZone: 'America/Los_Angeles' });
        await aoi.post(SCHEDULE, { interval: 'monthly', amount: '120' });
        const late = await join('Nao');
        assert.equal((await settled()).renewsMs, Date.parse('2031-02-01T00:00-08:00'));
        await aoi.post('/api/admin/company', { timeZone: 'Asia/Tokyo' });
        assert.deepEqual([await read('period'), ...await allowances(chidori, early, late)], [period, 70, 120, 120]);
    });

    step('a disabled user loses the allowance, and gets back only what was left', async () => {
        await setActive(chidori, false);
        await settled();
        assert.deepEqual([await allowances(chidori), await balances(chidori)], [[0], [1000]]);
        await setActive(chidori, true);
        chidori = await wallet.person('Chidori');
        await keepSessions(wallet);
        await settled();
        assert.deepEqual(await allowances(chidori), [70]);
    });

    step('users who have something left are reminded three days before the end', async () => {
        await give(daichi, emi, '200');
        await restartAt(wallet, tokyo('2031-01-29T10:00'));
        await until('the reminder is recorded', async () => (await events('allowance.expiring', chidori)).length > 0 || sleep(500));
        assert.deepEqual(await events('allowance.expiring', chidori), [['7000', String(tokyo('2031-02-01T00:00'))]]);
        assert.deepEqual(await events('allowance.expiring', daichi), []);
    });
}

function testRenewals() {
    let period, backup;
    step('two instances renew once at midnight', async () => {
        period = await read('period');
        backup = await wallet.backUpDatabase();
        await restartAt(wallet, tokyo('2031-01-31T23:59:58'));
        const other = await wallet.second();
        await until('the period has changed', async () => await read('period') > period);
        await settled();
        await other.stop();
        assert.deepEqual([await read('period'), ...await allowances(chidori, daichi)], [period + 1, 120, 200]);
        assert.equal((await events('allowance.renewed', daichi)).length, 2);
    });

    step('a clock that steps back over midnight renews nothing', async () => {
        await give(chidori, daichi, '50');
        await restartAt(wallet, tokyo('2031-01-31T23:00'));
        assert.equal((await settled()).renewsMs, tokyo('2031-03-01T00:00'));
        await restartAt(wallet, tokyo('2031-02-01T00:10'));
        await settled();
        assert.deepEqual([await read('period'), ...await allowances(chidori)], [period + 1, 70]);
    });

    step('a database from before the renewal refills nothing, also for a user whom it lacks', async () => {
        const joiner = await join('Riku');
        await settled();
        await finish(aoi, '/api/admin/allowances', { people: [joiner.id], amount: '7' });
        await restore(backup);
        await join('Riku');
        assert.equal((await settled()).renewsMs, tokyo('2031-03-01T00:00'));
        assert.deepEqual([await read('period'), ...await allowances(chidori, joiner)], [period + 1, 70, 7]);
    });

    step('a manual period expires the allowances until the next renewal', async () => {
        await finish(aoi, '/api/admin/period', {});
        await settled();
        assert.deepEqual(await allowances(chidori, daichi), [0, 0]);
        const joiner = await join('Nagi');
        await settled();
        for (const active of [false, true]) {
            for (const user of [daichi, joiner]) await setActive(user, active);
            await settled();
        }
        assert.deepEqual(await allowances(daichi, joiner), [0, 120], 'enabling a user returns only what has not expired');
        await setActive(joiner, false);
        daichi = await wallet.person('Daichi');
        await keepSessions(wallet);
        await settled();
    });

    step('after three months of downtime, one renewal runs and reports the limit of the signer', async () => {
        await restartAt(wallet, tokyo('2031-05-10T12:00'), ['--total-daily-limit', '600']);
        await until('the failure shows', async () => /daily limit/.test((await aoi.get(SCHEDULE)).failure));
        await restartAt(wallet, tokyo('2031-05-10T13:00'));
        await until('the failure is gone', async () => (await settled()).failure === '');
        assert.deepEqual([await read('period'), ...await allowances(chidori, daichi, emi)], [period + 3, 120, 200, 300]);
        assert.equal((await settled()).renewsMs, tokyo('2031-06-01T00:00'));
    });
}

function testReversals() {
    step('a bonus and a transfer are reversed once, also after a database restore', async () => {
        const backup = await wallet.backUpDatabase();
        const before = [await read('totalSupply'), ...await balances(chidori, emi)];
        const payments = [await give(chidori, emi, '10'), await chidori.settle(emi, '25', 'lunch')];
        const shown = await preview(payments[1]);
        assert.deepEqual({ ...shown, from: shown.from.id, to: shown.to.id }, { kind: 'transfer', from: chidori.id, to: emi.id,
            amount: '25.00', possible: true, problem: '', needsApproval: false, reversed: false });
        const results = await Promise.allSettled([reverse(payments, 'undo'), reverse(payments, 'undo', genki)]);
        assert.deepEqual(results.map(({ value, reason }) => value?.state ?? reason.status).sort(), [409, 'done']);
        assert.deepEqual(await wallet.sql('SELECT state, reason FROM reversals'), [['done', 'A mistake'], ['done', 'A mistake']]);
        assert.equal((await events('payment.reversed', emi)).length, 2);
        const [back] = await chidori.get('/api/history');
        assert.match((await preview(back)).problem, /itself a reversal/);
        await restore(backup);
        assert.equal((await preview(payments[0])).reversed, true);
        assert.equal((await reverse(payments)).state, 'done');
        await assert.rejects(reverse(payments), { status: 409 });
        assert.deepEqual([await read('totalSupply'), ...await balances(chidori, emi)], before);
    });

    step('a reversal that cannot succeed moves nothing, and can be tried again', async () => {
        const payment = await chidori.settle(fuyu, '40', 'dinner');
        await fuyu.settle(daichi, '1020', 'rent');
        const supply = await read('totalSupply');
        assert.match((await preview(payment)).problem, /only 20.00/);
        await assert.rejects(reverse([payment]), { status: 409 });
        await daichi.settle(fuyu, '20', 'change');
        await finish(aoi, '/api/admin/pause', {});
        assert.match((await reverse([payment])).failure, /paused/);
        await finish(aoi, '/api/admin/resume', {});
        await restartAt(wallet, tokyo('2031-05-10T14:00'), ['--user-daily-limit', '5']);
        assert.match((await reverse([payment])).failure, /daily limit/);
        await restartAt(wallet, tokyo('2031-05-10T15:00'));
        assert.equal((await reverse([payment])).state, 'done');
        assert.deepEqual([await read('totalSupply'), ...await balances(fuyu)], [supply, 0]);
        const reward = await aoi.post('/api/admin/rewards', { name: 'Coffee', price: '1' });
        await assert.rejects(reverse([await finish(emi, '/api/redemptions', { reward: reward.id, price: '1' })]), { status: 409 });
        await assert.rejects(preview({ transaction: 'nonsense' }), { status: 404 });
    });
}

function testApprovals() {
    const proposals = () => aoi.get('/api/admin/proposals');
    const approve = (admin, { id }) => finish(admin, '/api/admin/approve', { id });

    step('schedules, overrides and reversals above the limit need a second administrator', async () => {
        await aoi.post('/api/admin/limit', { amount: '1200' });
        const payment = await daichi.settle(emi, '1300', 'car');
        assert.equal((await preview(payment)).needsApproval, true);
        assert.deepEqual(await aoi.get('/api/admin/allowance-preview?department=Sales&amount=1201'), { users: 1, total: '1201.00', needsApproval: true });
        const proposed = [await aoi.post(SCHEDULE, { interval: 'monthly', amount: '130' }),
            await aoi.post(OVERRIDES, { department: 'Empty', amount: '1201' }), await reverse([payment])];
        assert.deepEqual((await proposals()).map(({ kind }) => kind), ['schedule', 'schedule', 'reversal']);
        assert.equal((await aoi.post(SCHEDULE, { interval: 'monthly', amount: '110' })).amount, '110.00');
        await assert.rejects(approve(aoi, proposed[0]), { status: 403 });
        for (const proposal of proposed) assert.equal((await approve(genki, proposal)).state, 'done');
        assert.deepEqual([(await aoi.get(SCHEDULE)).amount, (await preview(payment)).reversed, await proposals()], ['130.00', true, []]);
    });

    step("leavers' coins are burned within every administrator's limit, and above it only by two", async () => {
        await aoi.post('/api/admin/company', { leaverBalance: 'burn', leaverGraceDays: 0 });
        await setActive(hikari, false);
        await until('the balance is burned', async () => (await balances(hikari))[0] === 0);
        assert.deepEqual(await Promise.all([aoi, genki].map(async (admin) => (await admin.get('/api/admin/usage')).used)), ['1000.00', '1000.00']);
        assert.equal((await aoi.get('/api/audit/events?find=leaver')).filter(({ action }) => action === 'leaver').length, 1);
        await setActive(izumi, false);
        await until('the burn is proposed', async () => (await proposals()).length === 1);
        await setActive(izumi, true);
        await until('the proposal is withdrawn', async () => (await proposals()).length === 0);
        await setActive(izumi, false);
        const proposal = await until('the burn is proposed again', async () => (await proposals())[0]);
        assert.equal((await approve(aoi, proposal)).state, 'proposed');
        await assert.rejects(approve(aoi, proposal), { status: 403 });
        assert.deepEqual(await balances(izumi), [1000]);
        assert.equal((await approve(genki, proposal)).state, 'done');
        assert.deepEqual(await balances(izumi), [0]);
    });

    step("joiners' allowances count against the limit, and above it wait for two administrators", async () => {
        const first = await join('Sora');
        await settled();
        assert.deepEqual([await allowances(first), (await genki.get('/api/admin/usage')).used], [[130], '1130.00']);
        await aoi.post('/api/admin/import', { table: 'name,email,department\nTaro,taro@example.com,Empty\nUme,ume@example.com,Empty' });
        const proposal = await until('the raise is proposed', async () => (await proposals())[0]);
        assert.deepEqual([proposal.kind, proposal.total, proposal.people], ['raise', '2402.00', 2]);
        assert.match((await aoi.get('/api/admin/proposals?language=ja'))[0].description, /異動.*Taro/);
        const [taro] = await aoi.get('/api/admin/users?find=Taro');
        assert.equal((await approve(aoi, proposal)).state, 'proposed');
        await settled();
        assert.deepEqual(await allowances(taro), [0]);
        assert.equal((await approve(genki, proposal)).state, 'done');
        await settled();
        assert.deepEqual([await allowances(taro), await proposals()], [[1201], []]);
    });
}

function testLargeRenewal() {
    step(`${options.users} users renew while payments continue`, async (t) => {
        const rows = Array.from({ length: options.users }, (_, i) => `User ${i},user${i}@example.com`);
        while (rows.length > 0) await aoi.post('/api/admin/import', { table: ['name,email', ...rows.splice(0, 5000)].join('\n') });
        await aoi.post(SCHEDULE, { interval: 'monthly', amount: '130' });
        await settled();
        await restartAt(wallet, Date.parse('2031-06-01T00:00Z'));
        const began = Date.now();
        const waits = [];
        let schedule;
        do {
            const sent = Date.now();
            assert.equal((await emi.settle(daichi, '0.01', randomUUID())).state, 'done');
            waits.push(Date.now() - sent);
            if (waits.length % 4 === 0) schedule = await aoi.get(SCHEDULE);
        } while (schedule?.pending !== 0);
        t.diagnostic(`the renewal took ${Date.now() - began} ms; the slowest of ${waits.length} payments took ${Math.max(...waits)} ms`);
        const [[granted]] = await wallet.sql('SELECT count(*) FROM allowance_grants WHERE first_day = 20310601');
        assert.equal(Number(granted), schedule.users);
        assert.deepEqual(await allowances((await aoi.get(`/api/admin/users?find=user${options.users - 1}@`))[0]), [130]);
    });
}

await suite('allowances, reversals and leavers', async () => {
    wallet = await Wallet.start({ ...options, fileKeys: true, blockTime: options.users ? 0 : 1 });
    teardown((failed) => wallet.end(failed));
    await restartAt(wallet, tokyo('2031-01-15T12:00'));
    [aoi, genki, chidori, daichi, emi, fuyu, hikari, izumi] = await Promise.all(
        ['Aoi', 'Genki', 'Chidori', 'Daichi', 'Emi', 'Fuyu', 'Hikari', 'Izumi'].map((name) => wallet.person(name)));
    await aoi.post('/api/admin/user', { person: genki.id, role: 'admin' });
    await keepSessions(wallet);
    for (const addSteps of options.users ? [testLargeRenewal] : [testSchedule, testRenewals, testReversals, testApprovals]) addSteps();
});
