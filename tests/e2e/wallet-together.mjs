// Two wallets on one PostgreSQL, and two administrators at them: what both do happens once. The database holds both at the place
// where they can meet, so that they do in every run.
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { check, freePorts, parseOptions, run, until } from './lib.mjs';
import { step, suite, teardown } from './suite.mjs';
import { Wallet } from './wallet/wallet.mjs';

const options = parseOptions({ only: '' });
const wallet = await Wallet.start({ ...options, postgres: true });
const children = [];

async function sql(statement, url = wallet.database.url) {
    const { code, stdout, stderr } = await run('psql', ['-XAtc', statement, url]);
    check(code === 0, stderr);
    return stdout.trim();
}

/// Nobody writes to `table` until all `requests` have read what they can, and wait. What each one ends with.
async function together(table, ...requests) {
    const holder = spawn('psql', ['-Xq', wallet.database.url], { stdio: ['pipe', 'ignore', 'inherit'] });
    children.push(holder);
    holder.stdin.write(`BEGIN; LOCK TABLE ${table} IN EXCLUSIVE MODE;\n`);
    await until(`${table} is locked`, () => sql(`SELECT 1 FROM pg_locks WHERE relation = '${table}'::regclass AND mode = 'ExclusiveLock' AND granted`));
    const ends = Promise.allSettled(requests.map((request) => request()));
    await until('all wait', async () => Number(await sql('SELECT count(*) FROM pg_locks WHERE NOT granted')) >= requests.length);
    holder.stdin.end();
    return ends;
}

/// Likewise, and none is refused.
async function bothServed(table, ...requests) {
    for (const { status, reason } of await together(table, ...requests)) check(status === 'fulfilled', `both are served: ${reason?.message}`);
}

const allSent = () => until('all is sent', async () => await sql("SELECT count(*) FROM payments WHERE state = 'sending'") === '0');

async function firstStart() {
    await sql('CREATE DATABASE empty');
    const url = wallet.database.url.replace(/postgres$/, 'empty');
    const serve = (name) => ['serve', '--dir', join(wallet.dir, name), '--database', url, '--nodes', wallet.balancer];
    check(/no coin yet/.test((await run(wallet.program, serve('tables'))).stderr), 'a wallet has made the tables');
    // Indexes are written in the order of their age: both have found no office before either writes its id.
    await sql(`CREATE FUNCTION slowly(text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(1); RETURN $1; END';
        CREATE INDEX ON people(slowly(id));
        ALTER TABLE people DROP CONSTRAINT people_pkey, DROP CONSTRAINT people_issuer_subject_key, ADD PRIMARY KEY(id), ADD UNIQUE(issuer, subject)`, url);
    const coins = await Promise.all((await freePorts(2)).map(async (port) => {
        const child = spawn(wallet.program, [...serve(`disk${port}`), '--init', '--master-key', wallet.keys.at(-1), '--listen', `127.0.0.1:${port}`],
            { stdio: ['ignore', 'ignore', 'inherit'], env: wallet.env });
        children.push(child);
        const { coin } = await until('it serves or ends', async () => child.exitCode === null ? (await fetch(`http://127.0.0.1:${port}/api/start`)).json() : {});
        check(coin, 'a wallet that starts beside another one serves');
        return coin.contract;
    }));
    check(coins[0] === coins[1], `both have the same coin: ${coins}`);
}

async function payroll({ aoi, genki }) {
    await aoi.post('/api/admin/import', { table: 'name,email\nJo,jo@example.com\nKim,kim@example.com' });
    const wages = (amount) => ({ table: `email,amount\njo@example.com,${amount}\nkim@example.com,${amount}` });
    const paid = () => sql("SELECT sum(amount::bigint) FROM payments JOIN people ON people.id = receiver WHERE email <> ''");
    await bothServed('payments', ...[aoi, genki].map((admin) => () => admin.post('/api/admin/payroll', wages(10), 'november')));
    check(await paid() === '2000', `a table that two send at once is paid once: ${await paid()}`);
    const first = await aoi.post('/api/admin/payroll', wages(10), 'december');
    const second = await genki.post('/api/admin/payroll', wages(10), 'december');
    check(!first.again && second.again && await paid() === '4000', `and one that a colleague has paid: ${await paid()}`);
    await aoi.post('/api/admin/payroll', wages(1), 'overtime');
    const other = await genki.post('/api/admin/payroll', wages(2), 'overtime');
    check(!other.again && await paid() === '4600', `another table is paid, whatever key a colleague has used: ${await paid()}`);
}

async function proposal({ aoi, genki, hikari, emi }) {
    await aoi.post('/api/admin/limit', { amount: '100' });
    const propose = (once) => hikari.post('/api/admin/mint', { person: emi.id, amount: '500' }, once);
    const { id } = await propose('much');
    await bothServed('payments', ...[aoi, genki].map((admin) => () => admin.post('/api/admin/agree', { id })));
    await allSent();
    check(await emi.balance() === 1500, `what two agree with at once happens once: ${await emi.balance()}`);
    const again = await propose('much');
    check(again.state === 'done', `sent again, it says what became of it: ${JSON.stringify(again)}`);
    // Whatever the request did after its answer is done when the wallet has answered another one.
    await hikari.pay(aoi, '1', 'afterwards');
    const mints = await sql("SELECT count(*) FROM payments WHERE amount = '50000'");
    check(mints === '1', `and makes nothing more: ${mints}`);
    const [one, same] = [await propose('more'), await propose('more')];
    check(one.id === same.id && (await aoi.get('/api/admin/proposals')).length === 1, 'a request that is sent again is one proposal');
}

async function person({ aoi, genki, emi }) {
    await bothServed('people', () => aoi.post('/api/admin/person', { person: emi.id, active: 'false' }),
        () => genki.post('/api/admin/person', { person: emi.id, role: 'auditor' }));
    const found = await sql(`SELECT role, active FROM people WHERE id = '${emi.id}'`);
    check(found === 'auditor|0', `neither of two changes undoes the other: ${found}`);
}

async function lastAdministrator({ aoi, genki, hikari }) {
    await aoi.post('/api/admin/person', { person: hikari.id, role: 'user' });
    const ends = await together('people', ...[[aoi, genki], [genki, aoi]].map(([admin, other]) => () => admin.post('/api/admin/person', { person: other.id, role: 'user' })));
    check(ends.filter(({ reason }) => reason?.status === 409).length === 1 && await sql("SELECT count(*) FROM people WHERE role = 'admin'") === '1',
        'of two who dismiss each other one stays');
}

/** The behaviour that each case checks, by the function name that --only takes. */
const BEHAVIOURS = {
    firstStart: 'two wallets that start on an empty database create one coin',
    payroll: 'a payroll that two administrators send is paid once',
    proposal: 'a proposal that two administrators approve is executed once',
    person: 'concurrent changes to one user are both kept',
    lastAdministrator: 'two administrators cannot both demote each other',
};

await suite('two wallets on one PostgreSQL database', async () => {
    teardown(async (failed) => {
        for (const child of children) child.kill('SIGKILL');
        await wallet.end(failed);
    });
    const second = await wallet.second();
    const [aoi, genki, hikari, emi] = await Promise.all(['Aoi', 'Genki', 'Hikari', 'Emi'].map((name) => wallet.person(name)));
    for (const { id } of [genki, hikari]) await aoi.post('/api/admin/person', { person: id, role: 'admin' });
    const cases = [firstStart, payroll, proposal, person, lastAdministrator].filter(({ name }) => !options.only || name === options.only);
    check(cases.length > 0, `there is a case ${options.only}`);
    for (const one of cases) {
        step(BEHAVIOURS[one.name], () => one({ aoi, genki: genki.at(second.url), hikari, emi }));
    }
});
