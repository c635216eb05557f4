// Tests with Schemathesis that no request causes a server error or a response that differs from /openapi.json.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { built, runClient } from '../languages/built.mjs';
import { parseOptions, until } from '../support/lib.mjs';
import { step, suite, teardown } from '../support/suite.mjs';
import { Wallet } from '../support/wallet/wallet.mjs';

/** The event stream never ends, and a logout would end the test's session. */
const EXCLUDED = ['live', 'logOut'];
const CHECKS = 'not_a_server_error,status_code_conformance,content_type_conformance,response_schema_conformance';
const PNG = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==';

const { otento, seed, examples } = parseOptions({ seed: 1, examples: 10 });
const schemathesis = built('openapi/bin/schemathesis');
// The receiver of all webhooks. It closes every connection.
const receiver = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
await once(receiver, 'listening');
const receiverUrl = `http://127.0.0.1:${receiver.address().port}/`;
const wallet = await Wallet.start({ otento, fileKeys: true, flags: ['--webhooks-allow-private'] });

/** Repeats a request with one idempotency key until it has finished, and returns the result. */
function finish(user, path, body) {
    const key = randomUUID();
    return until(`${path} finishes`, async () => {
        const result = await user.post(path, body, key);
        return result.state !== 'sending' && result;
    });
}

/** Creates some objects, and returns the fields of a valid request by operation. */
async function createData(admin, user) {
    const [amount, person, message] = ['1', user.id, 'Thanks'];
    await finish(admin, '/api/admin/mint', { person: admin.id, amount: '1000' });
    const payment = await finish(admin, '/api/payments', { to: person, amount });
    const { id: post } = await finish(user, '/api/posts', { to: [admin.id], amount, message });
    await until('the post is indexed', () => admin.post('/api/posts/report', { post, reason: 'Rude' }));
    const reward = await admin.post('/api/admin/rewards', { name: 'Mug', price: amount, picture: PNG });
    const redemption = await finish(admin, '/api/redemptions', { reward: reward.id, price: amount });
    const request = await user.post('/api/requests', { amount, reusable: true });
    const table = 'name,email,amount\nIvy,ivy@openapi.example,1';
    await admin.post('/api/admin/import', { table });
    const { upload } = await admin.post('/api/admin/payrolls/upload', { name: 'May', table });
    return Object.fromEntries(Object.entries({
        'pay giveBonus': { to: person, amount, message },
        createPost: { to: [person], amount, message, value: null },
        'mint burn': { person, amount },
        'grantAllowances setAllowanceSchedule requestPayment': { amount: '100' },
        'setAllowanceOverride allowancePreview': { user: person, amount },
        'userDetails profile recognition logIn': { person },
        'changeUser changePerson': { person: (await wallet.person('Daichi')).id },
        userHistory: { user: person },
        payment: { id: payment.id },
        reversal: { transaction: payment.transaction },
        reverse: { transactions: [payment.transaction], reason: 'Mistake' },
        post: { id: post },
        'react unreact': { post, emoji: '🎉' },
        'reportPost hidePost dismissReports': { post },
        saveReward: { name: 'Pen', price: amount },
        redeem: { reward: reward.id, price: amount },
        'fulfillRedemption refundRedemption': { id: redemption.id },
        exportRedemptions: { month: new Date().toISOString().slice(0, 7) },
        image: { id: new URL(reward.picture, wallet.url).searchParams.get('id') },
        'paymentRequest payRequest cancelRequest': { id: request.id },
        'importPeople payWages uploadPayroll': { table, file: null, encoding: null, sheet: null },
        'payroll exportPayroll': { name: 'May' },
        confirmPayroll: { name: 'May', upload },
        createToken: { scopes: ['read'] },
        createWebhook: { events: ['bonus'] },
    }).flatMap(([names, fields]) => names.split(' ').map((name) => [name, fields])));
}

await suite("the wallet's responses match its OpenAPI document", () => {
    teardown((failed) => {
        receiver.close();
        return wallet.end(failed);
    });

    step('Schemathesis finds no fault', async (t) => {
        const [admin, user] = [await wallet.person('Aoi'), await wallet.person('Chidori')];
        const valid = await createData(admin, user);
        const document = await (await fetch(`${wallet.url}/openapi.json`)).text();
        writeFileSync(join(wallet.dir, 'openapi.json'), document);
        // Schemathesis has no telemetry, and writes reports only with --report.
        await runClient([schemathesis, 'run', 'openapi.json', '--url', wallet.url, '--checks', CHECKS, '--max-redirects', '0',
            '--header', `Cookie: ${admin.cookie}`, '--header', `Otento-Csrf: ${admin.csrf}`, '--generation-with-security-parameters', 'false',
            '--phases', 'coverage,fuzzing', '--seed', String(seed), '--max-examples', String(examples), '--generation-database', 'none',
            '--suppress-health-check', 'all', '--no-shrink', '--request-timeout', '60', '--no-color',
            ...EXCLUDED.flatMap((name) => ['--exclude-operation-id', name])], wallet.dir, {
            SCHEMATHESIS_HOOKS: join(import.meta.dirname, '../languages/openapi/hooks.py'), PYTHONDONTWRITEBYTECODE: '1', no_proxy: '*',
            VALID_FIELDS: JSON.stringify(valid), RECEIVER_URL: receiverUrl, KEPT_USERS: `${admin.id} ${user.id}`,
        });
        assert.equal((await admin.get('/api/me')).person.role, 'admin', 'the session has lasted');
        assert.deepEqual((await admin.get('/api/admin/webhooks')).items.filter(({ url }) => url !== receiverUrl), []);
        const succeeded = new Set(readFileSync(join(wallet.dir, 'succeeded'), 'utf8').split('\n'));
        const names = Object.values(JSON.parse(document).paths).flatMap(Object.values).map(({ operationId }) => operationId);
        const rejected = names.filter((name) => !succeeded.has(name));
        t.diagnostic(`operations without a successful response: ${rejected.join(' ')}`);
        assert.ok(rejected.length < names.length / 3, 'most operations have succeeded');
    });
});
