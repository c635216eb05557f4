// Tests payroll batches, the approval limit and the audit log against a real ledger. With --postgres, two wallets
// share the work. With --people 50000, it also shows how long a large payroll takes.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseOptions, until } from '../support/lib.mjs';
import { step, suite, teardown } from '../support/suite.mjs';
import { Wallet } from '../support/wallet/wallet.mjs';

const options = parseOptions({ people: 600, postgres: false });
const WAIT_SECONDS = 180;
const wallet = await Wallet.start(options);

const emails = Array.from({ length: options.people }, (_, i) => `e${i}@example.com`);
const wages = (lines) => ['email,amount', ...lines].join('\r\n');
const upload = (admin, name, table) => admin.post('/api/admin/payrolls/upload', { name, table });
const confirm = (admin, { name, upload: hash }) => admin.post('/api/admin/payrolls/confirm', { name, upload: hash });

async function stopWallet() {
    const exited = once(wallet.process, 'exit');
    wallet.process.kill('SIGKILL');
    await exited;
}

await suite('payroll batches', async () => {
    teardown((failed) => wallet.end(failed));
    const [aoi, chidori, daichi] = await Promise.all(['Aoi', 'Chidori', 'Daichi'].map((name) => wallet.person(name)));
    const other = options.postgres ? await wallet.second() : wallet;
    const genki = (await wallet.person('Genki')).at(other.url);
    await aoi.post('/api/admin/user', { person: genki.id, role: 'admin' });

    const supply = async () => Number((await until('the audit responds', () => aoi.get('/api/audit?limit=1'))).supply);
    const supplyIs = (amount) => until(`the supply is ${amount}`, async () => Math.abs(await supply() - amount) < 0.001, WAIT_SECONDS);
    async function finished(name) {
        const query = new URLSearchParams({ name });
        await until(`${name} has no pending lines`,
            async () => (await aoi.get(`/api/admin/payrolls?${query}`))[0].pending === 0, WAIT_SECONDS);
        return aoi.get(`/api/admin/payrolls/batch?${query}`);
    }
    let expected = await supply();

    step('a workbook is previewed, fails during a pause, and is paid once by a retry', async () => {
        const file = readFileSync(new URL('../../data/tables/libreoffice.xlsx', import.meta.url)).toString('base64');
        const preview = () => aoi.post('/api/admin/payrolls/upload', { name: 'May', file });
        assert.deepEqual((await preview()).lines.map(({ line, state }) => `${line} ${state}`),
            ['4 invalid', '6 invalid', '7 invalid', '8 invalid']);
        assert.equal((await aoi.post('/api/admin/import', { file })).created, 4);
        const batch = await preview();
        assert.deepEqual([batch.state, batch.people, batch.total], ['ready', 4, '2344.86']);
        await until('the coin is paused', async () => (await aoi.post('/api/admin/pause', {}, 'pause')).state === 'done');
        await confirm(aoi, batch);
        const failed = await finished('May');
        assert.deepEqual([failed.state, failed.failed, failed.paid], ['failed', 4, '0.00']);
        assert.match(failed.lines[0].failure, /paused/);
        await until('the coin is resumed', async () => (await aoi.post('/api/admin/resume', {}, 'resume')).state === 'done');
        await Promise.all([confirm(aoi, batch), confirm(genki, batch)]);
        assert.equal((await finished('May')).state, 'done');
        await supplyIs(expected += 2344.86);
        assert.match(await aoi.get('/api/admin/payrolls/batch.csv?name=May'), /\n4,Jo Côté,jo@example.com,1234.56,done,1234.56,,0x/);
    });

    step('the one-step route reports a payroll that fails during a pause, and pays it when it is repeated', async () => {
        const run = () => until('the payroll finishes', async () => {
            const result = await aoi.post('/api/admin/payroll', { table: wages(['jo@example.com,3']) }, 'overtime');
            return result.state !== 'sending' && result;
        });
        await until('the coin is paused', async () => (await aoi.post('/api/admin/pause', {}, 'pause again')).state === 'done');
        assert.equal((await run()).state, 'failed');
        await until('the coin is resumed', async () => (await aoi.post('/api/admin/resume', {}, 'resume again')).state === 'done');
        assert.equal((await run()).state, 'done');
        await supplyIs(expected += 3);
    });

    step('a large batch is paid once although the wallet is killed, while other payments continue', async () => {
        for (let i = 0; i < emails.length; i += 5000) {
            await aoi.post('/api/admin/import', { table: ['name,email', ...emails.slice(i, i + 5000).map((one) => `${one},${one}`)].join('\n') });
        }
        const began = performance.now();
        const batch = await upload(aoi, 'June', wages(emails.map((email) => `${email},2`)));
        await confirm(aoi, batch);
        const confirmed = performance.now();
        await stopWallet();
        await wallet.serve();
        assert.equal((await chidori.settle(daichi, '1', 'during the payroll')).state, 'done');
        assert.equal((await finished('June')).paidPeople, emails.length);
        console.log(`${emails.length} lines: ${Math.round(confirmed - began)} ms to confirm, ${Math.round(performance.now() - confirmed)} ms to pay`);
        const repeated = await genki.post('/api/admin/payroll', { table: wages(emails.map((email) => `${email},2.00`).reverse()) }, 'june');
        assert.deepEqual([repeated.again, repeated.state], [true, 'done']);
        await supplyIs(expected += 2 * emails.length);
        const { accounts, next } = await until('the audit responds', () => aoi.get('/api/audit'));
        assert.ok(accounts.length > emails.length && next === '', 'an audit without a limit lists every account');
    });

    if (!options.postgres) {
        let ledger;
        step('a restored database pays no one twice, even with a corrected amount', async () => {
            const [folder, backup] = [join(wallet.dir, 'wallet'), join(wallet.dir, 'backup')];
            ledger = await wallet.backUpLedger();
            await stopWallet();
            cpSync(folder, backup, { recursive: true, filter: (path) => !path.includes('sock') });
            await wallet.serve();
            await confirm(aoi, await upload(aoi, 'July', wages(['jo@example.com,10', 'kim@example.com,20'])));
            await finished('July');
            await stopWallet();
            rmSync(folder, { recursive: true });
            cpSync(backup, folder, { recursive: true });
            await wallet.serve();
            // A line that is confirmed earlier takes over its lost payment, which the next step needs to stay lost.
            await until('the wallet has read the ledger', async () => !(await aoi.get('/api/status')).behind);
            await confirm(genki, await upload(genki, 'July', wages(['lee@example.com,5', 'kim@example.com,21', 'jo@example.com,10'])));
            const batch = await finished('July');
            assert.deepEqual(batch.lines.map(({ state, paid, conflict }) => `${state} ${paid} ${conflict}`),
                ['done 5.00 false', 'done 20.00 true', 'done 10.00 false']);
            await supplyIs(expected += 35);
        });

        step('a batch is no longer complete when a ledger restore removes payments that the database lacks', async () => {
            await wallet.restoreLedger(ledger);
            await supplyIs(expected -= 30);
            const batch = await finished('July');
            assert.deepEqual([batch.state, batch.duePeople, batch.paid], ['ready', 2, '5.00']);
            await confirm(aoi, batch);
            assert.equal((await finished('July')).state, 'done');
            await supplyIs(expected += 31);
        });
    }

    step('concurrent requests cannot exceed the approval limit together', async () => {
        await genki.post('/api/admin/limit', { amount: '100' });
        const results = await Promise.all(Array.from({ length: 10 }, (_, i) =>
            aoi.at(i % 2 ? wallet.url : other.url).post('/api/admin/mint', { person: aoi.id, amount: '30' }, `piece ${i}`)));
        assert.equal(results.filter(({ state }) => state === 'proposed').length, 7);
        assert.deepEqual(await aoi.get('/api/admin/usage'), { limit: '100.00', used: '90.00', remaining: '10.00' });
        await supplyIs(expected += 90);
    });

    step('a payroll above the limit is paid after approval, and the audit log names both administrators', async () => {
        const proposed = await aoi.post('/api/admin/payroll', { table: wages(['jo@example.com,11']) }, '=August');
        assert.equal(proposed.state, 'proposed');
        await genki.post('/api/admin/approve', { id: proposed.id });
        await finished('=August');
        await supplyIs(expected + 11);
        const events = await aoi.get('/api/audit/events?find=august&limit=2');
        assert.deepEqual(events.map(({ by, step: part, proposedBy, outcome }) => [by, part, proposedBy, outcome]),
            [[genki.name, 'approved', aoi.name, 'done'], [aoi.name, 'proposed', '', '']]);
        const [older] = await aoi.get(`/api/audit/events?find=august&before=${events[1].id}`);
        assert.equal(older.action, 'upload');
        assert.equal((await aoi.get('/api/audit/events.csv?find=august')).trim().split('\r\n').length, 4);
    });
});
