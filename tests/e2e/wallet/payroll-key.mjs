// Tests that the payroll key pays large payrolls within the treasury's mint allowance, also across pauses and restores.
// The treasury key is on a PKCS#11 token or, with --postgres, in KMS.
import { Interface } from 'ethers';
import assert from 'node:assert/strict';
import { call, parseOptions, until } from '../support/lib.mjs';
import { step, suite, teardown } from '../support/suite.mjs';
import { logInAs, Wallet } from '../support/wallet/wallet.mjs';

const options = parseOptions({ people: 120, postgres: false });
const WAIT_SECONDS = 120;
const COIN = new Interface(['function mintAllowance(address) view returns (uint256)', 'function totalSupply() view returns (uint256)']);
const wallet = await Wallet.start(options);

const emails = Array.from({ length: options.people }, (_, i) => `e${i}@example.com`);
const rpc = (method, ...params) => call(wallet.balancer, method, params);
const readCoin = async (name, ...args) =>
    Number(await rpc('eth_call', { to: wallet.start.coin.contract, data: COIN.encodeFunctionData(name, args) }, 'latest')) / 100;

await suite('the payroll key', async () => {
    teardown((failed) => wallet.end(failed));
    const [aoi, chidori] = await Promise.all(['Aoi', 'Chidori'].map((name) => wallet.person(name)));
    await aoi.post('/api/admin/import', { table: ['name,email', ...emails.map((one) => `${one},${one}`)].join('\n') });
    const [[treasury], [payrollKey]] = await wallet.sql("SELECT address FROM people WHERE issuer = 'office' ORDER BY id");

    const countSignatures = async () => Number(await rpc('eth_getTransactionCount', treasury, 'latest'));
    const supplyIs = (amount) => until(`the supply is ${amount}`, async () => await readCoin('totalSupply') === amount, WAIT_SECONDS);
    const allowanceIs = (amount) =>
        until(`the mint allowance is ${amount}`, async () => await readCoin('mintAllowance', payrollKey) === amount, WAIT_SECONDS);
    const setPaused = (paused, key) => until(`paused is ${paused}`,
        async () => (await aoi.post(paused ? '/api/admin/pause' : '/api/admin/resume', {}, key)).state === 'done');
    async function confirm(name) {
        const table = ['email,amount', ...emails.map((email) => `${email},2`)].join('\n');
        const { upload } = await aoi.post('/api/admin/payrolls/upload', { name, table, message: `Wages for ${name}` });
        await aoi.post('/api/admin/payrolls/confirm', { name, upload });
    }
    const finished = (name) => until(`${name} has no pending lines`, async () => {
        const batch = await aoi.get(`/api/admin/payrolls/batch?name=${name}`);
        return batch.pending === 0 && batch;
    }, WAIT_SECONDS);
    const total = 2 * emails.length;
    let supply = await readCoin('totalSupply');
    let employee;

    step('the treasury signs once, and each line is a mint with a transaction of its own', async () => {
        const before = await countSignatures();
        await confirm('May');
        const batch = await finished('May');
        assert.deepEqual([batch.state, batch.paidPeople], ['done', emails.length]);
        assert.equal(new Set(batch.lines.map(({ transaction }) => transaction)).size, batch.lines.length);
        await supplyIs(supply += total);
        assert.deepEqual([await countSignatures() - before, await readCoin('mintAllowance', payrollKey)], [1, 0]);

        employee = await logInAs(wallet.url, (await aoi.get('/api/people?find=e7@example.com'))[0]);
        const entries = await employee.get('/api/history');
        assert.deepEqual(entries.map(({ type, amount, message }) => [type, amount, message]), [['mint', '2.00', 'Wages for May']]);
        assert.equal((await aoi.get(`/api/audit/events?find=${encodeURIComponent(`payroll key to ${total}.00`)}`)).length, 1);
        const [event] = await aoi.get('/api/audit/events?find=May&limit=1');
        assert.deepEqual([event.by, event.outcome], [aoi.name, 'done']);
    });

    step('the wallet revokes the allowance of a payroll that fails, and a retry pays it', async () => {
        await setPaused(true, 'pause');
        await confirm('June');
        const batch = await finished('June');
        assert.equal(batch.failed, emails.length);
        assert.match(batch.lines[0].failure, /paused/);
        await allowanceIs(0);
        await setPaused(false, 'resume');
        await confirm('June');
        assert.equal((await finished('June')).state, 'done');
        await supplyIs(supply += total);
    });

    step('the treasury pays the lines that the allowance does not cover', async () => {
        const before = await countSignatures();
        await wallet.withoutLedger(async () => {
            await confirm('July');
            await wallet.sql("UPDATE admin_operations SET amount = '400' WHERE state = 'queued'");
        });
        assert.equal((await finished('July')).paidPeople, emails.length);
        await supplyIs(supply += 2 * total);
        assert.equal(await countSignatures() - before, 1 + emails.length / 2);
    });

    step('a restored database revokes an allowance that it does not know', async () => {
        const backup = await wallet.backUpDatabase();
        await wallet.withoutLedger(async () => {
            await confirm('August');
            await wallet.stop();
        });
        const [[raw]] = await wallet.sql("SELECT raw FROM payments WHERE state = 'sending' AND kind = 'mint_allowance'");
        await rpc('eth_sendRawTransaction', raw);
        await allowanceIs(total);
        await wallet.restoreDatabase(backup);
        await allowanceIs(0);
        await supplyIs(supply);
    });

    step('a restored ledger gets the allowance, the lines and the payments that spent them again', async () => {
        const ledger = await wallet.backUpLedger();
        await confirm('September');
        await finished('September');
        assert.equal((await employee.settle(chidori, String(await employee.balance()), 'everything')).state, 'done');
        const balance = await chidori.balance();
        await wallet.restoreLedger(ledger);
        await supplyIs(supply += total);
        await until('the payment is repeated', async () => await chidori.balance() === balance, WAIT_SECONDS);
        assert.equal((await finished('September')).state, 'done');
    });

    step('a database from the start of a run pays no one twice, even if the treasury then signs the lines', async () => {
        const backup = await wallet.withoutLedger(async () => {
            await confirm('October');
            return wallet.backUpDatabase();
        });
        await finished('October');
        await supplyIs(supply += total);
        for (const byTreasury of [false, true]) {
            await wallet.withoutLedger(async () => {
                await wallet.restoreDatabase(backup);
                if (byTreasury) await wallet.sql("UPDATE payroll_runs SET allowance = 'none'");
            });
            const batch = await finished('October');
            assert.deepEqual([batch.state, batch.paidPeople, batch.failed], ['done', emails.length, 0]);
            assert.equal((await aoi.get('/api/audit/events?find=October&limit=1'))[0].outcome, 'done');
            assert.equal(await readCoin('totalSupply'), supply);
        }
    });
});
