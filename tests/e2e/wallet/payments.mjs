// Tests the company coin through the wallet's API. Each payment must be made exactly once, even if the request is
// repeated and the wallet and the cluster's leader are killed.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { check, freePorts, parseOptions, until } from '../support/lib.mjs';
import { step, suite, teardown } from '../support/suite.mjs';
import { Wallet } from '../support/wallet/wallet.mjs';

const options = parseOptions({ payments: 60, sweep: 10, leaders: false, postgres: false });
const PAYMENT_MS = 80;  // A little longer than the time from a request to its receipt.
const wallet = await Wallet.start(options);

async function refused(pattern, status, work) {
    const error = await work.then(() => null, (e) => e);
    check(error && pattern.test(error.message) && error.status === status,
        `the request is rejected with ${status} and ${pattern}: ${error?.status} ${error?.message}`);
}

/** Checks that the wallet responds with 503, not with a zero balance, when its node cannot return a balance. */
async function withoutAnswers(chidori, daichi, auditor) {
    let answer;
    const node = createServer(async (request, response) => {
        const calls = await json(request).catch(() => []);
        response.end(JSON.stringify(calls.map(({ id, method }) =>
            ({ jsonrpc: '2.0', id, ...method === 'eth_call' ? answer : { error: { code: -32000, message: 'no' } } }))));
    });
    const [port] = await freePorts(1);
    await new Promise((done) => { node.listen(port, '127.0.0.1', done).unref(); });
    const other = await wallet.second(`http://127.0.0.1:${port}`);
    for (const [pattern, given] of [[/request timed out/, { error: { code: -32002, message: 'request timed out' } }], [/has no coin contract at/, { result: '0x' }]]) {
        answer = given;
        await refused(pattern, 503, chidori.at(other.url).get('/api/me'));
        await refused(pattern, 503, chidori.at(other.url).pay(daichi, '1', 'unanswered'));
        await refused(pattern, 503, auditor.at(other.url).get('/api/audit'));
    }
    other.process.kill('SIGKILL');
}

await suite("the wallet's API", async () => {
    teardown((failed) => wallet.end(failed));
    const [chidori, daichi, emi, auditor, admin] =
        await Promise.all(['Chidori', 'Daichi', 'Emi', 'Botan', 'Aoi'].map((name) => wallet.person(name)));

    step('a demo account starts with 1000 coins', async () => {
        check(await chidori.balance() === 1000, 'a demo account begins with 1000');
    });

    step('fifty identical requests make one payment', async () => {
        const fifty = await Promise.all(Array.from({ length: 50 },
            () => chidori.pay(daichi, '１２．５０', 'lunch', { message: '=1+1 と\n<b>ランチ</b>' })));
        check(new Set(fifty.map((payment) => payment.id)).size === 1
            && fifty.every((payment) => payment.state === 'done'), 'fifty requests are one payment');
        check(await chidori.balance() === 987.5 && await daichi.balance() === 1012.5, 'the amount moved once');
        await refused(/was used for another request/, 409, chidori.pay(daichi, '13', 'lunch'));
    });

    step("a payment's message is kept as text in the history and the CSV export", async () => {
        const [entry] = await daichi.get('/api/history');
        check(entry.message === '=1+1 と\n<b>ランチ</b>' && entry.from === 'Chidori' && !entry.outgoing,
            JSON.stringify(entry));
        check((await daichi.get('/api/history.csv')).includes(`,"'=1+1 と\n<b>ランチ</b>",transfer,`),
            'the CSV export escapes a formula');
    });

    let bonus;
    step("a bonus uses the giver's allowance and appears in the feed", async () => {
        bonus = await emi.post('/api/bonuses',
            { to: chidori.id, amount: '20', message: 'Stayed until the sun came up', category: 'help' }, 'thanks');
        check(bonus.state === 'done' && await emi.balance() === 1000 && await chidori.balance() === 1007.5,
            "a bonus does not reduce the giver's balance");
        const [told] = await until('the bonus appears in the feed',
            async () => { const feed = await daichi.get('/api/feed'); return feed.length && feed; });
        check(told.message === 'Stayed until the sun came up' && told.from === 'Emi' && told.to === 'Chidori'
            && told.category === 'help', JSON.stringify(told));
        await refused(/bonus allowance exceeded: 980\.00 remains/, 400, emi.post('/api/bonuses', { to: chidori.id, amount: '981', message: 'x' }, 'too much')
            .then((payment) => { throw Object.assign(new Error(payment.failure),
                { status: payment.state === 'failed' ? 400 : 0 }); }));
    });

    step('unauthorized and invalid requests are rejected with their reasons', async () => {
        await refused(/log in first/, 403, fetch(`${wallet.url}/api/me`).then(async (answer) => { throw Object.assign(new Error((await answer.json()).error), { status: answer.status }); }));
        await refused(/Otento-Csrf/, 403, chidori.post('/api/payments', { to: daichi.id, amount: '1' }, 'x', { 'otento-csrf': 'guessed' }));
        await refused(/your role/, 403, chidori.get('/api/audit'));
        await refused(/your role/, 403, auditor.post('/api/admin/mint', { person: auditor.id, amount: '1' }, 'x'));
        await refused(/insufficient funds: available balance is 1007\.50 SUN/, 400, chidori.pay(daichi, '1,008', 'all'));
        await refused(/is an ambiguous amount/, 400, chidori.pay(daichi, '1.000', 'x'));
        await refused(/Idempotency-Key/, 400, chidori.pay(daichi, '1'));
        await refused(/not sent or received a payment with this ID/, 404, daichi.get(`/api/payment?id=${bonus.id}`));
        await refused(/unknown field 'ammount'/, 400, chidori.post('/api/payments', { to: daichi.id, ammount: '1' }, 'x'));
    });

    step('a node that cannot return a balance causes status 503', async () => {
        await withoutAnswers(chidori, daichi, auditor);
    });

    step('an administrator imports and deactivates users, but the last administrator stays', async () => {
        const imported = await admin.post('/api/admin/import',
            { table: '氏名;メール\r\n山田 花子;hanako@example.com\r\n"Smith, Jo";jo@example.com\r\n' });
        check(imported.people === 2 && (await chidori.get('/api/people?find=%E8%8A%B1'))[0].name === '山田 花子',
            'the employees are imported');
        await admin.post('/api/admin/person', { person: emi.id, active: 'false' });
        await refused(/log in first/, 403, emi.get('/api/me'));
        await refused(/last administrator/, 409, admin.post('/api/admin/person', { person: admin.id, role: 'user' }));
    });

    step('an administrator pauses and resumes the coin, and grants allowances', async () => {
        check((await admin.post('/api/admin/pause', {}, 'stop')).state === 'done', 'the coin is paused');
        check(/paused/.test((await chidori.pay(daichi, '1', 'paused')).failure),
            'a payment fails while the coin is paused');
        check((await admin.post('/api/admin/resume', {}, 'go')).state === 'done', 'the coin is resumed');
        const everybody = await admin.post('/api/admin/allowances', { amount: '50' }, 'december');
        check(everybody.state === 'done' && (await chidori.get('/api/me')).toGiveAway === '50.00',
            'users have the new allowance');
    });

    step('an API token acts within its scopes until it is revoked', async () => {
        const { token } = await chidori.post('/api/tokens', { name: 'payday', scopes: ['read', 'pay'] });
        const payday = chidori.program(token);
        check((await payday.pay(daichi, '1', 'by a program')).state === 'done'
            && (await payday.pay(daichi, '1', 'by a program')).state === 'done', 'a program pays once');
        await refused(/lacks the scope bonus/, 403, payday.post('/api/bonuses', { to: daichi.id, amount: '1', message: 'x' }, 'x'));
        await refused(/log in with a browser/, 403, payday.post('/api/tokens', { name: 'more', scopes: ['office'] }));
        await chidori.post('/api/tokens/revoke', { name: 'payday' });
        await refused(/log in first/, 403, payday.get('/api/me'));
        await daichi.pay(chidori, '1', 'back again');
    });

    step('an amount above the limit needs a second administrator', async () => {
        const second = await wallet.person('Genki');
        await admin.post('/api/admin/person', { person: second.id, role: 'admin' });
        await admin.post('/api/admin/limit', { amount: '100' });
        check((await admin.post('/api/admin/mint', { person: second.id, amount: '100.01' },
            'much')).state === 'proposed', 'the mint becomes a proposal');
        const [proposal] = await admin.get('/api/admin/proposals');
        await refused(/cannot approve your own proposal/, 403, admin.post('/api/admin/agree', { id: proposal.id }, 'x'));
        check((await second.post('/api/admin/agree', { id: proposal.id })).state === 'done'
            && await second.balance() === 1100.01, 'a second administrator approves the mint');
        check((await admin.post('/api/admin/limit', { amount: '1000' })).state === 'proposed',
            'raising the limit also needs approval');
    });

    step('a payroll is paid once, and not at all if a line is wrong', async () => {
        const payroll = { table: 'email,amount\r\nhanako@example.com,"10,50"\r\njo@example.com,20\r\n',
            message: 'December' };
        check((await admin.post('/api/admin/payroll', payroll, 'december')).total === '30.50'
            && (await admin.post('/api/admin/payroll', payroll, 'december')).again, 'wages are paid once');
        await refused(/line 3: no active user has this email address; no payments were made/, 400, admin.post('/api/admin/payroll', { table: 'email;amount\njo@example.com;1\nx;2' }, 'wrong'));
    });

    step('a linked chat user gives a bonus with a signed command', async () => {
        const say2 = (user, text, trigger, key = 'chat secret') =>
            wallet.chat({ user_id: user, text, trigger_id: trigger }, key);
        check(/chat account is not linked/.test((await say2('U1', '@Daichi 5 x', '1')).text),
            'the unlinked chat user is asked to link an account');
        await say2('U1', `link ${(await chidori.get('/api/chat/code')).code}`, '2');
        const thanks = await Promise.all([say2('U1', '@Daichi 5 for the <b>coffee</b>', '3'),
            say2('U1', '@Daichi 5 for the <b>coffee</b>', '3')]);
        check(thanks.every(({ text }) => text === 'Chidori gives Daichi 5.00 SUN: for the &lt;b&gt;coffee&lt;/b&gt;'),
            JSON.stringify(thanks));
        check(/only one colleague/.test((await say2('U1', '@i 5 x', '4')).text), 'an ambiguous name is rejected');
        check(/signature/.test((await say2('U1', '@Daichi 5 x', '5', 'guessed')).error),
            'a wrong signature is rejected');
        await daichi.pay(chidori, '5', 'the coffee');
    });

    step('auditors see the rejected requests', async () => {
        const refusals = await auditor.get('/api/audit/refusals');
        for (const what of [/expired session/, /role does not allow/, /another user's payment/, /wrong CSRF token/, /revoked or unknown API token/, /Chat command with an invalid signature/]) {
            check(refusals.some((one) => what.test(one.what) && one.count > 0),
                `the audit lists ${what}: ${JSON.stringify(refusals)}`);
        }
    });

    if (options.postgres) {
        step('the same request at two wallets on one database makes one payment', async () => {
            const other = await wallet.second();
            const both = await Promise.all(Array.from({ length: 20 },
                (_, i) => (i % 2 ? chidori : chidori.at(other.url)).pay(daichi, '2', 'two wallets')));
            check(new Set(both.map((payment) => payment.id)).size === 1
                && both.every((payment) => payment.state === 'done'), 'two wallets pay once');
            await daichi.at(other.url).pay(chidori, '2', 'back');
        });
    }

    step('concurrent payments are made once while the wallet and the leader are killed', async () => {
        const before = await chidori.balance() + await daichi.balance();
        const paying = Array.from({ length: options.payments }, (_, i) => {
            const [from, to] = i % 2 ? [chidori, daichi] : [daichi, chidori];
            return from.settle(to, i % 2 ? '3' : '1', `storm ${i}`);
        });
        for (let kill = 0; kill < 3; kill++) {
            await new Promise((done) => { setTimeout(done, 150); });
            wallet.process.kill('SIGKILL');
            const leader = await until('a node is the leader',
                async () => (await wallet.fleet('status')).nodes.find((node) => node.role === 'leader' && node.pid));
            process.kill(leader.pid, 'SIGKILL');
            await wallet.serve();
        }
        const settled = await Promise.all(paying);
        check(settled.every((payment) => payment.state === 'done'),
            `all payments are done: ${settled.find((payment) => payment.state !== 'done')?.failure}`);
        const half = options.payments / 2;
        check(await chidori.balance() + await daichi.balance() === before, 'the sum of both balances is unchanged');
        check(Math.abs(await daichi.balance() - 1012.5 - (3 - 1) * half) < 0.001, 'each payment was made once');
    });

    step('a payment is made once, wherever between request and receipt the wallet is killed', async () => {
        // The kill comes a little later in each payment. With --leaders, the cluster's leader is killed too.
        const had = await daichi.balance();
        for (let i = 0; i < options.sweep; i++) {
            const leader = options.leaders
                && (await until('a node is the leader', async () =>
                (await wallet.fleet('status')).nodes.find((node) => node.role === 'leader' && node.pid)));
            const paid = chidori.settle(daichi, '0.01', `sweep ${i}`);
            await new Promise((done) => { setTimeout(done, PAYMENT_MS * i / options.sweep); });
            wallet.process.kill('SIGKILL');
            if (leader) process.kill(leader.pid, 'SIGKILL');
            await wallet.serve();
            check((await paid).state === 'done', `payment ${i} is done`);
        }
        check(Math.abs(await daichi.balance() - had - options.sweep / 100) < 0.001,
            `each of the ${options.sweep} payments was made once`);
    });

    step("the audit derives every balance from the contract's events", async () => {
        const proof = await until('the audit succeeds', () => auditor.get('/api/audit'));
        check(proof.agrees && proof.supply === proof.counted && proof.supply === '12155.51',
            JSON.stringify(proof).slice(0, 200));
    });

    step('the API has an OpenAPI document', async () => {
        const document = await (await fetch(`${wallet.url}/openapi.json`)).json();
        check(document.openapi === '3.1.0' && document.paths['/api/payments'].post,
            'the OpenAPI document describes the payments route');
    });
});
