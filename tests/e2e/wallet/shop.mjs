// Tests rewards and payment requests on two wallet instances, with a paused coin, a restored database and a restored
// ledger. Coins must move exactly once, and the stock must stay correct.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { parseOptions, until } from '../support/lib.mjs';
import { step, suite, teardown } from '../support/suite.mjs';
import { Wallet } from '../support/wallet/wallet.mjs';

const wallet = await Wallet.start({ ...parseOptions({ postgres: false }), fileKeys: true, blockTime: 1 });

/** Repeats a request with one key until it has finished. Resolves to the response, or to the rejection's status. */
const finish = (person, path, body, key = randomUUID()) => until(`${path} finishes`, async () => {
    const response = await person.post(path, body, key).catch((error) => {
        if (!error.status || error.status === 503) throw error;
        return { state: 'rejected', status: error.status, failure: error.message };
    });
    return response.state !== 'sending' && response;
});

async function done(...request) {
    const response = await finish(...request);
    assert.equal(response.state, 'done', response.failure);
    return response;
}

const base64 = (bytes) => Buffer.from(bytes, 'latin1').toString('base64');
const order = (reward, more = {}) => ({ reward: reward.id, price: reward.price, ...more });
const redeem = (person, reward, key) => done(person, '/api/redemptions', order(reward), key);
const pay = (person, { id }, key) => finish(person, '/api/requests/pay', { id }, key);
const balances = (...people) => Promise.all(people.map((person) => person.balance()));
const states = (responses) => responses.map(({ state }) => state).sort().join(' ');

await suite('rewards and payment requests', async () => {
    teardown((failed) => wallet.end(failed));
    const [admin, chidori, daichi, emi, fuyu] = await Promise.all(
        ['Aoi', 'Chidori', 'Daichi', 'Emi', 'Fuyu'].map((name) => wallet.person(name)));
    const offer = (name, price, stock = '') => admin.post('/api/admin/rewards', { name, price, stock });
    const stockOf = async ({ id }) =>
        (await admin.get('/api/admin/rewards?limit=100')).items.find((one) => one.id === id).stock;
    const refund = ({ id }, key, by = admin) =>
        finish(by, '/api/admin/redemptions/refund', { id, reason: 'Out of beans' }, key);
    const show = (person, { id }) => person.get(`/api/request?id=${id}`);
    const current = () => until('the wallet is current', async () => {
        const status = await admin.get('/api/status');
        return status.ledger && !status.behind && status.waiting === 0 && status.indexedBlock === status.block;
    });

    step('administrators keep the catalogue, and users page through the active rewards', async () => {
        await assert.rejects(chidori.post('/api/admin/rewards', { name: 'Car', price: '1' }), { status: 403 });
        for (const body of [{ name: 'Free' }, { name: ' ', price: '1' }, { name: 'Tea', price: '1', stock: '-1' },
            { name: 'Tea', price: '1', picture: base64('<svg/>') }, { name: 'x'.repeat(101), price: '1' }]) {
            await assert.rejects(admin.post('/api/admin/rewards', body), { status: 400 }, JSON.stringify(body));
        }
        const picture = base64('\x89PNG\r\n\x1a\n');
        const book = await admin.post('/api/admin/rewards', { name: 'Book', price: '30', stock: 5, picture });
        const hidden = await admin.post('/api/admin/rewards', { name: 'Retired', price: '1', active: false });
        const lunch = await offer('Lunch', '12.5');
        const renamed = await admin.post('/api/admin/rewards', { id: book.id, name: 'Novel', picture: book.picture });
        assert.deepEqual(renamed, { ...book, name: 'Novel', stock: 5 });
        assert.equal((await fetch(wallet.url + book.picture)).status, 200);
        const listed = [];
        for (let page = { next: '' }; listed.length === 0 || page.next; listed.push(...page.items)) {
            page = await chidori.get(`/api/rewards?limit=1&after=${page.next}`);
        }
        assert.deepEqual(listed.filter(({ id }) => [book.id, hidden.id, lunch.id].includes(id))
            .map(({ name, stock }) => `${name} ${stock}`).sort(), ['Lunch null', 'Novel 5']);
        await assert.rejects(chidori.get('/api/rewards?after=x'), { status: 400 });
        assert.equal((await finish(chidori, '/api/redemptions', order(hidden))).status, 404);
        assert.match((await finish(chidori, '/api/redemptions', order(lunch, { price: '1' }))).failure, /changed to 12.50/);
        assert.match((await finish(chidori, '/api/redemptions', order(await offer('Yacht', '900000')))).failure,
            /insufficient funds/);
    });

    step('two instances sell the last items once, refund once and let one colleague pay a request', async () => {
        const second = await wallet.second();
        const users = [chidori, daichi.at(second.url), emi, fuyu.at(second.url)];
        const before = await balances(...users);
        const tickets = await offer('Ticket', '10', '3');
        const results = await Promise.all([...users, ...users].map((user) => finish(user, '/api/redemptions', order(tickets))));
        assert.equal(states(results), 'done done done rejected rejected rejected rejected rejected');
        assert.equal(await stockOf(tickets), 0);
        const sum = (list) => list.reduce((total, one) => total + one);
        assert.equal(sum(await balances(...users)), sum(before) - 30);
        const refunds = await Promise.all(results.filter(({ state }) => state === 'done')
            .flatMap((one) => [admin, admin.at(second.url)].map((by) => refund(one, randomUUID(), by))));
        assert.ok(refunds.every(({ status }) => status === 'refunded'), JSON.stringify(refunds));
        assert.deepEqual([await stockOf(tickets), await balances(...users)], [3, before]);

        const bill = await admin.post('/api/requests', { amount: '7', note: 'Taxi' });
        assert.equal(states(await Promise.all(users.map((user) => pay(user, bill)))), 'done rejected rejected rejected');
        assert.equal(sum(await balances(...users)), sum(before) - 7);
        await second.stop();
    });

    step('a redemption is charged once, fulfilled, refunded, announced, audited and exported', async () => {
        const coffee = await offer('=Ristretto', '5', '2');
        const before = await chidori.balance();
        const first = await done(chidori, '/api/redemptions', order(coffee, { note: '@large' }), 'coffee');
        assert.deepEqual(await done(chidori, '/api/redemptions', order(coffee, { note: '@large' }), 'coffee'), first);
        assert.equal((await finish(chidori, '/api/redemptions', order(coffee), 'coffee')).status, 409);
        assert.deepEqual([first.status, await chidori.balance(), await stockOf(coffee)], ['open', before - 5, 1]);
        assert.deepEqual((await admin.get('/api/admin/redemptions?status=open&limit=1')).items, [first]);
        assert.ok((await daichi.get('/api/redemptions')).items.every(({ user }) => user.id === daichi.id));
        await until('the history names the reward', async () =>
            (await chidori.get('/api/history')).some(({ type, message }) => type === 'burn' && message === 'Reward: =Ristretto'));
        assert.equal((await finish(admin, '/api/admin/redemptions/fulfill', { id: first.id })).status, 'fulfilled');
        assert.equal((await refund(first, 'k', chidori)).status, 403);
        assert.equal((await admin.get(`/api/admin/reversal?transaction=${first.transaction}`)).possible, false);
        assert.equal((await refund(first)).reason, 'Out of beans');
        assert.equal((await finish(admin, '/api/admin/redemptions/fulfill', { id: first.id })).status, 409);
        assert.deepEqual([await chidori.balance(), await stockOf(coffee)], [before, 2]);
        assert.deepEqual(await wallet.sql(`SELECT type, person FROM events WHERE subject = '${first.id}' ORDER BY type`),
            [['redemption.created', ''], ['redemption.fulfilled', chidori.id], ['redemption.refunded', chidori.id]]);
        assert.equal((await admin.get('/api/audit/events?find=Ristretto')).length, 3);

        // The redemption moves to the first second of February 2020 in Tokyo, and the refund to March.
        await admin.post('/api/admin/company', { timeZone: 'Asia/Tokyo' });
        await wallet.sql(`UPDATE redemptions SET paid_ms = ${Date.parse('2020-01-31T15:00:00Z')}, `
            + `refunded_ms = ${Date.parse('2020-03-05T00:00:00Z')} WHERE id = '${first.id}'`);
        const lines = async (query) => (await admin.get(`/api/admin/redemptions.csv?month=${query}`)).trim().split('\r\n');
        assert.equal((await lines('2020-01')).length, 1);
        assert.match((await lines('2020-02'))[1], /^2020-02-01 00:00:00,redemption,Chidori.*,'=Ristretto,5\.00,,refunded,.*,'@large,/);
        const [headings, line] = await lines('2020-03&language=ja');
        assert.match(headings, /^日時,区分,氏名/);
        assert.match(line, /^2020-03-05 09:00:00,返金,.*,,5\.00,返金済み,2020-02-01 00:00:00,.*Out of beans/);
        for (const month of ['2020-13', '2020-1', '2020-01%0d']) await assert.rejects(lines(month), { status: 400 });
    });

    step('failed payments return the item, cannot be refunded and reopen the request', async () => {
        const mug = await offer('Mug', '8', '2');
        const bill = await emi.post('/api/requests', { amount: '3' });
        const before = await daichi.balance();
        const paid = await redeem(daichi, mug);
        await done(admin, '/api/admin/pause', {});
        const [failed, failedRefund, failedPayment] = await Promise.all(
            [finish(daichi, '/api/redemptions', order(mug)), refund(paid, 'paused'), pay(daichi, bill, 'paused')]);
        await done(admin, '/api/admin/resume', {});
        assert.equal(states([failed, failedRefund, failedPayment]), 'failed failed failed');
        assert.deepEqual([failed.status, failedRefund.status, await stockOf(mug)], ['failed', 'open', 1]);
        assert.equal((await refund(failed)).status, 409);
        assert.deepEqual(await wallet.sql(`SELECT type FROM events WHERE subject = '${failed.id}'`), []);
        assert.equal(states([await refund(paid, 'paused'), await pay(daichi, bill, 'paused')]), 'failed failed');
        assert.equal(states([await refund(paid), await pay(chidori, bill)]), 'done done');
        assert.deepEqual([await daichi.balance(), (await show(emi, bill)).status], [before, 'paid']);
    });

    step('a named payer alone sees a request, and a reusable one is paid once per key', async () => {
        const owed = await emi.post('/api/requests', { amount: '2', note: 'Cake', payer: fuyu.id }, 'cake');
        assert.deepEqual(await emi.post('/api/requests', { amount: '2', note: 'Cake', payer: fuyu.id }, 'cake'), owed);
        await assert.rejects(show(admin, owed), { status: 404 });
        assert.equal((await pay(daichi, owed)).status, 404);
        assert.deepEqual((await fuyu.get('/api/requests?role=payer&limit=1')).items, [await show(fuyu, owed)]);
        assert.deepEqual(await wallet.sql(`SELECT type, person FROM events WHERE subject = '${owed.id}'`),
            [['payment.requested', fuyu.id]]);
        assert.equal((await fuyu.post('/api/requests/cancel', { id: owed.id })).status, 'canceled');
        assert.equal((await pay(fuyu, owed)).status, 409);

        const menu = await emi.post('/api/requests', { amount: '4', note: 'Curry', reusable: true });
        const before = await emi.balance();
        assert.equal(states(await Promise.all([pay(fuyu, menu, 'mon'), pay(fuyu, menu, 'mon'), pay(daichi, menu, 'mon')])),
            'done done done');
        const last = await pay(fuyu, menu, 'tue');
        assert.deepEqual([last.message, (await show(fuyu, menu)).timesPaid, await emi.balance()], ['Curry', 3, before + 12]);
        assert.equal((await pay(emi, menu)).status, 400);
        await assert.rejects(fuyu.post('/api/requests/cancel', { id: menu.id }), { status: 403 });
        await emi.post('/api/requests/cancel', { id: menu.id });
        assert.deepEqual([await pay(fuyu, menu, 'tue'), (await pay(fuyu, menu, 'wed')).status], [last, 409]);
    });

    step('after a database restore, nothing is charged, paid or refunded again', async () => {
        const [pen, bill, menu] = [await offer('Pen', '6', '5'), await emi.post('/api/requests', { amount: '9' }),
            await emi.post('/api/requests', { amount: '1', reusable: true })];
        const [older, unlisted] = [await redeem(daichi, pen), await redeem(daichi, pen)];
        const backup = await wallet.backUpDatabase();
        const requests = [() => redeem(chidori, pen, 'pen'), () => pay(chidori, bill, 'bill'),
            () => pay(fuyu, menu, 'menu'), () => refund(older)];
        const first = await Promise.all(requests.map((request) => request()));
        const lostRefund = await refund(unlisted);
        const before = await balances(chidori, daichi, emi, fuyu);
        await wallet.restoreDatabase(backup);
        assert.equal((await pay(daichi, bill)).status, 409);
        assert.equal((await show(emi, bill)).status, 'paid');
        await admin.post('/api/admin/rewards', { id: pen.id, price: '60', active: false });
        assert.equal((await finish(admin, '/api/admin/redemptions/fulfill', { id: older.id })).status, 409);
        for (const [i, request] of requests.entries()) {
            const { state, transaction } = await request();
            assert.deepEqual([state, transaction], ['done', first[i].transaction], `request ${i}`);
        }
        // The month can end during this step.
        const months = [older.atMs, Date.now() + 600_000].map((ms) => new Date(ms + 9 * 3_600_000).toISOString().slice(0, 7));
        const exports = await Promise.all(months.map((month) => admin.get(`/api/admin/redemptions.csv?month=${month}`)));
        assert.ok(exports.join().includes(lostRefund.transaction), 'the export has the refund that nobody repeated');
        assert.deepEqual([await balances(chidori, daichi, emi, fuyu), await stockOf(pen)], [before, 4]);
    });

    step('a ledger restore changes no result', async () => {
        const [lamp, bill] = [await offer('Lamp', '20', '3'), await emi.post('/api/requests', { amount: '5' })];
        const backup = await wallet.backUpLedger();
        const [kept, returned] = [await redeem(chidori, lamp), await redeem(daichi, lamp)];
        assert.equal(states([await refund(returned), await pay(chidori, bill)]), 'done done');
        const before = await balances(chidori, daichi, emi);
        await wallet.restoreLedger(backup);
        await until('the payments are made again',
            async () => `${await balances(chidori, daichi, emi)}` === `${before}`);
        await current();
        const { items } = await admin.get('/api/admin/redemptions?limit=2');
        assert.deepEqual([kept, returned].map(({ id }) => items.find((one) => one.id === id).status), ['open', 'refunded']);
        assert.deepEqual([await stockOf(lamp), (await pay(daichi, bill)).status], [2, 409]);
        assert.ok((await admin.get('/api/audit')).agrees);
    });
});
