// Tests the wallet's posts, reactions, moderation, statistics and history filters, also across restores.
import assert from 'node:assert/strict';
import { parseOptions, until } from '../support/lib.mjs';
import { step, suite, teardown } from '../support/suite.mjs';
import { Wallet } from '../support/wallet/wallet.mjs';

const wallet = await Wallet.start({ ...parseOptions({ postgres: false }), fileKeys: true, blockTime: 1 });

/** Repeats a request with the same idempotency key until its outcome is known, and returns the response or the error. */
const finish = (person, path, body, key) => until(`${key} finishes`, async () => {
    const result = await person.post(path, body, key).catch((error) => {
        if (!error.status || error.status === 503) throw error;
        return error;
    });
    return result.state !== 'sending' && result;
});

async function done(...request) {
    const result = await finish(...request);
    assert.equal(result.state, 'done', result.failure ?? result.message);
    return result;
}

const ids = async (person, query = '') => (await person.get(`/api/posts?${query}`)).items.map((post) => post.id);
const left = async (person) => (await person.get('/api/me')).toGiveAway;
const events = async (type) => (await wallet.sql(`SELECT person, actor FROM events WHERE type = '${type}'`)).map(([person]) => person).sort();

await suite("the wallet's feed", async () => {
    teardown((failed) => wallet.end(failed));
    const [admin, chidori, daichi, emi, fuyu] = await Promise.all(
        ['Aoi', 'Chidori', 'Daichi', 'Emi', 'Fuyu'].map((name) => wallet.person(name)));
    let post, single, ledgerBackup, databaseBackup;
    const release = { to: [daichi.id, emi.id], amount: '10', value: 'teamwork', message: 'Thanks for the release' };
    const clap = () => done(fuyu, '/api/posts/react', { post, emoji: '👏', amount: '2' }, 'clap');
    const reactions = async () => (await fuyu.get(`/api/post?id=${post}`)).reactions;
    const CLAP = { emoji: '👏', count: 1, amount: '4.00', mine: true, names: [fuyu.name] };

    step('a post with two recipients is in the feed when it is done, and so is a plain bonus', async () => {
        await done(admin, '/api/admin/allowances', { amount: '50' }, 'allowances');
        ledgerBackup = await wallet.backUpLedger();
        databaseBackup = await wallet.backUpDatabase();
        post = (await done(chidori, '/api/posts', release, 'release')).id;
        const [first] = (await fuyu.get('/api/posts')).items;
        assert.deepEqual([first.id, first.from.id, first.to.map(({ id }) => id), first.amount, first.value, first.message],
            [post, chidori.id, release.to, '10.00', 'teamwork', release.message]);
        assert.equal((await fuyu.get(`/api/post?id=${first.transactions[1]}`)).id, post);
        assert.equal((await done(chidori, '/api/posts', release, 'release')).id, post);
        assert.equal((await finish(chidori, '/api/posts', { ...release, to: [emi.id] }, 'release')).status, 409);
        assert.equal(await left(chidori), '30.00');

        const bonus = await done(emi, '/api/bonuses', { to: admin.id, amount: '1', message: 'For the coffee' }, 'coffee');
        single = (await until('the bonus is a post', () => fuyu.get(`/api/post?id=${bonus.transaction}`))).id;
        const page = await fuyu.get('/api/posts?limit=1');
        assert.deepEqual([page.items[0].id, await ids(fuyu, `after=${page.next}`)], [single, [post]]);
    });

    step('the filters follow users and their current departments', async () => {
        assert.deepEqual([await ids(daichi, 'filter=me'), await ids(fuyu, `person=${emi.id}`)], [[post], [single, post]]);
        await wallet.sql(`UPDATE people SET department = 'Lab' WHERE id IN ('${chidori.id}', '${fuyu.id}')`);
        assert.deepEqual(await ids(fuyu, 'filter=department'), [post]);
        for (const query of ['filter=friends', 'after=x', 'limit=101']) await assert.rejects(ids(fuyu, query), { status: 400 });
    });

    step('concurrent posts use the allowance exactly, and none is given in part', async () => {
        const body = { ...release, to: [admin.id, chidori.id], amount: '6', value: 'idea' };
        const results = await Promise.all([1, 2, 3, 4, 5, 6].map((i) => finish(daichi, '/api/posts', body, `burst ${i}`)));
        assert.deepEqual(results.map((one) => one.state ?? one.message).sort(),
            [...Array(4).fill('done'), ...Array(2).fill(`your allowance is too small: you have 2.00 SUN left to give`)]);
        assert.equal(await left(daichi), '2.00');
    });

    step("a reaction's coins are given once and are no post", async () => {
        const before = await ids(fuyu);
        await clap();
        await clap();
        assert.deepEqual([await reactions(), await left(fuyu), await ids(fuyu)], [[CLAP], '46.00', before]);
        assert.ok((await fuyu.get('/api/feed')).every((entry) => entry.category !== 'reaction'));
        await done(admin, '/api/posts/react', { post, emoji: '🎉' }, '');
        assert.deepEqual(await events('reaction.added'), [...release.to].sort());
        await admin.post('/api/posts/unreact', { post, emoji: '🎉' });
        assert.deepEqual(await reactions(), [CLAP]);
    });

    step('the history has filters and a Japanese export, and administrators see no private message', async () => {
        await done(fuyu, '/api/payments', { to: emi.id, amount: '3', message: 'Private' }, 'lunch');
        const messages = async (query) => (await emi.get(`/api/history?${query}`)).map((entry) => entry.message);
        assert.deepEqual(await until('the transfer is listed', async () => (await messages('kind=transfer'))[0]), 'Private');
        assert.deepEqual(await messages(`person=${fuyu.id}`), ['Private', '👏']);
        assert.deepEqual(await messages(`person=${chidori.id}&kind=bonus`), [release.message]);
        assert.deepEqual(await messages('kind=burn'), []);
        await assert.rejects(messages('kind=gift'), { status: 400 });
        const path = `/api/admin/history?user=${emi.id}&person=${fuyu.id}`;
        assert.deepEqual((await admin.get(path)).map((entry) => entry.message), ['', '👏']);
        await assert.rejects(fuyu.get(path), { status: 403 });

        await admin.post('/api/admin/company', { timeZone: 'Asia/Tokyo' });
        const [{ atMs }] = await emi.get(`/api/history?person=${chidori.id}`);
        const time = new Date(atMs + 9 * 3_600_000).toISOString().slice(0, 19).replaceAll('-', '/').replace('T', ' ');
        const rows = (await emi.get(`/api/history.csv?language=ja&person=${chidori.id}`)).trim().split('\r\n').map((row) => row.split(','));
        assert.deepEqual(rows.map((row) => [0, 1, 4, 6].map((column) => row[column])),
            [['日時（Asia/Tokyo）', '種類', '受取額', 'バリュー'], [time, '感謝', '10.00', 'チームワーク']]);
    });

    step('only administrators can read a hidden post', async () => {
        await fuyu.post('/api/posts/report', { post: single, reason: 'Off topic' });
        const [open] = (await admin.get('/api/admin/reports')).items;
        assert.deepEqual([open.post.id, open.outcome, open.reports[0].by.id, open.reports[0].reason], [single, '', fuyu.id, 'Off topic']);
        await assert.rejects(fuyu.post('/api/admin/posts/hide', { post: single, reason: 'Mine' }), { status: 403 });
        await admin.post('/api/admin/posts/hide', { post: single, hidden: true, reason: 'Not about work' });
        const [entry] = await emi.get(`/api/history?person=${admin.id}`);
        assert.deepEqual([entry.hidden, entry.post], [true, single]);
        for (const path of ['/api/posts', '/api/posts?filter=me', '/api/feed', '/api/history', '/api/history.csv',
            '/api/history.csv?language=ja', `/api/payment?id=${entry.id}`]) {
            assert.doesNotMatch(JSON.stringify(await emi.get(path)), /For the coffee/, path);
        }
        await assert.rejects(emi.get(`/api/post?id=${single}`), { status: 404 });
        await assert.rejects(fuyu.post('/api/posts/react', { post: single, emoji: '👏' }), { status: 404 });
        const [closed] = (await admin.get('/api/admin/reports?state=closed')).items;
        assert.deepEqual([closed.outcome, closed.post.message], ['hidden', 'For the coffee']);
        assert.deepEqual([await events('post.reported'), await events('post.hidden')], [[''], [emi.id]]);
        assert.match(JSON.stringify(await admin.get('/api/audit/events')), /hid the post \w+ by Emi.*Not about work/);
    });

    step('the statistics leave out reactions and reversed bonuses', async () => {
        const { transactions } = await fuyu.get(`/api/post?id=${post}`);
        await wallet.sql(`INSERT INTO reversals(tx, state, reason) VALUES ('${transactions[0]}', 'done', 'Mistake')`);
        assert.deepEqual(await fuyu.get(`/api/recognition?person=${emi.id}`),
            { receivedCount: 1, receivedAmount: '10.00', givenCount: 1, values: [{ value: 'teamwork', count: 1, amount: '10.00' }] });
        assert.equal((await daichi.get('/api/recognition')).receivedCount, 0);
        assert.equal((await daichi.get(`/api/history?person=${chidori.id}`)).at(-1).reversed, true);
        const overview = await admin.get('/api/admin/overview?months=2');
        assert.deepEqual(overview.values.map(({ value, count, amount }) => [value, count, amount]),
            [['idea', 8, '48.00'], ['', 1, '1.00'], ['teamwork', 1, '10.00']]);
        assert.deepEqual(overview.departments.find(({ department }) => department === 'Lab'),
            { department: 'Lab', users: 2, givers: 1, count: 1, amount: '10.00' });
        assert.deepEqual([overview.users, overview.circulation], [wallet.start.people.length, (await admin.get('/api/audit')).supply]);
    });

    step('posts, reactions and decisions survive a ledger restore', async () => {
        const [before, { values }] = [await fuyu.get('/api/posts'), await admin.get('/api/admin/overview')];
        await wallet.restoreLedger(ledgerBackup);
        const replayedAfterMs = before.items[0].atMs;
        await until('the post is replayed', async () => (await fuyu.get(`/api/post?id=${post}`)).atMs > replayedAfterMs);
        await until('every payment is replayed', async () => {
            const status = await admin.get('/api/status');
            return status.waiting === 0 && status.indexedBlock === status.block;
        });
        await clap();
        assert.deepEqual((await ids(fuyu)).sort(), before.items.map(({ id }) => id).sort());
        assert.deepEqual([await reactions(), (await admin.get('/api/admin/overview')).values], [[CLAP], values]);
        assert.equal((await admin.get(`/api/post?id=${single}`)).hidden, true);
    });

    step('after a database restore, the bonuses return as posts and a repeated request gives nothing again', async () => {
        await wallet.restoreDatabase(databaseBackup);
        await until('each bonus is a post', async () => (await ids(fuyu)).length === 11);
        const body = { ...release, to: [admin.id, chidori.id], amount: '6', value: 'idea' };
        const results = await Promise.all([1, 2, 3, 4, 5, 6].map((i) => finish(daichi, '/api/posts', body, `burst ${i}`)));
        assert.equal(results.filter((one) => one.state === 'done').length, 4);
        assert.equal((await done(chidori, '/api/posts', release, 'release')).id, post);
        await clap();
        const restored = await fuyu.get(`/api/post?id=${post}`);
        assert.deepEqual([restored.message, restored.to.length, restored.reactions], [release.message, 2, [CLAP]]);
        assert.deepEqual([(await ids(fuyu)).length, await left(chidori), await left(daichi), await left(fuyu)], [6, '30.00', '2.00', '46.00']);
    });
});
