// Tests the wallet's notifications in the app, by email, by Slack and by webhooks. All servers run on loopback.
// With --postgres, two instances share the work.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { MailServer, makeCertificate } from '../integrations/mail.mjs';
import { BOT_TOKEN, Slack } from '../integrations/slack.mjs';
import { Receiver } from '../integrations/webhooks.mjs';
import { parseOptions, until } from '../support/lib.mjs';
import { step, suite, teardown } from '../support/suite.mjs';
import { Wallet, logInAs } from '../support/wallet/wallet.mjs';

const options = parseOptions({ postgres: false });
const wallet = await Wallet.start({ ...options, fileKeys: true });
const certificate = await makeCertificate(wallet.dir);
const mail = await MailServer.start(certificate);
const [slack, receiver, hanging] = [await Slack.start(), await Receiver.start(), await Receiver.start()];
const servers = [mail, slack, receiver, hanging];

const PUBLIC_URL = 'https://coin.example';
const FLAGS = { url: PUBLIC_URL, 'smtp-url': mail.url, 'smtp-from': 'coin@example.com', 'smtp-user': 'wallet',
    'smtp-ca': certificate.path, 'slack-token': join(wallet.dir, 'slack'), 'slack-url': `${slack.url}/api`,
    'chat-url': `${slack.url}/commands`, 'webhooks-allow-private': true };
writeFileSync(FLAGS['slack-token'], `${BOT_TOKEN}\n`);
wallet.env = { ...process.env, OTENTO_SMTP_PASSWORD: 'mail password' };

let flags = FLAGS;
let second;
wallet.serve = function serve() {
    const words = Object.entries(flags).flatMap(([name, value]) => (!value ? [] : [`--${name}`, ...value === true ? [] : [value]]));
    return Wallet.prototype.serve.call(this, ['--demo', ...words]);
};

/** Stops an instance as an operator does, so that it releases the messages that it has claimed. */
async function shutDown(instance) {
    if (instance?.process.kill('SIGTERM')) await once(instance.process, 'exit');
}

async function restart(changes = {}) {
    await Promise.all([shutDown(wallet), shutDown(second)]);
    flags = { ...FLAGS, ...changes };
    await wallet.serve();
}

let admin, ann, ben, cho, gone;

/** Repeats a request until it has finished, and asserts that it succeeded. */
async function done(user, path, body) {
    const key = randomUUID();
    const result = await until(`${path} finishes`, async () => {
        const response = await user.post(path, body, key);
        return response.state !== 'sending' && response;
    });
    assert.equal(result.state, 'done', result.failure);
    return result;
}
const give = (to, message, more = {}) => done(ann, '/api/posts', { to: to.map(({ id }) => id), amount: '5', message, ...more });
const inbox = (user, query = '') => user.get(`/api/notifications?limit=100${query}`);
const notified = (user, message, query) => until(`${user.name} is notified of "${message}"`,
    async () => (await inbox(user, query)).items.find((item) => item.message === message || item.type === message));
const outbox = async () => (await admin.get('/api/admin/integrations')).outbox;
const drained = () => until('the outbox is empty', async () => (await outbox()).pending === 0);
const mailed = (text, list = mail.accepted) => list.filter((message) => message.text?.includes(text));
const slacked = (text) => slack.posted.filter((message) => message.text.includes(text));
const hooked = (text, list = receiver.accepted) => list.filter(({ body }) => body.includes(text));
const command = (...args) => slack.command(wallet.url, ...args);
const HOSTILE = '<b>R&D</b> <!channel> *bold*\n.\r\nBcc: eve@example.com';

async function setUp() {
    await restart();
    admin = await logInAs(wallet.url, wallet.start.people.find(({ role }) => role === 'admin'));
    const rows = ['Ann <i>Aster</i>,ann', 'Ben,ben', '蝶野 花,cho', 'Gone,gone'].map((row) => `${row}@notify.example`);
    await admin.post('/api/admin/import', { table: `name,email\n${rows.join('\n')}` }, 'import');
    [ann, ben, cho, gone] = await Promise.all(['ann', 'ben', 'cho', 'gone'].map(async (name) =>
        logInAs(wallet.url, (await admin.get(`/api/admin/users?find=${name}@notify.example`))[0])));
    await wallet.sql(`UPDATE people SET language = 'ja' WHERE id = '${cho.id}'`);
    await wallet.sql(`UPDATE people SET email = 'admin@notify.example', email_trusted = 1 WHERE id = '${admin.id}'`);
    for (const name of ['ann', 'ben', 'cho']) slack.addMember(`U${name.toUpperCase()}`, `${name}@notify.example`);
    slack.addMember('UOTHER', 'ann@notify.example', { team_id: 'T0OTHER' });
    slack.addMember('UUNCONFIRMED', 'gone@notify.example', { is_email_confirmed: false });
    await done(admin, '/api/admin/allowances', { people: [ann.id, ben.id, cho.id], amount: '500' });
    await admin.post('/api/admin/integrations', { slackChannel: '#thanks' });
    receiver.secret = (await admin.post('/api/admin/webhooks', { url: receiver.url, events: ['payment', 'bonus', 'redemption'] })).secret;
    if (options.postgres) second = await wallet.second();
}

function testChannels() {
    let post;
    step('a bonus notifies its recipients in the app, and an open page learns of it', async () => {
        const page = (async () => {
            for (let events = ''; !events.includes('event: notification');) {
                events = await (await fetch(`${(second ?? wallet).url}/api/live?notifications=1`, { headers: { cookie: ben.cookie } })).text();
            }
            return true;
        })();
        await until('the stream is open', async () => /open_streams 1/.test(await admin.at((second ?? wallet).url).get('/api/metrics')));
        post = await give([ben, cho], HOSTILE, { value: 'teamwork' });
        await until('the page has the event', () => page);
        const item = await notified(ben, HOSTILE);
        assert.equal(item.text, 'Ann <i>Aster</i> gave you 5.00 SUN for Teamwork.');
        assert.deepEqual([item.type, item.actor.id, item.read], ['bonus.received', ann.id, false]);
        assert.equal((await ben.get(`/api/post?id=${/^#\/post\/(0x\w{64})$/.exec(item.link)[1]}`)).id, post.id);
        assert.equal((await notified(cho, HOSTILE, '&language=ja')).text, 'Ann <i>Aster</i>さんから5.00 SUNが贈られました（チームワーク）。');
        assert.deepEqual(await inbox(ann), { items: [], next: '', unread: 0 });
    });

    step("email is in the recipient's language, goes over STARTTLS with a login, and keeps text as text", async () => {
        await drained();
        const [english, japanese, ...more] = mailed('R&D').sort((a, b) => a.recipient.localeCompare(b.recipient));
        assert.deepEqual([english.recipient, japanese.recipient, more], ['ben@notify.example', 'cho@notify.example', []]);
        assert.equal(english.subject, 'Ann <i>Aster</i> gave you 5.00 SUN for Teamwork.');
        assert.equal(japanese.subject, 'Ann <i>Aster</i>さんから5.00 SUNが贈られました（チームワーク）。');
        assert.deepEqual([english.secure, english.user, english.from.address, english.bcc], [true, 'wallet', 'coin@example.com', undefined]);
        assert.ok(english.text.replaceAll('\r', '').includes(HOSTILE.replaceAll('\r', '')));
        assert.match(english.html, /&lt;b&gt;R&amp;D&lt;\/b&gt;/);
        assert.doesNotMatch(english.html, /<[bi]>/);
        assert.ok(english.html.includes(`href="${PUBLIC_URL}/#/post/0x`));
        assert.match(japanese.raw, /^([ -~]{0,78}\r\n)+$/);
    });

    step('Slack gets a direct message for each recipient, and one message in the channel', () => {
        const texts = Object.fromEntries(slacked('R&amp;D').map(({ channel, text }) => [channel, text]));
        assert.equal(slacked('R&amp;D').length, 3);
        assert.match(texts.UBEN, /^Ann &lt;i&gt;Aster&lt;\/i&gt; gave you 5.00 SUN for Teamwork.\n&lt;b&gt;.*&lt;!channel&gt;/);
        assert.match(texts.UCHO, /さんから5.00 SUNが贈られました/);
        assert.match(texts['#thanks'], /gave Ben and 蝶野 花 5.00 SUN each for Teamwork/);
    });

    step('reactions, mints and transfers notify, and private messages stay in the wallet', async () => {
        await done(cho, '/api/posts/react', { post: post.id, emoji: '🎉', amount: '1' });
        await cho.post('/api/posts/react', { post: post.id, emoji: '👏' });
        await done(admin, '/api/admin/mint', { person: ben.id, amount: '70', message: 'secret wages' });
        await done(ben, '/api/payments', { to: ann.id, amount: '7', message: 'secret lunch' });
        const [coins, plain] = [await notified(ben, 'reaction.received'), await notified(ben, 'reaction.added')];
        assert.deepEqual([coins.text, plain.text], ['蝶野 花 reacted with 🎉 and gave you 1.00 SUN.', '蝶野 花 reacted with 👏.']);
        assert.deepEqual([coins.link, plain.link], [`#/post/${post.id}`, `#/post/${post.id}`]);
        assert.equal((await notified(ben, 'secret wages')).actor, null);
        assert.equal((await notified(ann, 'secret lunch')).text, 'Ben sent you 7.00 SUN.');
        await drained();
        assert.deepEqual([mailed('Ben sent you 7.00 SUN').length, slacked('Ben sent you 7.00 SUN').length], [1, 1]);
        assert.deepEqual([mailed('secret'), slacked('secret'), hooked('secret'), mailed('👏')], [[], [], [], []]);
        assert.deepEqual(receiver.accepted.map(({ type }) => type).sort(),
            ['bonus.given', 'bonus.given', 'bonus.reaction', 'payment.minted', 'payment.transferred']);
        const { data } = hooked(ben.id).find(({ type }) => type === 'bonus.given');
        assert.deepEqual([data.from.email, data.to.name, data.amount, data.value, data.message, data.post],
            ['ann@notify.example', 'Ben', '5.00', 'teamwork', HOSTILE, post.id]);
    });

    step('the event of a redemption reaches the administrators and the webhook', async () => {
        await wallet.sql(`INSERT INTO events(id, type, person, actor, subject, amount, text, at_ms, handled)
            VALUES ('tea', 'redemption.created', '', '${ben.id}', 'order-1', '200', 'Tea', ${Date.now()}, 0)`);
        assert.equal((await notified(admin, 'redemption.created')).text, 'Ben redeemed “Tea” for 2.00 SUN.');
        await drained();
        assert.deepEqual(hooked('order-1').map(({ data }) => data), [{ redemption: 'order-1', reward: 'Tea',
            user: { id: ben.id, name: 'Ben', email: 'ben@notify.example' }, amount: '2.00', symbol: 'SUN' }]);
    });

    step('a user pages through notifications and marks only their own as read', async () => {
        const { items, unread } = await inbox(ben);
        const first = await ben.get('/api/notifications?limit=3');
        const rest = await ben.get(`/api/notifications?after=${first.next}`);
        assert.deepEqual([[...first.items, ...rest.items], rest.next, unread], [items, '', 4]);
        await ann.post('/api/notifications/read', { id: items[0].id });
        assert.deepEqual(await ben.post('/api/notifications/read', { id: items[1].id }), { unread: 3 });
        assert.deepEqual(await ben.post('/api/notifications/read', {}), { unread: 0 });
        assert.ok((await inbox(ben)).items.every(({ read }) => read));
        assert.equal((await inbox(ann)).unread, 1);
        await assert.rejects(ben.get('/api/notifications?after=x'), { status: 400 });
        await assert.rejects(ben.get('/api/admin/integrations'), { status: 403 });
    });

    step('users choose their channels, and unverified addresses get nothing', async () => {
        assert.deepEqual(await ben.post('/api/notification-settings', { email: false }),
            { email: false, slack: true, emailAvailable: true, slackAvailable: true });
        await wallet.sql(`UPDATE people SET email_trusted = 0 WHERE id = '${cho.id}'`);
        await give([ben, cho], 'chosen');
        await notified(cho, 'chosen');
        await notified(ben, 'chosen');
        await drained();
        assert.deepEqual([mailed('chosen'), slacked('chosen').map(({ channel }) => channel).sort()], [[], ['#thanks', 'UBEN']]);
        await ben.post('/api/notification-settings', { email: true });
        await wallet.sql(`UPDATE people SET email_trusted = 1 WHERE id = '${cho.id}'`);
    });
}

function testFailures() {
    step('temporary failures are retried with the same IDs, and permanent ones are not', async () => {
        mail.reply = () => mailed('retried', mail.attempts).length === 1 && 451;
        receiver.reply = ({ id }) => (receiver.attempts.filter((one) => one.id === id).length === 1 && hooked('retried').length === 0 ? 307 : 204);
        slack.limit = ({ args }) => (args.channel === 'UBEN' && !slack.calls.some(({ limited }) => limited) ? 2 : 0);
        await give([ben], 'retried');
        await notified(ben, 'retried');
        await drained();
        await give([gone], 'bounced');
        await notified(gone, 'bounced');
        await drained();
        for (const ids of [mailed('retried', mail.attempts).map(({ messageId }) => messageId), hooked('retried', receiver.attempts).map(({ id }) => id)]) {
            assert.ok(ids[0]);
            assert.deepEqual(ids, [ids[0], ids[0]]);
        }
        assert.ok(receiver.attempts.every(({ path, invalid }) => path === '/hook' && !invalid), 'no redirect is followed');
        const [limited, repeated] = slack.calls.filter(({ args }) => args.channel === 'UBEN' && args.text.includes('retried'));
        assert.ok(repeated.atMs - limited.atMs >= 2000, 'the wallet waits for Retry-After');
        assert.equal(mail.attempts.filter(({ recipient }) => recipient.startsWith('gone@')).length, 1);
        assert.deepEqual(slacked('bounced').map(({ channel }) => channel), ['#thanks'], 'an unconfirmed Slack address gets nothing');
        assert.deepEqual(await outbox(), { pending: 0, failed: 1, lastError: 'the mail server rejected a message with code 550' });
        assert.match(await admin.get('/api/metrics'), /^otento_wallet_failed_messages 1$/m);
    });

    step('a rejected sender loses no email, and a rejected event holds up no other', async () => {
        mail.rejectedSenders = 1;
        receiver.reply = ({ body }) => (body.includes('unwanted') ? 400 : 204);
        for (let i = 0; i < 8; i++) await give([ben], 'unwanted', { amount: '0.01' });
        await give([ben], 'wanted too', { amount: '0.01' });
        await until('the later event arrives', () => hooked('wanted too').length === 1);
        await until('all email arrives', () => mailed('unwanted').length === 8);
        receiver.reply = () => 204;
        await drained();
    });

    step('hanging servers delay no other channel, and a post that is hidden meanwhile is not sent', async () => {
        let release;
        const released = new Promise((resolve) => { release = resolve; });
        mail.reply = () => released.then(() => 451);
        hanging.reply = () => released.then(() => 503);
        const { id, secret } = await admin.post('/api/admin/webhooks', { url: hanging.url, events: ['bonus'] });
        hanging.secret = secret;
        const post = await give([ben], 'rude');
        await until('both servers hang', () => mailed('rude', mail.attempts).length && hooked('rude', hanging.attempts).length);
        await give([ben], 'polite');
        await until('the other channels have the next bonus', () => slacked('polite').length === 2 && hooked('polite').length);
        await admin.post('/api/admin/posts/hide', { post: post.id, hidden: true, reason: 'tone' });
        assert.equal((await notified(ann, 'tone')).type, 'post.hidden');
        [mail.reply, hanging.reply] = [() => {}, () => 204];
        release();
        await drained();
        assert.deepEqual([mailed('rude'), hooked('rude', hanging.accepted)], [[], []]);
        assert.deepEqual([mailed('polite').length, hooked('polite', hanging.accepted).length], [1, 1]);
        assert.doesNotMatch(JSON.stringify(await inbox(ben)), /rude/);
        await admin.post('/api/admin/webhooks/delete', { id });
        assert.deepEqual((await admin.get('/api/admin/webhooks')).items.map((one) => [one.url, one.secret]), [[receiver.url, undefined]]);
    });
}

function testCommands() {
    step("slash commands match users by verified email in the wallet's workspace", async () => {
        assert.equal((await command('UBEN', '<@UCHO|cho> 3 #助け合い for the tea')).text, 'Ben gives 蝶野 花 3.00 SUN: for the tea');
        assert.equal((await notified(cho, 'for the tea')).text, 'Ben gave you 3.00 SUN for Helping out.');
        assert.match((await command('UBEN', 'balance')).text, /^Your balance is [\d.]+ SUN. You can still give 497.00 SUN.$/);
        assert.match((await command('UCHO', '残高')).text, /^残高は[\d.]+ SUNです。贈れるコインは残り499.00 SUNです。$/);
        assert.match((await command('UCHO', 'help')).text, /@相手 金額[^]*#チームワーク/);
        assert.match((await command('UCHO', '<@UCHO> 1 x')).text, /^コマンドを実行できませんでした：[^a-z]+$/m);
        for (const stranger of ['UOTHER', 'UUNCONFIRMED', 'UUNKNOWN']) {
            assert.match((await command(stranger, 'balance')).text, /not linked/);
            assert.match((await command('UBEN', `<@${stranger}> 1 x`)).text, /has not linked/);
        }
        assert.match((await command('UBEN', '<@UANN> <@UCHO> 1 x')).text, /only one colleague/);
        await command('UUNCONFIRMED', `link ${(await gone.get('/api/chat/code')).code}`);
        assert.match((await command('UUNCONFIRMED', 'balance')).text, /Your balance is 5.00 SUN/);
    });

    step("Slack's SDK agrees with the wallet about signatures and requests", async () => {
        for (const forgery of [{ secret: 'guessed' }, { age: 600 }]) {
            assert.equal((await command('UBEN', 'balance', forgery)).code, 'INVALID_CHAT_SIGNATURE');
        }
        await slack.compareWithSdk();
        const { features, oauth_config: { scopes } } = await admin.get('/api/admin/slack-manifest');
        const [{ command: name, url, should_escape: escapes }] = features.slash_commands;
        assert.deepEqual([name, url, escapes], ['/sun', `${PUBLIC_URL}/api/chat`, true]);
        assert.ok(['commands', 'chat:write', 'users:read', 'users:read.email'].every((scope) => scopes.bot.includes(scope)));
    });
}

function testRestores() {
    /** Gives a further bonus and waits for its messages, which come after those of all earlier bonuses. */
    async function flush(message) {
        await give([ben], message);
        await done(ben, '/api/payments', { to: ann.id, amount: '1', message });
        await Promise.all([notified(ben, message), notified(ann, message)]);
        await drained();
    }
    const counts = (text) => [mailed(text).length, slacked(text).length, hooked(text).length];

    step('a ledger restore announces no payment twice', async () => {
        const backup = await wallet.backUpLedger();
        await flush('before the ledger restore');
        const before = (await inbox(ben)).items.length + (await inbox(ann)).items.length;
        const [[lostMs]] = await wallet.sql('SELECT max(at_ms) FROM entries');
        await wallet.restoreLedger(backup);
        await until('the payments are made again', async () =>
            Number((await wallet.sql(`SELECT count(*) FROM entries WHERE at_ms > ${lostMs}`))[0][0]) === 3);
        await flush('after the ledger restore');
        assert.equal((await inbox(ben)).items.length + (await inbox(ann)).items.length, before + 2);
        assert.deepEqual([counts('before the ledger restore'), counts('after the ledger restore')], [[1, 2, 1], [1, 2, 1]]);
        assert.equal(new Set(receiver.accepted.map(({ id }) => id)).size, receiver.accepted.length);
    });

    step('a restored database does not announce the history that it recovers', async () => {
        await shutDown(second);
        const backup = await wallet.backUpDatabase();
        const before = (await inbox(ben)).items.length;
        await flush('before the database restore');
        const sent = [mail.accepted.length, receiver.accepted.length];
        await wallet.restoreDatabase(backup);
        await flush('after the database restore');
        assert.equal((await inbox(ben)).items.length, before + 1);
        assert.deepEqual([mail.accepted.length, receiver.accepted.length], sent.map((count) => count + 2));
    });
}

function testConnections() {
    const testEmail = () => until('the test email finishes', async () => {
        const result = await admin.post('/api/admin/integrations/test-email', {});
        return result.state !== 'sending' && result;
    });

    step('a wallet stops while a mail server hangs, and sends the message after its restart', async () => {
        mail.reply = () => new Promise(() => {});
        await give([ben], 'interrupted');
        await until('the server hangs', () => mailed('interrupted', mail.attempts).length);
        mail.reply = () => {};
        await restart();
        await drained();
        assert.equal(mailed('interrupted').length, 1);
    });

    step('mail needs TLS, a trusted certificate and the right password', async () => {
        const implicit = await MailServer.start(certificate, { secure: true });
        const plain = await MailServer.start(certificate, { disabledCommands: ['STARTTLS'], allowInsecureAuth: true });
        servers.push(implicit, plain);
        for (const [changes, failure] of [[{ 'smtp-url': plain.url }, /does not offer STARTTLS/],
            [{ 'smtp-url': implicit.url, 'smtp-ca': '' }, /certificate/], [{ 'smtp-password': FLAGS['slack-token'] }, /login/],
            [{ 'smtp-url': implicit.url }, /^$/], [{ 'smtp-url': plain.url, 'smtp-ca': '' }, /^$/]]) {
            await restart(changes);
            assert.match((await testEmail()).failure, failure);
        }
        assert.deepEqual([implicit.accepted[0].secure, plain.accepted[0].secure], [true, false]);
    });

    step("mail logs in with a token from the client credentials grant, as Microsoft 365 documents it", async () => {
        const server = await MailServer.start(certificate, { authMethods: ['XOAUTH2'] });
        const forms = [];
        const tokens = createServer(async (request, response) => {
            forms.push(Object.fromEntries(new URLSearchParams(await readText(request))));
            const known = forms.at(-1).client_id === 'wallet app';
            response.writeHead(known ? 200 : 400).end(JSON.stringify(known
                ? { token_type: 'Bearer', expires_in: 3599, access_token: 'mail token' } : { error: 'invalid_client' }));
        });
        await once(tokens.listen(0, '127.0.0.1'), 'listening');
        servers.push(server, tokens);
        const oauth = { 'smtp-url': server.url, 'smtp-token-url': `http://127.0.0.1:${tokens.address().port}/token` };
        await restart({ ...oauth, 'smtp-client': 'another' });
        assert.match((await testEmail()).failure, /cannot get a token/);
        await restart({ ...oauth, 'smtp-client': 'wallet app' });
        assert.deepEqual([(await testEmail()).failure, server.accepted.at(-1).user], ['', 'wallet']);
        assert.deepEqual(forms.at(-1), { grant_type: 'client_credentials', client_id: 'wallet app', client_secret: 'mail password',
            scope: 'https://outlook.office365.com/.default' });
    });

    step('without its flag, a webhook does not connect to a loopback address', async () => {
        await restart({ 'webhooks-allow-private': false });
        for (const url of [hanging.url, `https://127.0.0.1:${hanging.port}/`]) {
            await assert.rejects(admin.post('/api/admin/webhooks', { url, events: ['bonus'] }), { status: 400 });
        }
        const { id } = await admin.post('/api/admin/webhooks', { url: `https://localhost:${hanging.port}/`, events: ['bonus'] });
        const connections = hanging.connections + receiver.connections;
        await give([ben], 'guarded');
        const { lastError } = await until('the delivery fails', async () =>
            (await admin.get('/api/admin/webhooks')).items.find((one) => one.id === id && one.failed === 1));
        assert.match(lastError, /private or local address/);
        assert.equal(hanging.connections + receiver.connections, connections);
    });
}

await suite("the wallet's notifications", async () => {
    teardown(async (failed) => {
        for (const server of servers) server.close();
        await wallet.end(failed);
    });
    await setUp();
    testChannels();
    testFailures();
    testCommands();
    testRestores();
    testConnections();
});
