// Tests who gets an account, a role and a colleague's address in the wallet, and what a second administrator approves.
// With --postgres, it also tests a second instance and a failover.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, parseOptions, run, until } from '../support/lib.mjs';
import { step, suite, teardown } from '../support/suite.mjs';
import { scimClient, scimUser } from '../support/wallet/directories.mjs';
import { Provider } from '../support/wallet/provider.mjs';
import { Wallet, logInWith } from '../support/wallet/wallet.mjs';

const options = parseOptions({ postgres: false });
const wallet = await Wallet.start({ ...options, fileKeys: true });
const provider = await Provider.start();

async function restart(...flags) {
    await wallet.stop();
    await wallet.serve(['--issuer', provider.url, '--client', 'wallet', '--admins', 'office', ...flags]);
}
const logIn = (name, more) => logInWith(provider, wallet.url, { sub: name, name, email: `${name}@example.com`, email_verified: true, groups: [], ...more });
const person = (name, more) => scimUser({ name, address: `${name}@example.com`, ...more });

function finish(user, path, body, key = randomUUID()) {
    return until(`${path} finishes`, async () => {
        const result = await user.post(`/api/${path}`, body, key);
        return result.state !== 'sending' && result;
    });
}

await suite('access to the wallet', async () => {
    teardown(async (failed) => {
        provider.stop();
        await wallet.end(failed);
    });
    await restart();
    const [olive, otto, ann, bob] = [await logIn('olive', { groups: ['office'] }), await logIn('otto', { groups: ['office'] }), await logIn('ann'), await logIn('bob')];
    const account = ({ id }) => olive.get(`/api/admin/user?person=${id}`);
    const newToken = async (admin) => scimClient(wallet.url, (await admin.post('/api/admin/scim/token', {})).token);
    const events = () => olive.get('/api/audit/events');
    let scim = await newToken(olive);
    await finish(olive, 'admin/mint', { person: ann.id, amount: '500' });

    step("a successor gets none of a leaver's coins or role, although the provider reuses the SCIM user", async () => {
        const { id } = await scim('POST', '/Users', person('reed', { number: '1' }));
        const leaver = await logIn('reed');
        await olive.post('/api/admin/user', { person: id, role: 'admin' });
        await finish(olive, 'admin/mint', { person: id, amount: '7' });
        await scim('PUT', `/Users/${id}`, { ...person('reed', { number: '1' }), active: false });
        await scim('PUT', `/Users/${id}`, person('reed', { number: '2' }));
        const successor = await logIn('reed', { sub: 'another reed' });
        assert.deepEqual([successor.role, await successor.balance(), (await account(leaver)).active], ['user', 0, false]);
    });

    step('the first synchronization does not enable an account that an administrator has disabled', async () => {
        const gus = await logIn('gus');
        await olive.post('/api/admin/user', { person: gus.id, active: false });
        assert.equal((await scim('POST', '/Users', person('gus'))).id, gus.id);
        assert.equal((await account(gus)).active, false);
    });

    step("a leaver's nickname and a brief deactivation cost no coins", async () => {
        const { id } = await scim('POST', '/Users', { ...person('kim'), externalId: 'nick' });
        await finish(olive, 'admin/mint', { person: id, amount: '7' });
        await olive.post('/api/admin/company', { leaverBalance: 'burn' });
        await scim('DELETE', `/Users/${id}`);
        await until('the burn is postponed', async () => (await wallet.sql(`SELECT 1 FROM leavers WHERE person = '${id}' AND due_ms > 0`)).length === 1);
        const other = await scim('POST', '/Users', { ...person('lee'), externalId: 'nick' });
        const [proposal] = await otto.get('/api/admin/user-changes');
        assert.deepEqual([proposal.user.id, proposal.into.id, (await account({ id })).balance], [id, other.id, '7.00']);
        const preview = await olive.post('/api/admin/payrolls/upload', { name: 'May', table: 'email,amount\nlee@example.com,1' });
        assert.equal(preview.duplicates, 1);
        await otto.post('/api/admin/user-changes/withdraw', { id: proposal.id });
    });

    step("neither a renamed group nor a former administrator's token gives a role", async () => {
        const member = await scim('POST', '/Users', person('ann'));
        const club = await scim('POST', '/Groups', { displayName: 'Chess', members: [{ value: member.id }] });
        await scim('PATCH', `/Groups/${club.id}`, { Operations: [{ op: 'replace', path: 'displayName', value: 'office' }] });
        assert.equal((await account(ann)).role, 'user');
        await scim('DELETE', `/Groups/${club.id}`);
        const former = await newToken(await logIn('dora', { groups: ['office'] }));
        await logIn('dora');
        assert.equal((await former('POST', '/Groups', { displayName: 'office', members: [{ value: member.id }] })).http, 403);
        scim = await newToken(olive);
    });

    step('a login needs an address while SCIM is on, which may come from UserInfo or another claim', async () => {
        const [kai, una] = [await scim('POST', '/Users', person('kai')), await scim('POST', '/Users', person('una'))];
        const withoutEmail = { email: undefined, email_verified: undefined, preferred_username: 'kai@example.com' };
        assert.equal(await logIn('kai', withoutEmail), null);
        writeFileSync(join(wallet.dir, 'secret'), 'a:secret\n');
        Object.assign(provider, { onlyInUserInfo: ['email_verified'], basic: 'wallet:a%3Asecret' });
        await restart('--email-claim', 'preferred_username', '--client-secret', join(wallet.dir, 'secret'));
        assert.deepEqual([(await logIn('kai', withoutEmail)).id, (await logIn('una')).id], [kai.id, una.id]);
        Object.assign(provider, { onlyInUserInfo: [], basic: undefined });
    });

    step("employees see no colleague's ledger address unless the operator allows it", async () => {
        const { transaction } = await finish(ann, 'payments', { to: bob.id, amount: '1' });
        const seen = async () => [(await ann.get('/api/users?find=bob'))[0].address, (await ann.get(`/api/profile?person=${bob.id}`)).address,
            (await until('the history has the payment', async () => (await ann.get('/api/history')).find((entry) => entry.transaction === transaction))).toAddress];
        assert.deepEqual(await seen(), ['', '', '']);
        await restart('--colleague-addresses', 'show');
        assert.deepEqual(await seen(), Array(3).fill((await account(bob)).address));
    });

    step('a bonus can neither pose as a reaction nor put text on a profile', async () => {
        await finish(olive, 'admin/allowances', { people: [ann.id], amount: '9' }, 'k'.repeat(100));
        await assert.rejects(ann.post('/api/bonuses', { to: bob.id, amount: '1', category: 'reaction', message: 'x' }, randomUUID()), /reserved/);
        for (const category of ['rude', 'help']) await finish(ann, 'bonuses', { to: bob.id, amount: '1', category, message: 'x' });
        const { values } = await until('both count', async () => {
            const totals = await bob.get('/api/recognition');
            return totals.receivedCount === 2 && totals;
        });
        assert.deepEqual(values.map(({ value }) => value), ['help']);
        const [{ post }] = await bob.get('/api/history');
        await olive.post('/api/admin/posts/hide', { post, hidden: true, reason: 'Rude' });
        assert.equal((await bob.get('/api/history'))[0].category, '');
        await restart('--user-daily-limit', '15');
        assert.deepEqual((await bob.get('/api/feed')).map(({ fromAddress }) => fromAddress), ['']);
    });

    step("the signer's daily limit for users covers transfers, but not redemptions", async () => {
        await assert.rejects(ann.pay(bob, '20', 'too much'), /daily limit/);
        const reward = await olive.post('/api/admin/rewards', { name: 'Mug', price: '20' });
        assert.equal((await finish(ann, 'redemptions', { reward: reward.id, price: '20' })).state, 'done');
        await restart();
    });

    step('a reversal names its users, and its payment request shows it', async () => {
        const { id } = await bob.post('/api/requests', { amount: '2' });
        const paid = [await finish(ann, 'requests/pay', { id }), await finish(ann, 'payments', { to: bob.id, amount: '1' })];
        await finish(olive, 'admin/reversals', { transactions: paid.map(({ transaction }) => transaction), reason: 'Mistake' });
        assert.match((await events()).find(({ action }) => action === 'reversal').deed, /ann@example.com.*bob@example.com/);
        await until('the request is reversed', async () => (await bob.get(`/api/request?id=${id}`)).reversed);
    });

    step('a proposal names its recipients, notifies the second administrator, and ends with its proposer', async () => {
        await olive.post('/api/admin/limit', { amount: '10' });
        const dora = await logIn('dora', { groups: ['office'] });
        const notified = async () => (await otto.get('/api/notifications')).items.filter(({ type, actor }) => type === 'proposal.created' && actor?.id === dora.id);
        const { id } = await finish(dora, 'admin/allowances', { people: [bob.id], amount: '50' });
        assert.deepEqual((await otto.get('/api/admin/proposals'))[0].recipients, ['bob (bob@example.com)']);
        await until('the other administrator is notified', async () => (await notified()).length === 1);
        await logIn('dora');
        await assert.rejects(otto.post('/api/admin/approve', { id }), { status: 403 });
    });

    step('the refund of a fulfilled reward needs approval above the limit', async () => {
        const reward = await olive.post('/api/admin/rewards', { name: 'Card', price: '50' });
        const balance = await ann.balance();
        const { id } = await finish(ann, 'redemptions', { reward: reward.id, price: '50' });
        await olive.post('/api/admin/redemptions/fulfill', { id });
        const proposal = await finish(olive, 'admin/redemptions/refund', { id, reason: 'Lost' });
        assert.deepEqual([proposal.state, await ann.balance()], ['proposed', balance - 50]);
        for (let i = 0; i < 2; i++) assert.equal((await finish(otto, 'admin/approve', { id: proposal.id }, 'key')).state, 'done');
        assert.equal(await ann.balance(), balance);
    });

    step('a token for metrics reads nothing else', async () => {
        const program = olive.program((await olive.post('/api/tokens', { name: 'Prometheus', scopes: ['metrics'] })).token);
        assert.match(await program.get('/api/metrics'), /otento_wallet_/);
        await assert.rejects(program.get('/api/audit/events'), { status: 403 });
    });

    if (options.postgres) {
        step('an instance with another master key does not start', async () => {
            writeFileSync(join(wallet.dir, 'master.key'), `${'11'.repeat(32)}\n`, { mode: 0o600 });
            const { code, stderr } = await run(wallet.program, ['serve', '--init', '--dir', wallet.dir, ...wallet.args().slice(2), '--listen', wallet.url.slice(7)]);
            assert.deepEqual([code, /master key is not the one/.test(stderr)], [1, true], stderr);
        });

        step('of two instances that initialize an empty database with their own master keys, only one starts', async () => {
            await run('psql', ['-Xq', wallet.database.url, '-c', 'CREATE DATABASE empty']);
            const ports = await freePorts(2);
            const children = ports.map((port) => spawn(wallet.program, ['serve', '--init', '--demo', '--dir', join(wallet.dir, `${port}`), '--nodes', wallet.balancer,
                '--database', wallet.database.url.replace(/postgres$/, 'empty'), '--listen', `127.0.0.1:${port}`], { stdio: 'ignore' }));
            try {
                const loser = await until('one instance exits', () => children.find((child) => child.exitCode === 1));
                await until('the other one serves', async () => (await fetch(`http://127.0.0.1:${ports[1 - children.indexOf(loser)]}/api/start`)).ok);
            } finally {
                for (const child of children) child.kill();
            }
        });

        step('the wallet works behind PgBouncer in session mode, and names the cause in transaction mode', async () => {
            const [port] = await freePorts(1);
            const target = `host=127.0.0.1 port=${new URL(wallet.database.url).port} dbname=postgres user=wallet`;
            const settings = join(wallet.dir, 'pgbouncer.ini');
            writeFileSync(settings, `[databases]\nsession = ${target}\nshared = ${target} pool_mode=transaction pool_size=1
[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = ${port}\nunix_socket_dir =\nauth_type = any\ndefault_pool_size = 60\n`);
            const pooler = spawn('/usr/sbin/pgbouncer', [...process.getuid() === 0 ? ['-u', 'postgres'] : [], settings], { stdio: 'ignore' });
            const direct = wallet.database.url;
            try {
                wallet.database.url = `postgres://wallet@127.0.0.1:${port}/shared`;
                await until('PgBouncer listens', async () => (await run('psql', ['-Xc', 'SELECT 1', wallet.database.url])).code === 0);
                await wallet.stop();
                const { code, stderr } = await run(wallet.program, ['serve', '--demo', ...wallet.args(), '--listen', wallet.url.slice(7)]);
                assert.deepEqual([code, /set the connection pooler to session mode/.test(stderr)], [1, true], stderr);
                wallet.database.url = `postgres://wallet@127.0.0.1:${port}/session`;
                await restart();
                assert.equal((await ann.settle(bob, '1', 'pooled')).state, 'done');
            } finally {
                wallet.database.url = direct;
                await restart();
                pooler.kill();
            }
        });

        step('payments continue after the server was read-only for a while', async () => {
            const setReadOnly = (value) => run('psql', ['-Xq', wallet.database.url, '-c', 'SET default_transaction_read_only = off',
                '-c', `ALTER DATABASE postgres SET default_transaction_read_only = ${value}`,
                '-c', "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'otento-wallet' AND $$on$$ = " + `'${value}'`]);
            await setReadOnly('on');
            await assert.rejects(ann.pay(bob, '1', 'during'), { status: 503 });
            await setReadOnly('off');
            assert.equal((await ann.settle(bob, '1', 'during')).state, 'done');
        });
    }

    step('requests without a login have a rate limit for each client', async () => {
        await restart('--rate-limit', '1');
        const status = async (client) => (await fetch(`${wallet.url}/api/start`, { headers: { 'x-forwarded-for': client } })).status;
        await until('the first client is limited', async () => await status('192.0.2.1') === 429);
        assert.equal(await status('192.0.2.2'), 200);
    });
});
