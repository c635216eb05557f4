// Measures a company's use of the wallet: importing employees, granting allowances and paying wages, then payments and posts
// from many users at a steady rate, each timed from request to "done". Three nodes, a load balancer and the wallet run on the same machine.
// Prints a table. These options add rows:
//   --overload N   offers N payments per second, and then N posts, and does not repeat those that are rejected
//   --pages N      repeats the payments at --perSecond while N pages are open
//   --payroll      pays wages to all --people while the payments continue
//   --entries N    adds N entries to the history, and then times each page and kind of payment
//   --all          sets those of the above that are not given
// --settle makes --entries wait until the wallet has derived the posts of those entries.
// --fileKeys keeps the treasury key in the database instead of in SoftHSM or an emulated KMS.
// --blockTime sets the cluster's --raftblocktime, by default 5 as in `scripts/up --wallet`. At a steady rate,
// a payment waits for half of it on average.
import { readFileSync, readdirSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { parseOptions, sleep, until } from '../../e2e/support/lib.mjs';
import { Wallet, logInAs } from '../../e2e/support/wallet/wallet.mjs';
import { percentile } from './measure.mjs';

const options = parseOptions({ people: 5000, payers: 100, perSecond: 100, seconds: 30, postgres: false, overload: 0, pages: 0, payroll: false, entries: 0, settle: false, all: false, fileKeys: false, blockTime: 5 });
if (options.all) Object.assign(options, { overload: options.overload || 4000, pages: options.pages || 5000, payroll: true, entries: options.entries || 20 * options.people });
const tell = (what, figure) => console.log(`${what.padEnd(51)} ${figure}`);
const table = (first, rows) => [first, ...rows].join('\r\n');
const latencies = (times) => `p50 ${percentile(times, 50).toFixed(0)} ms, p99 ${percentile(times, 99).toFixed(0)} ms`;

const wallet = await Wallet.start(options);
const { hostname, port } = new URL(wallet.url);
const agent = new Agent({ keepAlive: true, maxFreeSockets: 10_000 });
let keys = 0;

/** Sends a request with node:http, which needs a fraction of the processor time that fetch does. A body makes it a POST. */
const send = (person, path, body, key = `request ${keys++}`) => new Promise((done, fail) => {
    const headers = { cookie: person.cookie, 'otento-csrf': person.csrf, 'content-type': 'application/json', 'idempotency-key': key };
    request({ hostname, port, path, agent: person.agent ?? agent, headers, method: body ? 'POST' : 'GET' }, (response) => {
        let text = '';
        response.on('data', (chunk) => { text += chunk; }).on('error', fail)
            .on('end', () => done({ status: response.statusCode, retryAfter: response.headers['retry-after'], cookies: response.headers['set-cookie'], text }));
    }).on('error', fail).end(body && JSON.stringify(body));
});

/** Returns the processor time in milliseconds of the wallet, the cluster, PostgreSQL and this program, and what a hypervisor has withheld. */
function processorTimes() {
    const { user, system } = process.cpuUsage();
    const stolen = 10 * Number(readFileSync('/proc/stat', 'utf8').split(/\s+/)[8]);
    const out = { wallet: 0, nodes: 0, database: 0, generator: (user + system) / 1000, stolen };
    for (const pid of readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
        try {
            const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ');
            const belongsTo = (parent) => parent && [Number(pid), Number(fields[1])].includes(parent.pid);
            const part = belongsTo(wallet.process) ? 'wallet' : belongsTo(wallet.database?.process) ? 'database'
                : readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes(wallet.dir) && 'nodes';
            if (part) out[part] += 10 * (Number(fields[11]) + Number(fields[12]));
        } catch {
            // The process has exited.
        }
    }
    return out;
}

/** The bodies of a payment and of a post, as the page sends them. */
const BODIES = {
    payments: (to) => ({ to, amount: '0.01' }),
    posts: (to) => ({ to: [to], amount: '0.01', value: 'help', message: 'Thanks for the review' }),
};

/** Sends payments or posts at `perSecond` until `finished(count)`. With `retry`, a rejected one is repeated after its Retry-After. */
async function offerPayments(payers, perSecond, finished, { retry = true, kind = 'payments' } = {}) {
    const [times, under] = [[], []];
    let rejections = 0;
    const pay = async (i, due) => {
        const [key, body] = [`payment ${keys++}`, BODIES[kind](payers[(i + 1) % payers.length].id)];
        for (;;) {
            const { status, retryAfter, text } = await send(payers[i % payers.length], `/api/${kind}`, body, key);
            if (status === 200 && text.includes('"state":"done"')) return times.push(performance.now() - due);
            if (status === 202) continue;
            if (!retryAfter) throw new Error(`a payment failed: ${text}`);
            rejections++;
            if (!retry) return 0;
            await sleep(1000 * retryAfter);
        }
    };
    const began = performance.now();
    for (let i = 0; !finished(i); i++) {
        // Send on a fixed schedule, regardless of responses, because real users do not wait for each other.
        const due = began + i * 1000 / perSecond;
        if (due > performance.now() || i % 50 === 0) await sleep(Math.max(0, due - performance.now()));
        under.push(pay(i, Math.min(due, performance.now())));
    }
    await Promise.all(under);
    const rate = times.length * 1000 / (performance.now() - began);
    return { times, rejections, rate, summary: `${rate.toFixed(1)} per second, ${latencies(times)}` };
}

/** Pays at --perSecond for --seconds, and prints the latency and the processor time. */
async function measureSteadyRate(what, payers, kind = 'payments') {
    const before = processorTimes();
    const { times, summary } = await offerPayments(payers, options.perSecond, (count) => count >= options.perSecond * options.seconds, { kind });
    tell(what, summary);
    tell(`processor time per ${kind.slice(0, -1)}`, Object.entries(processorTimes()).map(([part, ms]) => `${part} ${((ms - before[part]) / times.length).toFixed(2)} ms`).join(', '));
}

/** Runs an administrator's operation, and prints the time until all of its payments are in a block. */
async function timed(what, admin, path, body) {
    const began = performance.now();
    const { status, text } = await send(admin, path, body);
    if (status >= 300 || JSON.parse(text).state === 'failed') throw new Error(`${what}: ${text}`);
    while (status === 202 && (await admin.get('/api/status')).waiting > 1000) await sleep(500);
    // Other payments may be pending at any time, so only the treasury's, the payroll key's and unsigned lines are counted.
    const pending = `SELECT 1 FROM payments WHERE state = 'sending' AND signer IN ('office', 'payroll')
        UNION ALL SELECT 1 FROM admin_operations WHERE state <> 'created' AND state = 'queued' LIMIT 1`;
    while (status === 202 && (await wallet.sql(pending)).length > 0) await sleep(100);
    tell(what, `${((performance.now() - began) / 1000).toFixed(2)} s`);
}

/** Keeps an event stream open and reloads after each event, as a page does, until `state.closed`. */
async function keepPageOpen(person, state) {
    let { changes } = state;
    while (!state.closed) {
        const { text } = await send(person, `/api/live?feed=1&since=${changes}`);
        changes = /^id: (\d+)/m.exec(text)?.[1] ?? changes;
        if (/^id: \d+\ndata:/m.test(text)) await Promise.all([send(person, '/api/me'), send(person, '/api/history')]);
        if (text.includes('event: feed')) await send(person, '/api/feed');
        await sleep(Number(/^retry: (\d+)/.exec(text)?.[1] ?? 1000));
    }
}

async function measurePages(payers) {
    const others = await wallet.sql(`SELECT id FROM people WHERE name LIKE 'Employee %' LIMIT ${options.pages}`);
    const state = { closed: false, changes: JSON.parse((await send(payers[0], '/api/me')).text).changes };
    const logIn = async ([id]) => (await send({ cookie: '', csrf: '' }, '/api/login', { person: id })).cookies[0].split(';')[0];
    const agents = [];
    const open = async (i) => {
        // Every paying user has a page open, so each payment concerns two pages. Like a browser, each page has its own connections.
        const cookie = i < payers.length || others.length === 0 ? payers[i % payers.length].cookie : await logIn(others[i % others.length]);
        agents.push(new Agent({ keepAlive: true }));
        keepPageOpen({ cookie, csrf: '', agent: agents.at(-1) }, state).catch((error) => { if (!state.closed) throw error; });
    };
    const began = performance.now();
    for (let i = 0; i < options.pages; i += 10) await Promise.all(Array.from({ length: Math.min(10, options.pages - i) }, (_, j) => open(i + j)));
    // Idle streams start to end after 20 s. The measurement must include their reconnections.
    await sleep(Math.max(0, began + 25_000 - performance.now()));
    await measureSteadyRate(`the same with ${options.pages} open pages`, payers);
    state.closed = true;
    for (const one of agents) one.destroy();
}

/** Adds entries of no value between the users to the first block, and times each request that a page makes. */
async function measureHistory(admin, payer, receiver) {
    const perUser = Math.ceil(options.entries / options.people);
    await wallet.stop();
    await wallet.sql(`INSERT INTO entries(block, position, tx, kind, sender, receiver, amount, category, at_ms)
        WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${perUser})
        SELECT 0, row_number() OVER (), id || i, CASE WHEN i % 4 = 0 THEN 'bonus' ELSE 'transfer' END, address, first, '0', '', 1
        FROM n, (SELECT id, address, coalesce(lag(address) OVER (ORDER BY id), address) AS first FROM people) pairs`);
    await wallet.serve();
    // The wallet derives posts from the added bonuses once, as it does after an upgrade. Payments are slower meanwhile.
    const hasPosts = async () => (await wallet.sql('SELECT count(*) FROM post_bonuses'))[0][0] >= options.people * Math.floor(perUser / 4);
    if (options.settle) await until('the posts are derived', async () => await hasPosts() || sleep(2000), 900);
    const payment = { to: receiver.id, amount: '0.01', message: 'Thanks' };
    const reads = ['/api/me', '/api/history', '/api/feed', '/api/status', '/api/users?find=Payer', '/api/users?find=nomatch'].map((path) => [payer, path]);
    for (const [person, path, body] of [...reads, [admin, '/api/admin/users'], [admin, '/api/audit?limit=100'], [payer, '/api/payments', payment], [payer, '/api/bonuses', payment]]) {
        const times = [];
        for (let i = 0; i < 31; i++) {
            await sleep(body ? 60 : 10);
            const began = performance.now();
            const { status, text } = await send(person, path, body);
            if (status !== 200) throw new Error(`${path}: ${text}`);
            times.push(performance.now() - began);
        }
        tell(`${path} with ${options.entries} entries`, `p50 ${percentile(times, 50).toFixed(1)} ms`);
    }
}

let failed = true;
try {
    const admin = await wallet.person('Aoi');
    const mails = Array.from({ length: options.people }, (_, i) => `e${i}@example.com`);
    const wages = (count) => ({ table: table('email,amount', mails.slice(0, count).map((mail) => `${mail},1000`)) });
    await timed(`${options.people} employees imported`, admin, '/api/admin/import', { table: table('name,email', mails.map((mail, i) => `${i < options.payers ? 'Payer' : 'Employee'} ${i},${mail}`)) });
    await timed(`${options.people} allowances granted`, admin, '/api/admin/allowances', { amount: '100' });
    await timed(`${options.payers} wages paid`, admin, '/api/admin/payroll', wages(options.payers));
    const payers = [];
    for (const user of await admin.get('/api/admin/people?find=Payer')) payers.push(await logInAs(wallet.url, user));
    await until('the wages have arrived', async () => (await admin.get('/api/status')).waiting === 0);

    // The first payments are not measured, because they open connections and prepare statements.
    await offerPayments(payers, options.perSecond, (count) => count >= options.perSecond);
    await measureSteadyRate(`${options.perSecond * options.seconds} payments by ${payers.length} users, at ${options.perSecond} per second`, payers);
    await measureSteadyRate('as many posts', payers, 'posts');

    if (options.pages) await measurePages(payers);
    if (options.overload) {
        // This thread is too busy to time a response, so another one sends some more payments.
        const probe = new Worker(new URL('rejection-probe.mjs', import.meta.url),
            { workerData: { hostname, port, cookie: payers[0].cookie, csrf: payers[0].csrf, to: payers[1].id } });
        await once(probe, 'message');
        const overload = (kind) => offerPayments(payers, options.overload, (count) => count >= options.overload * options.seconds, { retry: false, kind });
        const { rejections, rate, summary: accepted } = await overload('payments');
        tell(`${options.overload} payments per second offered`, accepted);
        probe.postMessage('stop');
        const [probed] = await once(probe, 'message');
        await probe.terminate();
        tell(`${rejections} of them rejected with Retry-After`, probed.length ? `${latencies(probed)} (sample of ${probed.length})` : '');
        const posts = await overload('posts');
        tell(`${options.overload} posts per second offered`, `${posts.summary}; ${(100 * posts.rate / rate).toFixed(0)}% of the payments' rate`);
        if ((await admin.get('/api/admin/overview')).catchingUp) tell('the feed after those posts', 'still behind');
    }
    if (options.payroll) {
        let paid = false;
        const meanwhile = offerPayments(payers, 100, () => paid);
        await timed(`${options.people} wages paid`, admin, '/api/admin/payroll', wages(options.people));
        paid = true;
        tell('payments meanwhile, at 100 per second', (await meanwhile).summary);
    }
    if (options.entries) await measureHistory(admin, payers[0], payers[1]);

    await until('the wallet is current', async () => !(await admin.get('/api/status')).behind);
    for (let page = { next: '' }, first = true; first || page.next; first = false) {
        page = await admin.get(`/api/audit?limit=500&after=${page.next}`);
        if (!page.agrees) throw new Error('wallet balances do not match the chain');
    }
    tell('balances recomputed from events', 'match');
    failed = false;
} finally {
    agent.destroy();
    await wallet.end(failed);
}
