// Two administrators act at the same time through two wallets, and each action must take effect once. Table locks force
// the race in every run.
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { check, freePorts, parseOptions, run, until } from '../support/lib.mjs';
import { step, suite, teardown } from '../support/suite.mjs';
import { Wallet } from '../support/wallet/wallet.mjs';

const options = parseOptions({ only: '' });
const wallet = await Wallet.start({ ...options, postgres: true });
const children = [];

async function sql(statement, url = wallet.database.url) {
    const { code, stdout, stderr } = await run('psql', ['-XAtc', statement, url]);
    check(code === 0, stderr);
    return stdout.trim();
}

/** Locks `table` until all `requests` are blocked on a lock, and returns their settled results. */
async function together(table, ...requests) {
    const holder = spawn('psql', ['-Xq', wallet.database.url], { stdio: ['pipe', 'ignore', 'inherit'] });
    children.push(holder);
    holder.stdin.write(`BEGIN; LOCK TABLE ${table} IN EXCLUSIVE MODE;\n`);
    await until(`${table} is locked`, () =>
        sql(`SELECT 1 FROM pg_locks WHERE relation = '${table}'::regclass AND mode = 'ExclusiveLock' AND granted`));
    const ends = Promise.allSettled(requests.map((request) => request()));
    await until('all requests are blocked',
        async () => Number(await sql('SELECT count(*) FROM pg_locks WHERE NOT granted')) >= requests.length);
    holder.stdin.end();
    return ends;
}

/** Runs the requests like `together`, and checks that all of them succeed. */
async function bothServed(table, ...requests) {
    for (const { status, reason } of await together(table, ...requests)) {
        check(status === 'fulfilled', `both requests succeed: ${reason?.message}`);
    }
}

const allSent = () => until('all payments are sent',
    async () => await sql("SELECT count(*) FROM payments WHERE state = 'sending'") === '0');

async function firstStart() {
    await sql('CREATE DATABASE empty');
    const url = wallet.database.url.replace(/postgres$/, 'empty');
    const serve = (name) => ['serve', '--dir', join(wallet.dir, name), '--database', url, '--nodes', wallet.balancer];
    check(/no coin yet/.test((await run(wallet.program, serve('tables'))).stderr), 'a wallet has created the tables');
    // PostgreSQL updates indexes in order of creation. This slow index lets both wallets find no treasury account
    // before either inserts its ID.
    await sql(`CREATE FUNCTION slowly(text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(1); RETURN $1; END';
        CREATE INDEX ON people(slowly(id));
        ALTER TABLE people DROP CONSTRAINT people_pkey, DROP CONSTRAINT people_issuer_subject_key, ADD PRIMARY KEY(id), ADD UNIQUE(issuer, subject)`, url);
    const coins = await Promise.all((await freePorts(2)).map(async (port) => {
        const child = spawn(wallet.program,
            [...serve(`disk${port}`), '--init', '--master-key', wallet.keys.at(-1), '--listen', `127.0.0.1:${port}`],
            { stdio: ['ignore', 'ignore', 'inherit'], env: wallet.env });
        children.push(child);
        const { coin } = await until('the wallet serves or exits',
            async () => child.exitCode === null ? (await fetch(`http://127.0.0.1:${port}/api/start`)).json() : {});
        check(coin, 'a wallet that starts at the same time as another one serves');
        return coin.contract;
    }));
    check(coins[0] === coins[1], `both wallets have the same coin: ${coins}`);
}

async function payroll({ aoi, genki }) {
    await aoi.post('/api/admin/import', { table: 'name,email\nJo,jo@example.com\nKim,kim@example.com' });
    const wages = (amount) => ({ table: `email,amount\njo@example.com,${amount}\nkim@example.com,${amount}` });
    const paid = () => sql("SELECT sum(amount::bigint) FROM payments JOIN people ON people.id = receiver WHERE email <> ''");
    await bothServed('payments',
        ...[aoi, genki].map((admin) => () => admin.post('/api/admin/payroll', wages(10), 'november')));
    check(await paid() === '2000', `a payroll that two administrators send at once is paid once: ${await paid()}`);
    const first = await aoi.post('/api/admin/payroll', wages(10), 'december');
    const second = await genki.post('/api/admin/payroll', wages(10), 'december');
    check(!first.again && second.again && await paid() === '4000',
        `a payroll that a colleague has paid is not paid again: ${await paid()}`);
    await aoi.post('/api/admin/payroll', wages(1), 'overtime');
    const other = await genki.post('/api/admin/payroll', wages(2), 'overtime').catch((error) => error);
    check(other.status === 409 && await paid() === '4200',
        `other amounts for a batch that a colleague has paid are rejected: ${await paid()}`);
}

async function proposal({ aoi, genki, hikari, emi }) {
    await aoi.post('/api/admin/limit', { amount: '100' });
    const propose = (once) => hikari.post('/api/admin/mint', { person: emi.id, amount: '500' }, once);
    const { id } = await propose('much');
    await bothServed('payments', ...[aoi, genki].map((admin) => () => admin.post('/api/admin/agree', { id })));
    await allSent();
    check(await emi.balance() === 1500,
        `a proposal that two administrators approve at once is executed once: ${await emi.balance()}`);
    const again = await propose('much');
    check(again.state === 'done', `a repeated request returns the result: ${JSON.stringify(again)}`);
    // Once the wallet has served another request, any background work of the repeated one has finished.
    await hikari.pay(aoi, '1', 'afterwards');
    const mints = await sql("SELECT count(*) FROM payments WHERE amount = '50000'");
    check(mints === '1', `the repeated request mints nothing more: ${mints}`);
    const [one, same] = [await propose('more'), await propose('more')];
    check(one.id === same.id && (await aoi.get('/api/admin/proposals')).length === 1,
        'a repeated request creates one proposal');
}

async function person({ aoi, genki, emi }) {
    await bothServed('people', () => aoi.post('/api/admin/person', { person: emi.id, active: 'false' }),
        () => genki.post('/api/admin/person', { person: emi.id, role: 'auditor' }));
    const found = await sql(`SELECT role, active FROM people WHERE id = '${emi.id}'`);
    check(found === 'auditor|0', `neither change overwrites the other: ${found}`);
}

async function lastAdministrator({ aoi, genki, hikari }) {
    await aoi.post('/api/admin/person', { person: hikari.id, role: 'user' });
    const ends = await together('people', ...[[aoi, genki], [genki, aoi]].map(([admin, other]) => () =>
        admin.post('/api/admin/person', { person: other.id, role: 'user' })));
    check(ends.filter(({ reason }) => reason?.status === 409).length === 1
        && await sql("SELECT count(*) FROM people WHERE role = 'admin'") === '1',
        'one administrator remains when two demote each other');
}

// PostgreSQL gets such a batch as arrays of at most 250 values, whose syntax the message imitates.
async function largeBatch({ aoi }) {
    const numbers = Array.from({ length: 260 }, (_, i) => i + 1);
    const message = '{"a\\",NULL} $1\\';
    await aoi.post('/api/admin/import', { table: ['name,email', ...numbers.map((n) => `${n},n${n}@example.com`)].join('\n') });
    await aoi.post('/api/admin/payroll', { table: ['email,amount', ...numbers.map((n) => `n${n}@example.com,${(n / 100).toFixed(2)}`)].join('\n'), message }, 'large');
    await until('each user has their own amount and the message', async () => await sql(`SELECT count(*)
        FROM people u JOIN balances b ON b.address = u.address JOIN payments p ON p.receiver = u.id JOIN entries e ON e.tx = p.tx
        WHERE b.amount = u.name AND p.amount = u.name AND p.note = '${message}' AND p.state = 'done'
          AND (p.block, p.log_index) = (e.block, e.position)`) === '260');
}

async function statementTimeout() {
    // A column's default shows a setting of the session that inserts the row.
    await wallet.sql(`ALTER TABLE sessions ADD COLUMN timeouts TEXT
        DEFAULT current_setting('statement_timeout') || ' ' || current_setting('idle_in_transaction_session_timeout')`);
    await wallet.person('Emi');
    const [[timeouts]] = await wallet.sql('SELECT timeouts FROM sessions ORDER BY expires_ms DESC LIMIT 1');
    await wallet.sql('ALTER TABLE sessions DROP COLUMN timeouts');
    check(timeouts === '2min 2min', `the wallet's statements and idle transactions time out after ${timeouts}`);
}

async function auditLog() {
    for (const statement of ["UPDATE deeds SET deed = ''", 'DELETE FROM deeds', 'TRUNCATE deeds']) {
        const { stderr } = await run('psql', ['-XAtc', statement, wallet.database.url]);
        check(/append-only/.test(stderr), `${statement} is rejected: ${stderr}`);
    }
}

async function dailyLimit({ hikari, emi }) {
    wallet.flags = ['--user-daily-limit', '500'];
    const limited = [await wallet.second(), await wallet.second()];
    const day = new Date().getUTCDate();
    const results = await Promise.allSettled(limited.map(({ url }) => hikari.at(url).settle(emi, '300', url)));
    const rejected = results.filter(({ reason }) => /daily limit/.test(reason?.message));
    check(rejected.length === 1 || day !== new Date().getUTCDate(), `one payment exceeds the limit: ${JSON.stringify(results)}`);
}

/** The behaviour that each case checks, by the function name that --only takes. */
const BEHAVIOURS = {
    firstStart: 'two wallets that start on an empty database create one coin',
    payroll: 'a payroll that two administrators send is paid once',
    largeBatch: 'a large payroll keeps the values of each line apart',
    proposal: 'a proposal that two administrators approve is executed once',
    statementTimeout: 'a statement cannot wait without a limit',
    auditLog: 'the audit log cannot be changed',
    dailyLimit: "the wallets share the signer's daily limit",
    person: 'concurrent changes to one user are both kept',
    lastAdministrator: 'two administrators cannot both demote each other',
};

await suite('two wallets on one PostgreSQL database', async () => {
    teardown(async (failed) => {
        for (const child of children) child.kill('SIGKILL');
        await wallet.end(failed);
    });
    const second = await wallet.second();
    const [aoi, genki, hikari, emi] =
        await Promise.all(['Aoi', 'Genki', 'Hikari', 'Emi'].map((name) => wallet.person(name)));
    for (const { id } of [genki, hikari]) await aoi.post('/api/admin/person', { person: id, role: 'admin' });
    const cases = [firstStart, payroll, largeBatch, proposal, statementTimeout, auditLog, dailyLimit, person, lastAdministrator]
        .filter(({ name }) => !options.only || name === options.only);
    check(cases.length > 0, `there is a case ${options.only}`);
    for (const one of cases) {
        step(BEHAVIOURS[one.name], () => one({ aoi, genki: genki.at(second.url), hikari, emi }));
    }
});
