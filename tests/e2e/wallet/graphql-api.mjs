// Tests that the GraphQL API of deploy/aws/wallet covers the wallet's HTTP API. It runs every query and mutation against
// a real wallet and compares the responses with the schema. aws/wallet-stack.mjs tests the deployment on an emulator.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { findBreakingChanges, isObjectType } from 'graphql';
import { ROOT, parseOptions, run, until } from '../support/lib.mjs';
import { independentStep, step, suite, teardown } from '../support/suite.mjs';
import { RESOLVER_TEXT, SCHEMA_TEXT, graphqlClient, operations, parseSchema, schema, used } from '../support/wallet/graphql.mjs';
import { CLAIMS, Provider } from '../support/wallet/provider.mjs';
import { Wallet } from '../support/wallet/wallet.mjs';

const wallet = await Wallet.start({ ...parseOptions({ postgres: false }), fileKeys: true, blockTime: 1 });
const provider = await Provider.start();
// The mail server and the receiver of webhooks. It closes every connection.
const receiver = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
await once(receiver, 'listening');
const receiverAddress = `127.0.0.1:${receiver.address().port}`;

/** Repeats a mutation with one idempotency key until it has finished, checks its state and returns the result. */
async function finish(mutation, args = {}, state = 'done') {
    const key = randomUUID();
    const result = await until('the mutation finishes', async () => {
        const response = await mutation({ once: key, ...args }).catch((error) => {
            if (error.errorInfo?.code === 'CHAIN_UNAVAILABLE') throw error;
            return { state: error.stack };
        });
        return response.state !== 'sending' && response;
    });
    assert.equal(result.state, state, result.failure ?? result.state);
    return result;
}

async function logIn(name, groups, headers = {}) {
    const token = provider.token(CLAIMS.keycloak(name, `${name.toLowerCase()}@graphql.example`, groups));
    const client = graphqlClient(wallet.url, { authorization: token, ...headers });
    return { ...client, id: (await client.me()).person.id };
}

await suite("the wallet's GraphQL API", async () => {
    teardown(async (failed) => {
        provider.stop();
        receiver.close();
        await wallet.end(failed);
    });
    await wallet.stop();
    await wallet.serve(['--issuer', provider.url, '--client', 'wallet', '--admins', 'office',
        '--smtp-url', `smtp://${receiverAddress}`, '--smtp-from', 'coin@graphql.example', '--webhooks-allow-private']);
    const [admin, approver, ann, ben, cat] = [await logIn('Ada', ['office']), await logIn('Abe', ['office']),
        await logIn('Ann', []), await logIn('Ben', []), await logIn('Cat', [])];
    const isAlias = (name) => operations[name].description.startsWith('Deprecated alias');

    independentStep('the schema accepts every query that a released one did', () => {
        const released = parseSchema(readFileSync(join(import.meta.dirname, 'released-schema.graphql'), 'utf8'));
        assert.deepEqual(findBreakingChanges(released, schema), []);
    });

    independentStep('the template has a resolver for each operation and stays within the quotas of AWS', async () => {
        const { stdout: template } = await run(process.execPath, [join(ROOT, 'deploy/aws/wallet/pack.mjs')]);
        assert.deepEqual([...template.matchAll(/FieldName: (\w+)/g)].map(([, name]) => name), Object.keys(operations));
        assert.ok(template.match(/Type: "?AWS::/g).length <= 500, 'CloudFormation allows 500 resources');
        assert.ok(Buffer.byteLength(SCHEMA_TEXT) <= 1_000_000, 'AppSync allows a schema of 1 MB');
        assert.ok(Buffer.byteLength(RESOLVER_TEXT) <= 32_000, 'AppSync allows 32 kB of code');
    });

    step('coins and payroll', async () => {
        assert.equal((await ann.start()).logIn, 'openid');
        await finish(admin.mint, { person: ann.id, amount: '110' });
        await finish(admin.burn, { person: ann.id, amount: '10' });
        await finish(admin.pause);
        await finish(admin.resume);
        await finish(admin.beginPeriod);
        await assert.rejects(finish(admin.grantAllowances, { people: null, amount: '50' }), /must be an array/);
        await finish(admin.grantAllowances, { people: [ann.id, ben.id, cat.id], amount: '50' });
        const { id } = await finish(ann.pay, { to: ben.id, amount: '1', message: 'Tea' });
        assert.equal((await ben.payment({ id })).message, 'Tea');
        await finish(ann.giveBonus, { to: ben.id, amount: '1', message: 'Thanks' });
        const table = 'email,amount\nben@graphql.example,5';
        const { upload } = await admin.uploadPayroll({ name: 'May', table });
        await admin.confirmPayroll({ name: 'May', upload });
        await until('the batch is paid', async () => (await admin.payrolls({ name: 'May' }))[0].state === 'done');
        assert.equal((await admin.payroll({ name: 'May' })).paid, '5.00');
        await finish(admin.payWages, { table: 'email,amount\ncat@graphql.example,6' });
        assert.ok((await admin.audit()).accounts.length > 0);
        assert.equal((await ann.status()).ledger, true);
    });

    step('the company, profiles and provisioning', async () => {
        await admin.changeCompany({ coinName: 'Star', values: ['care\tCare\t思いやり'] });
        assert.equal((await ann.company()).values[0].nameJa, '思いやり');
        await ann.changeProfile({ reading: 'あん', language: 'ja' });
        assert.equal((await admin.changeUser({ person: ann.id, department: 'Robotics' })).department, 'Robotics');
        assert.equal((await ben.profile({ person: ann.id })).reading, 'あん');
        assert.equal((await ben.departments({ find: 'Robot', limit: 1 })).items[0].users, 1);
        assert.equal((await ben.users({ find: 'ann@graphql' }))[0].department, 'Robotics');
        assert.equal((await admin.userDetails({ person: ann.id })).balance, '99.00');
        await admin.createScimToken();
        assert.equal((await admin.scim()).createdBy.id, admin.id);
        await admin.disableScim();
        const claims = { sub: 'twin', name: 'Dan', email: 'dan@graphql.example', email_verified: false };
        const { person: twin } = await graphqlClient(wallet.url, { authorization: provider.token(claims) }).me();
        assert.equal((await admin.importPeople({ table: 'name,email\nDan,dan@graphql.example' })).created, 1);
        const dan = (await admin.allUsers({ find: 'dan@graphql' })).find(({ id }) => id !== twin.id);
        assert.ok((await admin.duplicates()).some(({ email }) => email === dan.email));
        const { id } = await admin.mergeUsers({ duplicate: twin.id, into: dan.id });
        assert.equal((await approver.userChanges())[0].into.id, dan.id);
        await approver.approveUserChange({ id });
        await admin.withdrawUserChange({ id: (await admin.mergeUsers({ duplicate: cat.id, into: dan.id })).id });
        await wallet.chat({ user_id: 'UANN', user_name: 'ann', command: '/sun', trigger_id: 'link',
            text: `link ${(await ann.chatCode()).code}` }, 'chat secret');
        await ann.unlinkChat({ account: await until('the chat is linked', async () => (await ann.chatLinks())[0].account) });
    });

    let post;
    step('posts, moderation and statistics', async () => {
        const { id } = await finish(ann.createPost, { to: [ben.id, cat.id], amount: '2', value: 'care', message: 'Great' });
        await finish(ben.react, { post: id, emoji: '🎉', amount: '1' });
        await cat.react({ post: id, emoji: '👏' });
        await cat.unreact({ post: id, emoji: '👏' });
        [post] = (await cat.posts({ filter: 'me', limit: 1 })).items;
        assert.deepEqual([post.id, post.to.length, post.reactions[0].emoji], [id, 2, '🎉']);
        assert.equal((await ann.recognition({ person: cat.id })).values[0].value, 'care');
        assert.equal((await admin.overview({ months: 2 })).months.length, 2);
        assert.ok((await ben.feed()).some((entry) => entry.post === id));
        assert.equal((await ben.history({ kind: 'transfer' }))[0].message, 'Tea');
        assert.equal((await admin.userHistory({ user: ben.id, kind: 'transfer' }))[0].message, '');
        await cat.reportPost({ post: id, reason: 'Rude' });
        assert.equal((await admin.reports({ state: 'open' })).items.find((one) => one.post.id === id).reports[0].reason, 'Rude');
        await admin.dismissReports({ post: id });
        await admin.hidePost({ post: id, hidden: true, reason: 'Rude' });
        assert.equal((await admin.post({ id })).hidden, true);
    });

    step('rewards and payment requests', async () => {
        const reward = await admin.saveReward({ once: null, name: 'Mug', price: '3', stock: '2', active: true });
        const unlimited = await admin.saveReward({ name: 'Nap', price: '1', active: false });
        assert.equal((await admin.allRewards({ limit: 100 })).items.find(({ id }) => id === unlimited.id).stock, null);
        const { id } = await finish(ann.redeem, { reward: reward.id, price: reward.price });
        assert.equal((await ann.rewards({ limit: 100 })).items.find((one) => one.id === reward.id).stock, 1);
        await admin.fulfillRedemption({ id });
        assert.equal((await admin.allRedemptions({ status: 'fulfilled', limit: 1 })).items[0].id, id);
        await finish(admin.refundRedemption, { id, reason: 'Broken' });
        assert.equal((await ann.redemptions()).items[0].status, 'refunded');
        const request = await ben.requestPayment({ amount: '2', payer: ann.id, reusable: true });
        assert.equal((await ann.paymentRequests({ role: 'payer' })).items[0].id, request.id);
        await finish(ann.payRequest, { id: request.id });
        assert.equal((await ben.paymentRequest({ id: request.id })).timesPaid, 1);
        assert.equal((await ben.cancelRequest({ id: request.id })).status, 'canceled');
    });

    step('allowances, reversals and approvals', async () => {
        const [transaction] = post.transactions;
        assert.equal((await admin.reversal({ transaction })).possible, true);
        await finish(admin.reverse, { transactions: [transaction], reason: 'Mistake' });
        assert.equal((await admin.allowancePreview({ user: ann.id, amount: '7' })).total, '7.00');
        await finish(admin.setAllowanceOverride, { user: ann.id, amount: '7' });
        await finish(admin.setAllowanceOverride, { department: 'Robotics', amount: '6' });
        assert.ok((await admin.allowanceOverrides()).items.some(({ user }) => user?.id === ann.id));
        await finish(admin.setAllowanceSchedule, { interval: 'monthly', amount: '5' });
        assert.deepEqual([(await admin.allowanceSchedule()).amount, (await ann.allowance()).amount], ['5.00', '7.00']);
        await admin.setLimit({ amount: '1' });
        assert.equal((await admin.limitUsage()).limit, '1.00');
        const first = await finish(admin.setAllowanceSchedule, { interval: 'weekly', amount: '900' }, 'proposed');
        assert.equal((await approver.proposals())[0].details.interval, 'weekly');
        await admin.withdraw({ id: first.id });
        const reward = await admin.saveReward({ name: 'Pen', price: '2' });
        const redemption = await finish(ann.redeem, { reward: reward.id, price: reward.price });
        await admin.fulfillRedemption({ id: redemption.id });
        await assert.rejects(admin.refundRedemption({ once: randomUUID(), id: redemption.id, reason: 'Lost' }), { errorType: 'Proposed' });
        const { id } = await finish(admin.mint, { person: ben.id, amount: '9' }, 'proposed');
        assert.equal((await approver.approve({ id })).kind, 'mint');
        assert.equal((await admin.auditEvents({ limit: '1' }))[0].step, 'approved');
    });

    step('notifications and integrations', async () => {
        await until('Ben is notified', async () => (await ben.notifications()).items.some(({ actor }) => actor?.id === ann.id));
        await ben.markNotificationsRead();
        assert.ok((await ben.notifications()).items.some(({ read }) => read));
        await ben.changeNotificationSettings({ email: false });
        assert.equal((await ben.notificationSettings()).email, false);
        await admin.changeIntegrations({ slackChannel: '' });
        assert.equal((await admin.integrations()).email.from, 'coin@graphql.example');
        assert.equal((await admin.sendTestEmail()).to, 'ada@graphql.example');
        assert.ok((await admin.slackManifest()).display_information);
        const { id, secret } = await admin.createWebhook({ url: `http://${receiverAddress}/`, events: ['bonus'] });
        assert.deepEqual([typeof secret, (await admin.webhooks()).items[0].secret], ['string', null]);
        await admin.deleteWebhook({ id });
    });

    step('an error has its code and the requested language', async () => {
        const japanese = await logIn('Ben', [], { 'otento-language': 'ja' });
        await assert.rejects(japanese.audit(), { message: /権限/, errorInfo: { code: 'PERMISSION_DENIED' } });
        assert.ok((await admin.rejections()).length > 0);
    });

    step('the steps have run every operation and received every type', () => {
        const roots = [schema.getQueryType(), schema.getMutationType(), schema.getSubscriptionType()];
        const types = Object.values(schema.getTypeMap())
            .filter((type) => isObjectType(type) && !type.name.startsWith('__') && !roots.includes(type));
        const names = [...Object.keys(operations).filter((name) => !isAlias(name)), ...types.map(({ name }) => name)];
        assert.deepEqual(names.filter((name) => !used.has(name)), []);
    });
});
