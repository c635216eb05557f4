// Tests the wallet's profiles, departments and SCIM provisioning, with the requests that Entra ID and Okta document.
// With --users N, it also stores N users in one group and prints how long lists take.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { built, runClient } from '../languages/built.mjs';
import { parseOptions, until } from '../support/lib.mjs';
import { independentStep, step, suite, teardown } from '../support/suite.mjs';
import { CLAIMS, Provider } from '../support/wallet/provider.mjs';
import { Wallet, logInAs } from '../support/wallet/wallet.mjs';

const ENTERPRISE = 'urn:ietf:params:scim:schemas:extension:enterprise:2.0:User';
const PICTURE = Buffer.from('\x89PNG\r\n\x1a\n picture', 'latin1');
const options = parseOptions({ postgres: false, users: 0 });
const wallet = await Wallet.start({ ...options, fileKeys: true });
const provider = await Provider.start();
let token;

/** Sends a SCIM request, and returns the response's body with its status in `http`. */
async function scim(method, path, body, bearer = token) {
    const response = await fetch(`${wallet.url}/scim/v2${path}`, { method, body: body && JSON.stringify(body),
        headers: { authorization: `Bearer ${bearer}`, 'content-type': 'application/scim+json' } });
    return { ...JSON.parse(await response.text() || '{}'), http: response.status };
}

async function create(path, body) {
    const created = await scim('POST', path, body);
    assert.equal(created.http, 201, created.detail);
    return created;
}

const employee = (name, more) => ({ userName: `${name}@example.com`, displayName: name, externalId: randomUUID(),
    emails: [{ primary: true, type: 'work', value: `${name}@example.com` }], ...more });
const provision = (name, more) => create('/Users', employee(name, more));
const patch = (path, ...Operations) => scim('PATCH', path, { Operations });
const setActive = ({ id }, value) => patch(`/Users/${id}`, { op: 'Replace', path: 'active', value });
const setAddress = ({ id }, name) =>
    patch(`/Users/${id}`, { op: 'Replace', path: 'emails[type eq "work"].value', value: `${name}@example.com` });
const members = (op, ...users) => ({ op, path: 'members', value: users.map(({ id }) => ({ $ref: null, value: id })) });
const found = async (path, filter) =>
    (await scim('GET', `${path}?filter=${encodeURIComponent(filter)}`)).Resources.map(({ id }) => id);

const tryLogIn = (name, sub = name) => provider.logIn(wallet.url, { ...CLAIMS.google(name, `${name}@example.com`), sub });

/** Logs in at the identity provider with a verified address, and returns the user's ID. */
async function logIn(name, sub) {
    const callback = await tryLogIn(name, sub);
    assert.equal(callback.status, 302, await callback.text());
    const cookie = /otento_session=\w+/.exec(callback.headers.get('set-cookie'))[0];
    return (await (await fetch(`${wallet.url}/api/profile`, { headers: { cookie } })).json()).id;
}

await suite("the wallet's directory", async () => {
    teardown(async (failed) => {
        provider.stop();
        await wallet.end(failed);
    });
    const [aoi, emi, kaze] = await Promise.all(['Aoi', 'Emi', 'Kaze'].map((name) => wallet.person(name)));
    const account = ({ id }) => aoi.get(`/api/admin/user?person=${id}`);
    const search = async (text) => (await aoi.get(`/api/users?find=${encodeURIComponent(text)}`)).map(({ name }) => name);
    const proposalFor = async ({ id }) => (await aoi.get('/api/admin/user-changes')).find(({ user }) => user.id === id);
    const settle = (path, body, key = randomUUID()) =>
        until(`${path} is confirmed`, async () => (await aoi.post(path, body, key)).state === 'done');
    const fund = async ({ id }, amount) => {
        await settle('/api/admin/mint', { person: id, amount });
        await until('the balance shows', async () => (await account({ id })).balance === amount);
    };
    let admins;

    step('a user keeps a profile, which colleagues see and find by its reading', async () => {
        await emi.post('/api/profile', { reading: ' さくらい　えみ ', department: '営業部', picture: PICTURE.toString('base64') });
        await emi.post('/api/profile', { language: 'ja' });
        const seen = await kaze.get(`/api/profile?person=${emi.id}`);
        assert.deepEqual([seen.reading, seen.department, seen.language, seen.managed], ['さくらい　えみ', '営業部', 'ja', false]);
        assert.deepEqual(Buffer.from(await (await fetch(wallet.url + seen.picture)).arrayBuffer()), PICTURE);
        for (const text of ['サクライ', 'ｴﾐ', 'えみ さくらい', 'くらい']) assert.deepEqual(await search(text), ['Emi'], text);
        for (const bad of [{ language: 'fr' }, { reading: 'kaze＠example.com' }, { department: 'a\nb' },
            { department: 'x'.repeat(201) }, { reading: 'other', picture: Buffer.from('<svg/>').toString('base64') }]) {
            await assert.rejects(emi.post('/api/profile', bad), { status: 400 });
        }
        assert.deepEqual(await kaze.get(`/api/profile?person=${emi.id}`), seen);
        await emi.post('/api/profile', { reading: 'もり', picture: '' });
        assert.deepEqual(await search('さくらい'), []);
        assert.equal((await fetch(wallet.url + seen.picture)).status, 404);
        await assert.rejects(emi.get('/api/profile?person=office'), { status: 404 });
    });

    step('the import and administrators set departments, which are listed in pages', async () => {
        const upload = (table) => aoi.post('/api/admin/import', { table });
        await upload('氏名,氏名（カナ）,所属,メール\n山田 太郎,ヤマダ タロウ,開発部,taro@example.com\nIvy,,Design,ivy@example.com');
        assert.deepEqual(await search('たろう'), ['山田 太郎']);
        const table = 'name,email,セイ,メイ,department\n山田 太郎,taro@example.com,ヤマダ,タロウ,\nIvy,ivy@example.com,,,営業部';
        assert.deepEqual(await upload(table), { people: 2, created: 0, updated: 1 });
        assert.equal((await aoi.post('/api/admin/user', { person: kaze.id, department: 'Sales' })).department, 'Sales');
        const first = await emi.get('/api/departments?limit=2');
        const rest = await emi.get(`/api/departments?after=${encodeURIComponent(first.next)}`);
        assert.deepEqual([...first.items, ...rest.items, rest.next],
            [{ name: 'Sales', users: 1 }, { name: '営業部', users: 2 }, { name: '開発部', users: 1 }, '']);
        assert.deepEqual((await emi.get('/api/departments?find=ＡＬＥ')).items, [{ name: 'Sales', users: 1 }]);
    });

    step('a user cannot join or leave a department that has its own allowance', async () => {
        await aoi.post('/api/admin/allowance-overrides', { department: 'Sales', amount: '500' }, randomUUID());
        await assert.rejects(emi.post('/api/profile', { department: 'Sales' }), { status: 409 });
        await assert.rejects(kaze.post('/api/profile', { department: '' }), { status: 409 });
        assert.equal((await kaze.post('/api/profile', { department: 'Sales', reading: 'かぜ' })).reading, 'かぜ');
    });

    step('a disabled user loses sessions, tokens and chat links for good', async () => {
        const fuyu = await wallet.person('Fuyu');
        const program = fuyu.program((await fuyu.post('/api/tokens', { name: 'bot', scopes: ['read'] })).token);
        await wallet.sql(`INSERT INTO chats(account, person) VALUES ('T U', '${fuyu.id}')`);
        await program.get('/api/profile');
        await aoi.post('/api/admin/user', { person: fuyu.id, active: false });
        assert.deepEqual(await wallet.sql('SELECT person FROM chats'), []);
        await aoi.post('/api/admin/user', { person: fuyu.id, active: true });
        for (const client of [fuyu, program]) await assert.rejects(client.get('/api/profile'), { status: 403 });
    });

    step('only the current SCIM token opens SCIM, and it opens nothing else', async () => {
        const apiToken = (await aoi.post('/api/tokens', { name: 'admin', scopes: ['admin', 'read'] })).token;
        for (const other of [emi, aoi.program(apiToken)]) {
            await assert.rejects(other.post('/api/admin/scim/token', {}), { status: 403 });
        }
        const old = (await aoi.post('/api/admin/scim/token', {})).token;
        ({ token } = await aoi.post('/api/admin/scim/token', {}));
        for (const wrong of [old, apiToken, '']) assert.equal((await scim('GET', '/Users', undefined, wrong)).http, 401);
        assert.equal((await fetch(`${wallet.url}/scim/v2/Users`, { headers: { cookie: aoi.cookie } })).status, 401);
        for (const path of ['/api/me', '/api/users', '/api/admin/scim']) {
            await assert.rejects(aoi.program(token).get(path), { status: 403 });
        }
        assert.equal((await scim('GET', '/Users')).totalResults, 0);
        const status = await aoi.get('/api/admin/scim');
        assert.deepEqual([status.enabled, status.createdBy.id, status.lastRequestMs > 0], [true, aoi.id, true]);
    });

    independentStep('scim2-tester finds no fault', async (t) => {
        const checker = [built('scim/bin/python'), join(import.meta.dirname, '../languages/scim/check_server.py')];
        const results = JSON.parse(await runClient(checker, wallet.dir, { SCIM_URL: `${wallet.url}/scim/v2`, SCIM_TOKEN: token }));
        assert.deepEqual(results.filter(({ status }) => status !== 'SUCCESS'), []);
        assert.ok(results.length > 100);
        t.diagnostic(`${results.length} checks passed`);
    });

    step('the demo login offers a provisioned user, whose department the directory manages', async () => {
        const { id } = await create('/Users', { userName: 'hana@example.com', preferredLanguage: 'ja-JP', password: 'x',
            name: { givenName: '花', familyName: '佐藤' }, [ENTERPRISE]: { department: '人事部', manager: '7' } });
        const { people } = await (await fetch(`${wallet.url}/api/start`)).json();
        const hana = await logInAs(wallet.url, people.find((one) => one.id === id));
        const profile = await hana.post('/api/profile', { reading: 'さとう はな', department: '人事部' });
        assert.deepEqual([profile.name, profile.language, profile.managed], ['佐藤 花', 'ja', true]);
        await assert.rejects(hana.post('/api/profile', { department: 'Board' }), { status: 409 });
        await patch(`/Users/${id}`, { op: 'replace', value: { displayName: '鈴木 花', [`${ENTERPRISE}:department`]: '総務部' } });
        assert.deepEqual([await search('鈴木'), (await account({ id })).department], [['鈴木 花'], '総務部']);
        assert.equal((await setActive({ id }, 'False')).active, false);
        await assert.rejects(hana.get('/api/profile'), { status: 403 });
    });

    step('a provisioned user shares one account with their login or import, also after a restart', async () => {
        await wallet.stop();
        await wallet.serve(['--issuer', provider.url, '--client', 'wallet', '--admins', 'coin-admins', '--auditors', 'guid-7']);
        const ann = await provision('ann');
        assert.equal(await logIn('ann'), ann.id);
        const benId = await logIn('ben');
        assert.equal((await provision('BEN')).id, benId);
        const [ivy] = await aoi.get('/api/users?find=ivy');
        assert.equal((await provision('ivy')).id, ivy.id);
        assert.equal((await account(ivy)).department, '営業部');
        for (const twin of [{ userName: 'ANN@example.com' }, employee('ann', { userName: 'ann2' })]) {
            assert.equal((await scim('POST', '/Users', twin)).scimType, 'uniqueness');
        }
        assert.equal((await setAddress(ivy, 'ann')).http, 409);
        await provider.logIn(wallet.url, CLAIMS.cognito('cat@example.com', false));
        assert.equal((await account(await provision('cat'))).emailVerified, true, 'an unverified login gets nothing');
    });

    step('filters and pages find users', async () => {
        const since = new Date(Date.parse((await provision('dan')).meta.lastModified)).toISOString();
        await until('the clock has advanced', () => Date.now() > Date.parse(since));
        const eve = await provision('eve', { title: 'Chef' });
        for (const filter of ['userName eq "EVE@example.com"', `externalId eq "${eve.externalId}"`, `id eq "${eve.id}"`,
            'emails[type eq "work"].value eq "eve@example.com"', `meta.lastModified gt "${since}"`,
            'active eq true and title co "he"']) {
            assert.deepEqual(await found('/Users', filter), [eve.id], filter);
        }
        assert.deepEqual(await found('/Users', 'userName eq "eve@example.com" and active eq false'), []);
        const all = await scim('GET', '/Users?startIndex=0&count=5000');
        const page = await scim('GET', '/Users?startIndex=3&count=2');
        assert.deepEqual([page.Resources, page.totalResults], [all.Resources.slice(2, 4), all.Resources.length]);
        for (const query of ['filter=userName', 'filter=shoe%20pr', 'count=x']) {
            assert.equal((await scim('GET', `/Users?${query}`)).http, 400);
        }
        assert.equal((await scim('GET', '/Users/%00')).http, 404);
    });

    step('a returning employee gets their coins back, and a successor does not', async () => {
        const fay = await provision('fay', { [ENTERPRISE]: { employeeNumber: '1' } });
        await logIn('fay');
        await fund(fay, '30.00');
        assert.equal((await scim('DELETE', `/Users/${fay.id}`)).http, 204);
        assert.equal((await scim('GET', `/Users/${fay.id}`)).http, 404);
        for (const subject of ['fay', 'fay again']) assert.equal((await tryLogIn('fay', subject)).status, 403);
        const returned = await provision('fay', { [ENTERPRISE]: { employeeNumber: '1' } });
        assert.equal(await logIn('fay', 'fay again'), fay.id);
        assert.equal((await account(fay)).balance, '30.00');
        // Entra ID renames and deactivates a deleted user, and sends DELETE only weeks later.
        await patch(`/Users/${returned.id}`, { op: 'replace', value: { userName: '0a21fay@example.com', active: false } });
        const third = await provision('fay', { [ENTERPRISE]: { employeeNumber: '1' } });
        assert.equal((await scim('DELETE', `/Users/${returned.id}`)).http, 404);
        assert.equal(await logIn('fay', 'fay again'), fay.id);
        await scim('DELETE', `/Users/${third.id}`);
        const successor = await provision('fay', { [ENTERPRISE]: { employeeNumber: '2' } });
        assert.equal(await logIn('fay', 'another fay'), successor.id);
        assert.deepEqual([(await account(successor)).balance, (await account(fay)).balance], ['0.00', '30.00']);
    });

    step("the company's setting decides about the balance of a leaver", async () => {
        const leaver = await provision('leaver');
        await fund(leaver, '20.00');
        await aoi.post('/api/admin/company', { leaverBalance: 'burn', leaverGraceDays: 0 });
        await setActive(leaver, false);
        await until('the balance is burned', async () => (await account(leaver)).balance === '0.00');
        await aoi.post('/api/admin/company', { leaverBalance: 'keep' });
    });

    step('an update does not enable an account that an administrator has disabled', async () => {
        const gus = await provision('gus');
        await aoi.post('/api/admin/user', { person: gus.id, active: false });
        assert.equal((await scim('PUT', `/Users/${gus.id}`, { ...gus, title: 'Cook' })).title, 'Cook');
        assert.equal((await account(gus)).active, false);
    });

    step('groups give and take roles, and the last administrator stays', async () => {
        const [hal, ida] = [await provision('hal'), await provision('ida')];
        const roles = async () => [(await account(hal)).role, (await account(ida)).role];
        const audit = await create('/Groups', { displayName: 'Audit', externalId: 'guid-7', members: [{ value: ida.id }] });
        admins = `/Groups/${(await create('/Groups', { displayName: 'coin-admins', members: [] })).id}`;
        assert.equal((await patch(admins, members('Add', hal, ida, { id: 'a nested group' }))).http, 204);
        assert.deepEqual(await roles(), ['admin', 'admin']);
        await patch(admins, members('Remove', ida));
        assert.deepEqual(await roles(), ['admin', 'auditor']);
        assert.deepEqual((await scim('GET', admins)).members.map(({ value }) => value), [hal.id]);
        assert.deepEqual(await found('/Groups', `id eq "${audit.id}" and members[value eq "${ida.id}"]`), [audit.id]);
        assert.deepEqual(await found('/Groups', `id eq "${audit.id}" and members eq "${hal.id}"`), []);
        for (const filter of ['members pr', 'members ne "x"', `members.value co "${ida.id.slice(1)}"`]) {
            assert.ok((await found('/Groups', filter)).includes(audit.id), filter);
        }
        assert.deepEqual(await found('/Users', `groups.value eq "${audit.id}"`), [ida.id]);
        await scim('DELETE', `/Groups/${audit.id}`);
        assert.deepEqual(await roles(), ['admin', 'user']);

        await wallet.sql(`UPDATE people SET role = 'user' WHERE id = '${aoi.id}'`);
        await wallet.sql(`UPDATE scim_tokens SET person = '${hal.id}'`);
        assert.equal((await setActive(hal, false)).http, 409);
        assert.equal((await scim('DELETE', `/Users/${hal.id}`)).http, 409);
        await patch(admins, members('replace', ida));
        await wallet.sql(`UPDATE people SET role = 'admin' WHERE id = '${aoi.id}'`);
        await wallet.sql(`UPDATE scim_tokens SET person = '${aoi.id}'`);
        assert.deepEqual(await roles(), ['admin', 'admin'], 'the successor has not logged in yet');
        await scim('PUT', admins, { displayName: 'coin-admins', members: [{ value: hal.id }, { value: ida.id }] });
        await patch(admins, { op: 'remove', path: `members[value eq "${hal.id}"]` }, members('Remove', ida));
        assert.deepEqual(await roles(), ['user', 'user']);
        await aoi.post('/api/admin/user', { person: kaze.id, role: 'admin' });
    });

    step('a changed address keeps the account, but does not hand coins to another login', async () => {
        const [jo, kim, lee] = [await provision('jo'), await provision('kim'), await provision('lee')];
        await setAddress(jo, 'joanna');
        assert.equal(await logIn('joanna'), jo.id);
        assert.equal((await aoi.post('/api/admin/import', { table: 'name,email\nJo,jo@example.com' })).created, 1);

        await fund(kim, '40.00');
        assert.equal((await setAddress(kim, 'kimberly')).http, 200);
        assert.equal((await tryLogIn('kimberly')).status, 403);
        assert.equal((await aoi.post('/api/admin/import', { table: 'name,email\nKim,kimberly@example.com' })).created, 0);
        const { id, kind, email } = await proposalFor(kim);
        assert.deepEqual([kind, email], ['address', 'kimberly@example.com']);
        await assert.rejects(aoi.post('/api/admin/user-changes/approve', { id }), { status: 403 });
        await kaze.post('/api/admin/user-changes/approve', { id });
        assert.equal(await logIn('kimberly'), kim.id);

        await logIn('lee');
        await setAddress(lee, 'not-lee');
        assert.equal((await account(lee)).email, 'not-lee@example.com');
        await setActive(lee, false);
        await setActive(lee, true);
        assert.equal((await tryLogIn('not-lee')).status, 403, 'a rehire does not open the account to that address');
    });

    step('with an approval limit, administrators and addresses need a second administrator', async () => {
        const [max, ned] = [await provision('max'), await provision('ned')];
        await Promise.all([logIn('max'), logIn('ned'), patch(admins, members('add', ned))]);
        const limit = await aoi.post('/api/admin/limit', { amount: '100' }, randomUUID());
        if (limit.state === 'proposed') await kaze.post('/api/admin/approve', { id: limit.id }, randomUUID());
        await patch(admins, members('add', max));
        assert.equal((await account(max)).role, 'user');
        const { id } = await proposalFor(max);
        await assert.rejects(aoi.post('/api/admin/user-changes/approve', { id }), { status: 403 });
        await patch(admins, members('remove', max));
        assert.equal(await proposalFor(max), undefined);

        await setActive(ned, false);
        await setActive(ned, 'True');
        assert.deepEqual([(await account(ned)).role, (await account(ned)).active], ['user', true]);
        await kaze.post('/api/admin/user-changes/approve', { id: (await proposalFor(ned)).id });
        assert.equal((await account(ned)).role, 'admin');

        await setAddress(max, 'maxine');
        assert.deepEqual([(await account(max)).email, (await proposalFor(max)).kind], ['max@example.com', 'address']);
        assert.equal(await logIn('maxine', 'max'), max.id);
        assert.deepEqual([(await account(max)).email, await proposalFor(max)], ['maxine@example.com', undefined]);
    });

    /** Stores many users in one group, checks that the lists are complete, and reports their times. */
    async function listManyUsers(t) {
        const ids = Array.from({ length: options.users }, (_, i) => `many${i}`);
        const insert = (table, values) => wallet.sql(`INSERT INTO ${table} WITH RECURSIVE n(i) AS
            (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i + 1 < ${options.users}) SELECT ${values} FROM n`);
        const [ID, EMAIL] = ["'many' || i", "'user' || i || '@example.com'"];
        await insert(`people(id, issuer, subject, name, email, role, active, address, sealed_key, nonce, created_ms,
            sort_key, department)`, `${ID}, 'employees', ${EMAIL}, ${ID}, ${EMAIL}, 'user', 1, ${ID}, '', 0, i, '0', 'Team ' || (i % 300)`);
        await insert('user_emails', `${EMAIL}, ${ID}, 'current'`);
        await insert('scim_emails', `${EMAIL}, ${ID}`);
        await insert('scim_users', `${ID}, ${EMAIL}, ${ID}, '{"userName":"' || ${EMAIL} || '","displayName":"user' || i
            || '","emails":[{"value":"' || ${EMAIL} || '"}]}', i, i, ${ID}, 1, 'user'`);
        const timed = async (label, request) => {
            const start = performance.now();
            const result = await request();
            t.diagnostic(`${label}: ${Math.round(performance.now() - start)} ms`);
            return result;
        };
        const get = (path) => timed(path, () => scim('GET', path));
        const { id } = await timed('create the group', () =>
            create('/Groups', { displayName: 'All', members: ids.map((value) => ({ value })) }));
        const joiner = await timed('create a user', () => provision('joiner'));
        await timed('delete a user', () => scim('DELETE', `/Users/${joiner.id}`));
        assert.equal((await get(`/Users?startIndex=${options.users - 100}&count=100`)).itemsPerPage, 100);
        for (const filter of ['userName eq "user7@example.com"', 'emails.value eq "user7@example.com"', 'displayName eq "user7"']) {
            assert.equal((await get(`/Users?filter=${filter}`)).totalResults, 1);
        }
        assert.equal((await get(`/Groups?excludedAttributes=members&filter=members eq "${ids[7]}"`)).totalResults, 1);
        await timed('remove a member', () => patch(`/Groups/${id}`, members('remove', { id: ids[7] })));
        assert.equal((await get(`/Groups/${id}`)).members.length, options.users - 1);
        for (const path of ['/api/departments?find=299', '/api/admin/scim']) await timed(path, () => aoi.get(path));
    }
    if (options.users > 0) step('lists are complete with many users in one group', listManyUsers);

    step('disabling SCIM revokes the token and keeps the accounts', async () => {
        const [id] = await found('/Users', 'userName eq "ann@example.com"');
        await aoi.post('/api/admin/scim/disable', {});
        assert.equal((await scim('GET', '/Users')).http, 401);
        const { active, managed } = await account({ id });
        assert.deepEqual([active, managed, (await aoi.get('/api/admin/scim')).enabled], [true, false, false]);
    });
});
