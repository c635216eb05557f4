// Tests the cases in which the evidence about an account's owner or role conflicts. Each step starts with a new wallet.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseOptions, until } from '../support/lib.mjs';
import { independentStep, suite, teardown } from '../support/suite.mjs';
import { scimClient, scimUser } from '../support/wallet/directories.mjs';
import { Provider } from '../support/wallet/provider.mjs';
import { Wallet, logInWith } from '../support/wallet/wallet.mjs';

const wallet = await Wallet.start({ ...parseOptions({}), fileKeys: true, blockTime: 1 });
const providers = [await Provider.start(), await Provider.start()];
const OFFICE = { groups: ['office'] };
let provider, olive, otto, scim;

async function restart(...flags) {
    await wallet.stop();
    await wallet.serve(['--init', '--issuer', provider.url, '--client', 'wallet', '--admins', 'office', ...flags]);
}
const logIn = (name, more) => logInWith(provider, wallet.url, { sub: name, name, email: `${name}@example.com`, email_verified: true, groups: [], ...more });
const person = (name, more, externalId) => scimUser({ name, address: `${name}@example.com`, ...more }, externalId);
const newToken = async (admin) => scimClient(wallet.url, (await admin.post('/api/admin/scim/token', {})).token);
const patch = (id, value) => scim('PATCH', `/Users/${id}`, { Operations: [{ op: 'replace', value }] });
const account = (id) => otto.get(`/api/admin/user?person=${id}`);
const merges = async () => (await otto.get('/api/admin/user-changes')).filter(({ kind }) => kind === 'merge');
const approve = async (admin) => admin.post('/api/admin/user-changes/approve', { id: (await merges())[0].id });
const importUser = (name, address) => olive.post('/api/admin/import', { table: `name,email\n${name},${address}@example.com` });
const preview = async (name) => (await olive.post('/api/admin/payrolls/upload', { name: randomUUID(), table: `email,amount\n${name}@example.com,1` })).lines[0];

function finish(path, body, key = randomUUID()) {
    return until(`${path} finishes`, async () => {
        const result = await olive.post(`/api/admin/${path}`, body, key);
        return result.state !== 'sending' && result;
    });
}

/** Provisions a user who logs in and gets 700 coins. */
async function hire(name, more, externalId) {
    const { id } = await scim('POST', '/Users', person(name, more, externalId));
    await logIn(name);
    await finish('mint', { person: id, amount: '700' });
    return id;
}

function scenario(title, body) {
    independentStep(title, async () => {
        await wallet.stop();
        rmSync(join(wallet.dir, 'wallet'), { recursive: true });
        [provider] = providers;
        await restart();
        [olive, otto] = [await logIn('olive', OFFICE), await logIn('otto', OFFICE)];
        scim = await newToken(olive);
        await body();
    });
}

await suite('conflicting evidence in the wallet', async () => {
    teardown(async (failed) => {
        for (const one of providers) one.stop();
        await wallet.end(failed);
    });

    for (const externalId of ['reed', 'another']) {
        scenario(`a rehire with a new number and the provider ID ${externalId} gets the coins after one approval`, async () => {
            const id = await hire('reed', { number: '1' }, 'reed');
            await patch(id, { active: false });
            await scim('PUT', `/Users/${id}`, person('reed', { number: '2' }, externalId));
            assert.equal((await merges()).length, externalId === 'reed' ? 1 : 0);
            assert.ok(!await logIn('reed'));
            assert.equal((await preview('reed')).duplicate, true);
            await approve(otto);
            const session = await logIn('reed', { sub: 'new subject' });
            await until('the coins arrive', async () => await session.balance() === 700);
        });
    }

    scenario("a leaver's login does not reach the account of an imported successor", async () => {
        const jo = await logIn('jo');
        await olive.post('/api/admin/user', { person: jo.id, active: false });
        await importUser('Joanna New', 'jo');
        assert.ok(!await logIn('jo'));
        assert.deepEqual((await merges()).map(({ user, into }) => [user.name, into.name]), [['jo', 'Joanna New']]);
    });

    scenario('a conflict needs two administrators under a limit, and protects the coins until the second approves', async () => {
        await olive.post('/api/admin/company', { leaverBalance: 'burn' });
        const id = await hire('kim', {}, 'a');
        await scim('DELETE', `/Users/${id}`);
        const successor = await scim('POST', '/Users', person('kim', { name: 'Other' }, 'b'));
        await olive.post('/api/admin/limit', { amount: '1000' });
        assert.equal((await olive.post('/api/admin/merge', { duplicate: id, into: successor.id })).state, 'proposed');
        await approve(olive);
        await olive.post('/api/admin/company', { leaverGraceDays: 0 });
        await until('the job has postponed the burn', async () => Number(await wallet.sql('SELECT due_ms FROM leavers')) > Date.now() + 60_000);
        assert.deepEqual([(await account(id)).balance, (await preview('kim')).duplicate], ['700.00', true]);
    });

    scenario('neither a number that a PATCH request leaves in place nor a reused one opens an account', async () => {
        const [sato, ann] = [await hire('sato', { number: '1' }, 'okta-1'), await hire('ann', { number: '0' }, 'a')];
        await patch(sato, { active: false });
        await patch(sato, { active: true, externalId: 'okta-2' });
        assert.equal(await (await logIn('sato', { sub: 'okta-2' })).balance(), 0);
        await scim('DELETE', `/Users/${ann}`);
        await scim('POST', '/Users', person('bob', { number: '0' }, 'b'));
        assert.deepEqual([(await account(ann)).active, (await merges()).length], [false, 2]);
    });

    scenario('a first administrator gets in after a change of issuer', async () => {
        await scim('POST', '/Users', person('olive'));
        await hire('ann');
        provider = providers[1];
        await restart('--first-admins', 'olive@example.com');
        assert.ok(!await logIn('ann'));
        otto = await logIn('olive', OFFICE);
        await approve(otto);
        assert.equal(await (await logIn('ann')).balance(), 700);
    });

    scenario("a returning administrator's role follows the groups of the new subject", async () => {
        const { id } = await scim('POST', '/Users', person('dora', { number: '1' }, 'a'));
        await logIn('dora', OFFICE);
        await scim('DELETE', `/Users/${id}`);
        await scim('POST', '/Users', person('dora', { number: '1' }, 'b'));
        const session = await logIn('dora', { sub: 'new subject' });
        assert.deepEqual([session.id, session.role], [id, 'user']);
    });

    scenario('a demoted administrator can use her SCIM token to remove a role, but not to get hers back', async () => {
        const dora = await logIn('dora', OFFICE);
        scim = await newToken(dora);
        const [own, ann, bob] = await Promise.all(['dora', 'ann', 'bob'].map((name) => scim('POST', '/Users', person(name))));
        const group = await scim('POST', '/Groups', { displayName: 'office', members: [{ value: ann.id }] });
        await olive.post('/api/admin/user', { person: dora.id, role: 'user' });
        await scim('PUT', `/Groups/${group.id}`, { displayName: 'office', members: [{ value: bob.id }] });
        assert.deepEqual([(await account(ann.id)).role, (await account(bob.id)).role], ['user', 'user']);
        await patch(own.id, { active: false });
        assert.equal((await patch(own.id, { active: true })).http, 403);
        scim = await newToken(olive);
        await patch(own.id, { active: true });
        assert.equal((await logIn('dora', OFFICE)).role, 'user');
    });

    scenario('the last administrator keeps a role from SCIM only until there is another one', async () => {
        const { id } = await scim('POST', '/Users', person('ann'));
        const group = await scim('POST', '/Groups', { displayName: 'office', members: [{ value: id }] });
        await Promise.all([logIn('ann', { groups: undefined }), logIn('olive'), logIn('otto')]);
        await scim('PUT', `/Groups/${group.id}`, { displayName: 'office', members: [] });
        assert.equal((await logIn('ann', { groups: undefined })).role, 'admin');
        otto = await logIn('otto', OFFICE);
        await until('the role ends', async () => (await account(id)).role === 'user');
    });

    scenario('the proposals of a schedule, an override and a payroll list their recipients', async () => {
        const ann = await logIn('ann');
        await olive.post('/api/admin/limit', { amount: '10' });
        await finish('allowance-schedule', { interval: 'monthly', amount: '150' });
        await finish('allowance-overrides', { user: ann.id, amount: '150' });
        await finish('payroll', { table: 'email,amount\nolive@example.com,50' });
        const names = (await otto.get('/api/admin/proposals')).map(({ recipients }) => recipients.map((label) => label.split(' ')[0]).join());
        assert.deepEqual(names, ['ann,olive,otto', 'ann', 'olive']);
    });
});
