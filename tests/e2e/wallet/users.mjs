// Tests the wallet's logins with the claims of four identity providers, merged accounts and Slack commands.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, request as httpRequest } from 'node:http';
import { buffer, json } from 'node:stream/consumers';
import { parseOptions, until } from '../support/lib.mjs';
import { step, suite, teardown } from '../support/suite.mjs';
import { CLAIMS, GROUP_OVERAGE, Provider } from '../support/wallet/provider.mjs';
import { Wallet } from '../support/wallet/wallet.mjs';

const wallet = await Wallet.start(parseOptions({ postgres: false }));
const provider = await Provider.start();

async function listen(handler) {
    const server = createServer(handler);
    await new Promise((done) => { server.listen(0, '127.0.0.1', done); });
    return Object.assign(server, { url: `http://127.0.0.1:${server.address().port}` });
}

const posted = [];
const slack = await listen(async (request, response) => {
    posted.push({ path: request.url, ...await json(request) });
    response.end('ok');
});

// The wallet reaches the ledger through this proxy, which responds to nothing while `ledgerHangs` is true.
let ledgerHangs = false;
const { balancer } = wallet;
const ledger = await listen(async (request, response) => {
    const body = await buffer(request).catch(() => null);
    if (ledgerHangs || !body) return;
    httpRequest(balancer, { method: 'POST', headers: { 'content-type': 'application/json' } },
        (reply) => reply.pipe(response)).on('error', () => response.destroy()).end(body);
});
wallet.balancer = ledger.url;

async function restart(...flags) {
    const ended = once(wallet.process, 'exit');
    wallet.process.kill('SIGKILL');
    await ended;
    ledgerHangs = false;
    await wallet.serve(flags.includes('--demo') ? flags : ['--issuer', provider.url, '--client', 'wallet',
        '--admins', 'office', '--chat-url', `${slack.url}/commands`, ...flags]);
}

/** Logs in and returns a client whose methods resolve to the response's body with its status. */
async function logIn(claims) {
    const callback = await provider.logIn(wallet.url, claims);
    assert.equal(callback.status, 302, await callback.text());
    const headers = { cookie: /otento_session=\w+/.exec(callback.headers.get('set-cookie'))[0] };
    const send = async (path, init) => {
        const response = await fetch(`${wallet.url}${path}`, { headers, ...init });
        return Object.assign(await response.json(), { status: response.status });
    };
    const me = await send('/api/me');
    const post = (path, body, key = randomUUID()) => send(path, { method: 'POST', body: JSON.stringify(body),
        headers: { ...headers, 'content-type': 'application/json', 'otento-csrf': me.csrf, 'idempotency-key': key } });
    const settle = (path, body, key = randomUUID()) =>
        until(`${path} is confirmed`, async () => (await post(path, body, key)).state === 'done');
    const has = (balance) =>
        until(`the balance is ${balance}`, async () => (await send('/api/me')).balance === balance);
    return { ...me.person, get: send, post, settle, has };
}

const chat = (user, text, more = {}) => wallet.chat({ user_id: user, user_name: user.toLowerCase(), command: '/sun',
    text, trigger_id: randomUUID(), response_url: `${slack.url}/commands/${user}`, ...more }, 'chat secret');

/** Sends a command and returns its outcome, which a busy wallet posts to the response URL. */
async function command(user, text) {
    const path = `/commands/${randomUUID()}`;
    const reply = await chat(user, text, { response_url: `${slack.url}${path}` });
    if (!/still working/.test(reply.text)) return reply;
    await until('the outcome is posted', () => posted.some((one) => one.path === path));
    return posted.find((one) => one.path === path);
}

await suite("the wallet's users", async () => {
    teardown(async (failed) => {
        provider.stop();
        for (const server of [slack, ledger]) server.close().closeAllConnections();
        await wallet.end(failed);
    });
    await restart('--first-admins', 'Gina@example.com');
    let gina, kai, ann, ben;
    const find = async (text) => gina.get(`/api/admin/users?find=${encodeURIComponent(text)}`);
    const ANN = CLAIMS.entra('Ann Aster', 'ann@example.com');
    const BEN = CLAIMS.entra('<!channel> Ben', 'ben@example.com');

    step('administrators come from the setting and from groups, and missing groups demote no one', async () => {
        gina = await logIn(CLAIMS.google('Gina', 'gina@example.com'));
        kai = await logIn(CLAIMS.keycloak('Kai', 'kai@example.com', ['/office']));
        assert.deepEqual([gina.role, kai.role], ['admin', 'admin']);
        const eve = (more) => logIn(CLAIMS.entra('Eve', 'eve@example.com', more));
        assert.equal((await eve({ groups: 'office' })).role, 'admin');
        assert.equal((await eve(GROUP_OVERAGE)).role, 'admin');
        const authorization = `Bearer ${provider.token({ sub: 'entra-eve@example.com' })}`;
        const { person } = await (await fetch(`${wallet.url}/api/me`, { headers: { authorization } })).json();
        assert.deepEqual([person.name, person.role], ['Eve', 'admin']);
        assert.equal((await eve({ groups: ['sales'] })).role, 'user');
    });

    step('only a verified address claims an imported account or receives wages', async () => {
        ben = await logIn(BEN);
        const impostor = await logIn(CLAIMS.cognito('cat@example.com', false));
        const payroll = () => gina.post('/api/admin/payroll', { table: 'email,amount\ncat@example.com,500' });
        assert.equal((await payroll()).status, 400);
        const table = 'name,email\nAnn Aster,Ann@Example.com\n<!channel> Ben,ben@example.com\nCat Cedar,cat@example.com';
        assert.equal((await gina.post('/api/admin/import', { table })).status, 200);
        assert.equal((await payroll()).status, 200);
        const cat = await logIn(CLAIMS.cognito('CAT@example.com', true));
        assert.equal(cat.name, 'Cat Cedar');
        await cat.has('500.00');
        await impostor.has('0.00');
        assert.deepEqual((await ben.get('/api/users?find=cat@')).map(({ id }) => id), [cat.id]);
        const preview = await gina.post('/api/admin/payrolls/upload',
            { name: 'May', table: 'email,amount\nann@example.com,1\nben@example.com,1\ncat@example.com,1' });
        assert.deepEqual([preview.duplicates, preview.lines.map(({ duplicate }) => duplicate)], [1, [false, true, false]],
            'the preview warns that Ben cannot reach the imported account');
        const { lines } = await gina.get('/api/admin/payrolls/batch?name=May&filter=duplicates');
        assert.deepEqual(lines.map(({ email }) => email), ['ben@example.com']);
        const refused = await provider.logIn(wallet.url, ANN);
        assert.equal(refused.status, 403);
        assert.match(await refused.text(), /--trust-provider-emails/);
    });

    step('the operator trusts the addresses of Entra and limits login to a domain', async () => {
        await restart('--trust-provider-emails', '--login-domains', 'example.com');
        ann = await logIn(ANN);
        assert.equal((await find('ann@')).length, 1);
        assert.equal((await provider.logIn(wallet.url, CLAIMS.google('Out', 'out@other.example'))).status, 403);
        assert.equal((await provider.logIn(wallet.url, CLAIMS.cognito('x@example.com', false))).status, 403);
    });

    step('the coins of a duplicate follow a merge, although the wallet is killed', async () => {
        ben = await logIn(BEN);
        const { users } = (await gina.get('/api/admin/duplicates')).find(({ email }) => email === 'ben@example.com');
        const duplicate = users.find(({ id }) => id !== ben.id).id;
        await gina.settle('/api/admin/mint', { person: duplicate, amount: '70' });
        ledgerHangs = true;
        assert.equal((await gina.post('/api/admin/merge', { duplicate, into: ben.id })).state, 'merged');
        await restart('--trust-provider-emails');
        await ben.has('70.00');
        assert.equal((await gina.post('/api/admin/merge', { duplicate, into: ben.id })).state, 'merged');
        assert.equal((await find('ben@')).length, 1);
    });

    step('a merge of accounts with different addresses needs a second administrator', async () => {
        const claims = CLAIMS.google('Ben B.', 'ben.b@example.com');
        const other = await logIn(claims);
        await gina.settle('/api/admin/mint', { person: other.id, amount: '5' });
        const { id, status } = await gina.post('/api/admin/merge', { duplicate: other.id, into: ben.id });
        assert.equal(status, 202);
        assert.equal((await gina.post('/api/admin/user-changes/approve', { id })).code, 'SELF_APPROVAL');
        assert.equal((await kai.get('/api/admin/user-changes'))[0].into.id, ben.id);
        assert.equal((await kai.post('/api/admin/user-changes/approve', { id })).status, 200);
        await ben.has('75.00');
        await until('the history has both mints and neither transfer', async () =>
            (await ben.get('/api/history')).map(({ amount }) => amount).join() === '5.00,70.00');
        assert.equal((await other.get('/api/me')).status, 403);
        assert.equal((await logIn(claims)).id, ben.id);
        ben = await logIn(BEN);
    });

    step('users who joined after the last backup reach their coins, whichever way they return', async () => {
        const backup = await wallet.backUpDatabase();
        const claimsOf = (name) => CLAIMS.google(name, `${name}@example.com`);
        const importUser = (name) => gina.post('/api/admin/import', { table: `name,email\n${name},${name}@example.com` });
        await logIn(claimsOf('uma'));
        await logIn(claimsOf('vic'));
        await importUser('wes');
        await gina.settle('/api/admin/payroll', { table: 'email,amount\numa@example.com,1\nvic@example.com,2\nwes@example.com,3' });
        await wallet.restoreDatabase(backup);
        await restart('--trust-provider-emails');
        await (await logIn(claimsOf('uma'))).has('1.00');
        await importUser('vic');
        await (await logIn(claimsOf('vic'))).has('2.00');
        await (await logIn(claimsOf('wes'))).has('3.00');
    });

    step('logins that wait for the provider hold up no other request', async () => {
        let open;
        provider.gate = new Promise((done) => { open = done; });
        const logins = Promise.all(Array.from({ length: 12 }, () => provider.logIn(wallet.url, ANN)));
        await until('all logins wait at the same time', () => provider.waiting === 12);
        assert.equal((await ann.get('/api/feed')).status, 200);
        open();
        await logins;
    });

    step('Slack commands name one recipient exactly, and text stays text', async () => {
        await gina.settle('/api/admin/allowances', { people: [ann.id], amount: '100' });
        const { code } = await ann.get('/api/chat/code');
        assert.match((await command('UANN', `link ${code}`)).text, /Welcome/);
        assert.match((await command('UEVE', `link ${code}`)).text, /was used/);
        await command('UBEN', `link ${(await ben.get('/api/chat/code')).code}`);
        assert.match((await command('UANN', 'help')).text, /\/sun @colleague/);
        assert.match((await command('UANN', '@cat 5 x')).text, /recipient is not clear/);
        assert.match((await command('UANN', '<@UCAT|cat> 5 x')).text, /has not linked/);
        assert.match((await command('UANN', '<@UBEN> 101 x')).text, /not given/);
        const given = await command('UANN', '<@UBEN|ben>\u00a0５ #idea R&amp;D in <#C1|general>');
        assert.equal(given.response_type, 'in_channel');
        assert.equal(given.text, 'Ann Aster gives &lt;!channel&gt; Ben 5.00 SUN: R&amp;D in #general');
        await until('the feed has the bonus', async () => (await ann.get('/api/feed')).some(
            ({ message, category }) => message === 'R&D in #general' && category === 'idea'));
    });

    step('a bonus is announced only after a hanging ledger has confirmed it, also after a restart', async () => {
        ledgerHangs = true;
        const replies = await Promise.all([chat('UANN', '<@UBEN> 10 later'),
            chat('UANN', '<@UBEN> 1 elsewhere', { response_url: `${slack.url}/elsewhere` })]);
        assert.deepEqual(replies.map((reply) => reply.response_type), ['ephemeral', 'ephemeral']);
        await until('both bonuses are stored', async () => (await ann.get('/api/status')).waiting === 2);
        assert.ok(!posted.some(({ text }) => /later/.test(text)));
        await restart('--trust-provider-emails');
        await until('the bonus is announced', () => posted.some(({ path, text, response_type: type }) =>
            path === '/commands/UANN' && type === 'in_channel' && /10.00 SUN: later/.test(text)));
        await ben.has('91.00');
        assert.ok(!posted.some(({ path }) => path === '/elsewhere'));
    });

    step('a user lists and removes chat links', async () => {
        assert.deepEqual((await ann.get('/api/chat/links')).map(({ name }) => name), ['uann']);
        await ann.post('/api/chat/unlink', { account: 'UANN' });
        assert.match((await command('UANN', '<@UBEN> 1 x')).text, /not linked/);
    });

    step('the demo login opens no real account, and none through a proxy', async () => {
        await restart('--demo');
        const status = async (person, headers) => (await fetch(`${wallet.url}/api/login`, { method: 'POST',
            body: JSON.stringify({ person }), headers: { 'content-type': 'application/json', ...headers } })).status;
        const [{ id }] = wallet.start.people;
        assert.deepEqual([await status(id), await status(gina.id), await status(id, { 'x-forwarded-for': '192.0.2.7' }),
            await status(id, { origin: 'https://coin.example' })], [200, 403, 403, 403]);
    });
});
