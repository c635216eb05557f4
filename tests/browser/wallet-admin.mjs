// Tests the wallet's administration pages in Chromium against a real wallet. One administrator works on a desktop in
// English. A colleague, who is an auditor at first and then a second administrator, works on a phone in Japanese.
// wallet-admin-pictures.mjs checks every page in both widths.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { parseOptions, until } from '../e2e/support/lib.mjs';
import { onFailure, step, suite, teardown } from '../e2e/support/suite.mjs';
import { Wallet } from '../e2e/support/wallet/wallet.mjs';
import { chooseFile, confirmPlan, inspectLoaded, openAs } from './wallet-admin-lib.mjs';
import { launch, pagesOf } from './wallet-window.mjs';

const options = parseOptions({ 'served-by': '' });
const wallet = await Wallet.start({ ...options, fileKeys: true });
let aoi, chidori, daichi, emi;
let desk, phone, page, dialog;

const button = (name, within = page) => within.getByRole('button', { name, exact: true });
const row = (name, within = page) => within.getByRole('row', { name });
const post = (text) => page.getByRole('article').filter({ hasText: text });
const field = (label) => dialog.getByLabel(label, { exact: true });
const toGive = async (user) => Number((await user.get('/api/me')).toGiveAway);
const latestEvent = async () => (await aoi.get('/api/audit/events?limit=1'))[0];

/** Submits the dialog's form, checks that the plan shows each of `texts`, and confirms it. */
async function reviewAndConfirm(texts, label) {
    await button('Review', dialog).click();
    await confirmPlan(page, texts, label);
}

async function pick(label, typed, option) {
    await dialog.getByRole('combobox', { name: label }).fill(typed);
    await dialog.getByRole('option', { name: option }).click();
}

/** Clicks a button that saves a file, and returns the file's text. */
async function downloaded(trigger) {
    const [file] = await Promise.all([page.waitForEvent('download'), trigger.click()]);
    return readFileSync(await file.path(), 'utf8');
}

/** Repeats a request that moves coins until it is done. */
const settle = (user, path, body, key) => until(`${key} is done`, async () => {
    const result = await user.post(path, body, key);
    return result.state === 'done' && result;
});

function userSteps() {
    step('an administrator finds a user and mints coins; an ambiguous amount is rejected, and a double click mints once', async () => {
        await page.getByRole('link', { name: 'Administration' }).click();
        await page.getByRole('link', { name: 'Users', exact: true }).click();
        await row(/Botan/).waitFor();
        await page.getByLabel('Find users').fill('Emi');
        await row(/Botan/).waitFor({ state: 'detached' });
        await page.getByRole('link', { name: /Emi/ }).click();
        await button('Mint coins').click();
        await field('Amount').fill('1.000');
        await button('Review', dialog).click();
        await dialog.getByText('is ambiguous').waitFor();
        await field('Amount').fill('５');
        await button('Review', dialog).dblclick();
        await dialog.getByText('1,000 SUN → 1,005 SUN').waitFor();
        await inspectLoaded(desk, 'plan');
        assert.equal(await emi.balance(), 1000, 'a review changes nothing');
        await button('Mint 5 SUN', dialog).dblclick();
        await row(/Minted.*\+5\sSUN/).waitFor();
        assert.equal(await emi.balance(), 1005);
    });

    step("coins are taken only from the user who is shown, once despite a proxy's error, and the user sees why", async () => {
        await button('Burn coins').click();
        await field('Amount').fill('1');
        await desk.go(`admin/users/${daichi.id}`);
        await page.getByRole('heading', { name: /Daichi/ }).waitFor();
        assert.equal(await dialog.count(), 0, "another user's page closes the dialog");
        await page.route('**/api/admin/burn', async (route) => {
            await route.fetch();
            await route.fulfill({ status: 502, body: '<h1>Proxy error</h1>' });
        }, { times: 1 });
        await button('Burn coins').click();
        await field('Amount').fill('77');
        await field('Message').fill('paid in <b>error');
        await reviewAndConfirm([/Daichi/, 'paid in <b>error', 'Not needed'], 'Burn 77 SUN');
        assert.deepEqual([await daichi.balance(), await emi.balance()], [923, 1005]);
        const [entry] = await daichi.get('/api/history');
        assert.deepEqual([entry.type, entry.message], ['burn', 'paid in <b>error']);
    });

    step('a payment is reversed from the history, which does not show its private message', async () => {
        await settle(chidori, '/api/payments', { to: emi.id, amount: '40', message: 'a secret' }, 'lunch');
        await desk.go(`admin/users/${emi.id}`);
        await button('Reverse', row(/Received a payment/)).click();
        await field('Reason').fill('wrong colleague');
        await reviewAndConfirm([/Chidori/, /Emi/, 'go back to the sender'], 'Reverse 40 SUN');
        await row(/Received a payment Reversed/).waitFor();
        assert.deepEqual([await chidori.balance(), await emi.balance()], [1000, 1005]);
        assert.equal(await page.getByText('a secret').count(), 0);
        assert.equal(await button('Reverse').count(), 0, 'neither the payment nor its reversal can be reversed again');
    });

    step("a user's department and role change, and an account is disabled and enabled", async () => {
        await button('Change department').click();
        await field('Department').fill('Sales & <Co>');
        await button('Save', dialog).click();
        await page.getByText('Sales & <Co>', { exact: true }).waitFor();
        await desk.go(`admin/users/${daichi.id}`);
        await page.getByRole('heading', { name: /Daichi/ }).waitFor();
        await button('Change role').click();
        await dialog.getByRole('radio', { name: 'Auditor' }).check();
        await reviewAndConfirm(['Member → Auditor'], 'Change role');
        await desk.go(`admin/users/${wallet.start.people.find(({ name }) => name.startsWith('Lila')).id}`);
        await page.getByRole('heading', { name: /Lila/ }).waitFor();
        await button('Disable account').click();
        await confirmPlan(page, [/Lila/, '1,000 SUN stays in the account'], 'Disable account');
        assert.deepEqual(await aoi.get('/api/users?find=Lila'), []);
        await button('Enable account').click();
        await confirmPlan(page, [/Lila/], 'Enable account');
        assert.equal((await aoi.get('/api/users?find=Lila')).length, 1);
    });

    step('a Windows-1252 file is imported, users have pages, and namesakes can be told apart and merged', async () => {
        await desk.go('admin/users');
        await button('Import users').click();
        const others = Array.from({ length: 30 }, (_, i) => `Zed ${i + 10};z${i}@example.com\r\n`).join('');
        await chooseFile(dialog, `Name;E-Mail\r\nRenée Côté;rc1@example.com\r\nRenée Côté;rc2@example.com\r\n${others}`);
        await button('Import', dialog).click();
        await page.getByText('New users: 32').waitFor();
        await row(/Renée Côté rc2@/).waitFor();
        assert.equal(await row(/Zed 39/).count(), 0);
        await button('Show more').click();
        await row(/Zed 39/).waitFor();
        await button('Merge accounts').click();
        await pick('Account to close', 'Renée', /Renée Côté.*rc2@/);
        await pick('Account to keep', 'Renée', /Renée Côté.*rc1@/);
        await button('Review', dialog).click();
        await dialog.getByText('Coins to move').waitFor();
        assert.match(await dialog.innerText(), /Account to close[^]*rc2@[^]*Account to keep[^]*rc1@/);
        await confirmPlan(page, ['Needs a second administrator'], 'Request approval');
        await page.getByRole('link', { name: 'Approvals 1' }).click();
        await page.getByText(/Merge Renée Côté \(rc2@example.com\) \w+ into/).waitFor();
        assert.equal(await button('Approve').count(), 0, 'the proposer cannot approve');
    });
}

function coinSteps() {
    step('allowances are scheduled, overridden and set by hand, and a canceled question changes nothing', async () => {
        await desk.go('admin/allowances');
        await button('Set up a schedule').click();
        await field('Allowance per user').fill('100');
        await reviewAndConfirm(['44 people', '4,400 SUN'], 'Turn on schedule');
        await page.getByText('Next renewal', { exact: true }).waitFor();
        await until('everyone has an allowance', async () => (await aoi.get('/api/admin/allowance-schedule')).pending === 0);
        await button('Add override').click();
        await field('Department').fill('Sales & <Co>');
        await field('Allowance per user').fill('250');
        await reviewAndConfirm(['1 person'], 'Save override');
        await page.getByText('4,550').waitFor();
        await inspectLoaded(desk, 'allowances');
        await button('Remove Sales & <Co>').click();
        await confirmPlan(page, ['Sales & <Co>'], 'Remove override');
        await page.getByText('No overrides').waitFor();
        await button('Set allowances').click();
        await dialog.getByRole('radio', { name: 'Selected users' }).check();
        await pick('Users', 'Emi', /Emi/);
        await field('Allowance per user').fill('150');
        await reviewAndConfirm([/Emi/], 'Set allowances');
        await button('Expire allowances').click();
        await confirmPlan(page, ['All unused allowances expire now'], 'Cancel');
        assert.equal((await latestEvent()).action, 'grant');
        assert.deepEqual([await toGive(emi), await toGive(chidori)], [150, 100]);
    });

    step('reported posts are hidden, restored and dismissed, and a bonus is reversed for all its recipients', async () => {
        const thank = (message, to) => settle(emi, '/api/posts', { to, amount: '10', value: 'help', message }, message);
        for (const message of ['rude <i>words', 'harmless']) {
            const { id } = await thank(message, [chidori.id]);
            await until('the post is reported', () => daichi.post('/api/posts/report', { post: id, reason: 'unkind' }));
        }
        await thank('by mistake', [chidori.id, daichi.id]);
        await until('the feed has the posts', async () => (await emi.get('/api/posts')).items.length === 3);
        await desk.go('admin/moderation');
        await button('Hide', post('rude <i>words')).click();
        await field('Reason').fill('against our rules');
        await reviewAndConfirm(['rude <i>words', 'against our rules'], 'Hide post');
        assert.equal((await emi.get('/api/posts')).items.length, 2);
        await button('Dismiss', post('harmless')).click();
        await confirmPlan(page, ['harmless'], 'Dismiss reports');
        await page.getByText('No open reports').waitFor();
        await page.getByRole('link', { name: 'Resolved' }).click();
        await page.getByText('Reason: against our rules').waitFor();
        await inspectLoaded(desk, 'moderation');
        await button('Restore').click();
        await confirmPlan(page, ['rude <i>words'], 'Restore post');
        await page.getByRole('link', { name: 'Recent posts' }).click();
        await button('Reverse', post('by mistake')).click();
        await post('rude <i>words').waitFor({ state: 'attached' });
        await field('Reason').fill('sent twice');
        await reviewAndConfirm([/Chidori/, /Daichi/], 'Reverse 20 SUN');
        await post('by mistake').getByText('Reversed').waitFor();
        assert.deepEqual([await chidori.balance(), await daichi.balance()], [1020, 923]);
    });

    step('a reward is added and edited, and its redemptions are fulfilled, refunded and exported', async () => {
        await desk.go('admin/rewards');
        await button('Add reward').click();
        for (const [label, value] of [['Name', 'Lunch'], ['Price', '30'], ['Stock', '5']]) await field(label).fill(value);
        await button('Save', dialog).click();
        await button('Edit Lunch').click();
        const [{ id: reward }] = (await emi.get('/api/rewards')).items;
        for (const user of [emi, chidori]) await settle(user, '/api/redemptions', { reward, price: '30' }, 'redemption');
        await field('Description').fill('At the cafeteria');
        await button('Save', dialog).click();
        // Saving the form does not put back the two that users redeemed while it was open.
        await row(/At the cafeteria 30\sSUN 3 Available/).waitFor();
        await page.getByRole('link', { name: 'Redemptions' }).click();
        await button('Fulfill', row(/Emi/)).click();
        await confirmPlan(page, [/Emi/, 'Lunch'], 'Mark as fulfilled');
        await button('Refund', row(/Chidori/)).click();
        await field('Reason').fill('closed today');
        await reviewAndConfirm([/Chidori/], 'Refund 30 SUN');
        await page.getByText('Nothing to fulfill').waitFor();
        assert.deepEqual([await chidori.balance(), await emi.balance()], [1020, 975]);
        await button('Monthly export').click();
        // A month may have ended since the redemptions.
        const [{ atMs }] = (await emi.get('/api/redemptions')).items;
        await field('Month').selectOption(new Date(atMs).toISOString().slice(0, 7));
        assert.match(await downloaded(button('Export as CSV', dialog)), /Emi.*Lunch/);
    });

    step('a payroll is previewed, corrected and confirmed, and a saved copy pays no one again', async () => {
        const upload = async (text) => {
            await chooseFile(dialog, text);
            await button('Preview', dialog).click();
            await dialog.waitFor({ state: 'detached' });
        };
        await desk.go('payroll');
        await button('New payroll').click();
        await field('Batch name').fill('2027-01 <wages> & more');
        await upload('email,amount\nz0@example.com,300\n\nnobody@example.com,1\n');
        await row(/nobody@example.com 4 .*no active user/i).waitFor();
        await inspectLoaded(desk, 'payroll-problems');
        await button('Upload a corrected file').click();
        await upload('email,amount\nz0@example.com,300\nz1@example.com,1\n');
        await button('Pay now').click();
        assert.equal((await aoi.get('/api/admin/payrolls'))[0].state, 'ready', 'choosing a file pays nothing');
        await confirmPlan(page, ['2 people'], 'Pay 301 SUN');
        await page.getByText('Complete').waitFor();
        await button('Upload a corrected file').click();
        await upload('email,amount\r\nz1@example.com,2\r\nz0@example.com,300\r\n');
        await page.getByText('Already paid 1 SUN').waitFor();
        assert.equal(await button('Pay now').count(), 0);
        assert.match(await downloaded(button('Export as CSV')), /z1@example.com/);
    });
}

function reviewSteps() {
    step('the overview draws charts that have tables, and a page that fails to load can be retried', async () => {
        await page.route('**/api/admin/overview?*', (route) => route.fulfill({ status: 502, body: '' }), { times: 1 });
        await desk.go('admin/overview');
        await button('Try again').click();
        await page.getByRole('link', { name: /Proposal awaits approval/ }).waitFor();
        await page.waitForFunction(() => {
            // Chromium logs a warning if one canvas is read repeatedly, so each check reads a copy.
            const isDrawn = (canvas) => {
                const copy = new globalThis.OffscreenCanvas(canvas.width, canvas.height).getContext('2d', { willReadFrequently: true });
                copy.drawImage(canvas, 0, 0);
                return copy.getImageData(0, 0, canvas.width, canvas.height).data.some(Boolean);
            };
            return [...globalThis.document.querySelectorAll('canvas')].filter(isDrawn).length === 4;
        });
        await button('Show as a table: Thanks by department').click();
        await row('Sales & <Co> 100% 2 20 SUN').waitFor();
        await inspectLoaded(desk, 'overview');
    });

    step('the audit log is searched and exported, and shows balances and rejected requests', async () => {
        await assert.rejects(emi.get('/api/admin/users'), { status: 403 });
        await until('the rejection is recorded', async () => (await aoi.get('/api/audit/rejections')).some(({ by }) => by === emi.name));
        await desk.go('audit');
        await row(/Pay the payroll “2027-01 <wages> & more”: 301 SUN/).waitFor();
        await page.getByLabel('Search the audit log').fill('emi');
        await row(/Pay the payroll “2027-01 <wages> & more”: 301 SUN/).waitFor({ state: 'detached' });
        await row(/Mint 5 SUN for Emi.*Done/).waitFor();
        const file = await downloaded(button('Export as CSV'));
        assert.ok(file.includes(emi.name) && !file.includes('wages'), 'the export has only the matching events');
        await page.getByRole('link', { name: 'Rejected requests' }).click();
        await row(/Emi/).first().waitFor();
        await page.getByRole('link', { name: 'Balances' }).click();
        await page.getByText('All balances match the ledger').waitFor();
        const report = await aoi.get('/api/audit?limit=25');
        const wrong = { owner: 'Mallory', address: '0x01', counted: '1.00', ledger: '2.00' };
        const json = { ...report, agrees: false, mismatches: [wrong], ownerless: [{ ...wrong, owner: '', address: '0x02' }] };
        await page.route(/\/api\/audit\?/, (route) => route.fulfill({ json }), { times: 1 });
        await page.getByRole('link', { name: 'Events' }).click();
        await page.getByLabel('Search the audit log').waitFor();
        await page.getByRole('link', { name: 'Balances' }).click();
        await page.getByText('do not match the ledger').waitFor();
        for (const name of [/Mallory 0x01 1\sSUN 2\sSUN/, /0x02/]) await row(name).waitFor();
        await page.getByRole('link', { name: 'Events' }).click();
        await page.getByLabel('Search the audit log').waitFor();
        await page.route(/\/api\/audit\?/, (route) => route.fulfill({ json: { ...report, agrees: false, behind: true } }));
        await page.getByRole('link', { name: 'Balances' }).click();
        await page.getByText('The wallet is catching up').waitFor();
        await page.unroute(/\/api\/audit\?/);
    });

    step('an auditor sees only the audit log', async () => {
        phone = await openAs(desk.browser, desk.url, daichi, { size: 'phone', language: 'ja', route: 'admin/users' });
        await row(/を実行（2人、合計 301 SUN）/, phone.page).waitFor();
        assert.equal(await phone.page.getByRole('navigation', { name: '管理メニュー' }).count(), 0);
        await inspectLoaded(phone, 'audit-phone');
    });

    step('above the approval limit, the page says so beforehand and only proposes', async () => {
        await aoi.post('/api/admin/user', { person: daichi.id, role: 'admin' });
        await desk.go('admin/approvals');
        await button('Set limit').click();
        await field('Limit per 24 hours').fill('10');
        await reviewAndConfirm(['No limit → 10 SUN'], 'Set limit');
        await page.getByText('You have 10 SUN left').waitFor();
        for (const amount of ['11', '12']) {
            await desk.go(`admin/users/${emi.id}`);
            await button('Mint coins').click();
            await field('Amount').fill(amount);
            await reviewAndConfirm(['Needs a second administrator', 'You have 10 SUN left'], 'Request approval');
        }
        await desk.go('admin/approvals');
        await button('Withdraw', page.getByRole('listitem').filter({ hasText: 'Mint 12 SUN' })).click();
        await confirmPlan(page, ['Mint 12 SUN'], 'Withdraw');
        assert.deepEqual((await aoi.get('/api/admin/proposals')).map(({ amount }) => amount), ['11.00']);
        assert.equal(await emi.balance(), 975);
    });

    step('a second administrator approves a mint, a merge and a payroll in Japanese on a phone', async () => {
        await aoi.post('/api/admin/payroll', { table: 'email,amount\nz2@example.com,5000' }, '2027-02');
        await phone.go('admin/approvals');
        await phone.page.reload();
        await phone.page.getByRole('link', { name: '明細を確認' }).waitFor();
        await inspectLoaded(phone, 'approvals-phone');
        for (const text of ['11 SUN を発行', 'に統合']) {
            await button('承認する', phone.page.getByRole('listitem').filter({ hasText: text })).click();
            await confirmPlan(phone.page, [text], '承認する');
        }
        assert.equal(await emi.balance(), 986);
        assert.equal((await aoi.get('/api/users?find=Renée')).length, 1);
        await phone.page.getByRole('link', { name: '明細を確認' }).click();
        await row(/Zed 12/, phone.page).waitFor();
        await inspectLoaded(phone, 'payroll-phone');
        await button('承認する', phone.page).click();
        await confirmPlan(phone.page, ['合計 5,000 SUN'], '承認する');
        await row(/Zed 12.*支給済み/, phone.page).waitFor();
    });
}

function settingSteps(receiverUrl) {
    step("the company's settings and values are saved, and apply at once", async () => {
        await desk.go('admin/settings');
        await page.getByLabel('Coin name').fill('Kudos');
        await page.getByLabel('Color', { exact: true }).fill('#ffee00');
        await page.getByLabel('Time zone', { exact: true }).selectOption('Asia/Tokyo');
        await button('Save').click();
        await page.getByRole('link', { name: 'Kudos' }).waitFor();
        await inspectLoaded(desk, 'settings');
        await page.getByRole('link', { name: 'Values' }).click();
        await page.getByRole('button', { name: /^Remove/ }).first().click();
        await button('Add value').click();
        await page.getByLabel('Japanese name').last().fill('お客様のために最後までやり抜く');
        await button('Save').click();
        await confirmPlan(page, ['can no longer choose'], 'Remove values');
        const company = await until('the values are saved', async () => {
            const stored = await aoi.get('/api/company');
            return stored.values.at(-1).nameJa === 'お客様のために最後までやり抜く' && stored;
        });
        assert.deepEqual([company.color, company.timeZone, company.values.length], ['#ffee00', 'Asia/Tokyo', 4]);
    });

    step("the coin is paused and resumed, allowances expire, and the page warns of burning a leaver's coins", async () => {
        await page.getByRole('link', { name: 'Coin', exact: true }).click();
        for (const [label, paused] of [['Pause payments', true], ['Resume payments', false]]) {
            await button(label).click();
            await confirmPlan(page, [], label);
            assert.equal((await emi.get('/api/me')).paused, paused);
        }
        await button('Burn leavers’ coins').click();
        await confirmPlan(page, ['burns the whole balance'], 'Burn leavers’ coins');
        await desk.go(`admin/users/${emi.id}`);
        await button('Disable account').click();
        await confirmPlan(page, ['986 SUN will be burned'], 'Cancel');
        await desk.go('admin/allowances');
        await button('Expire allowances').click();
        await confirmPlan(page, ['All 43 active users'], 'Expire allowances');
        assert.equal(await toGive(emi), 0);
    });

    step('a SCIM token and the secret of a webhook are shown once, and both can be withdrawn', async () => {
        const readSecret = async () => {
            await dialog.getByText('cannot show it again').waitFor();
            const secret = await dialog.locator('code').innerText();
            await confirmPlan(page, [], 'Done');
            return secret;
        };
        await desk.go('admin/settings?tab=integrations');
        await button('Create token').click();
        await button('Create token', dialog).click();
        const headers = { authorization: `Bearer ${await readSecret()}` };
        const scimStatus = async () => (await fetch(`${wallet.url}/scim/v2/Users?count=1`, { headers })).status;
        assert.equal(await scimStatus(), 200);
        await button('Add webhook').click();
        await field('URL').fill(receiverUrl);
        await button('Review', dialog).click();
        await button('Add webhook', dialog).click();
        assert.match(await readSecret(), /^whsec_/);
        await row(receiverUrl).waitFor();
        await inspectLoaded(desk, 'integrations');
        await button(`Remove ${receiverUrl}`).click();
        await confirmPlan(page, [receiverUrl], 'Remove webhook');
        await page.getByText('No webhooks').waitFor();
        await button('Turn off provisioning').click();
        await confirmPlan(page, [], 'Turn off provisioning');
        assert.equal(await scimStatus(), 401);
    });
}

await suite("the wallet's administration pages in a browser", async () => {
    teardown((failed) => wallet.end(failed));
    const receiver = createServer((_, response) => response.end()).listen(0, '127.0.0.1');
    teardown(() => receiver.close());
    await Promise.all([once(receiver, 'listening'), wallet.stop()]);
    await wallet.serve(['--demo', '--webhooks-allow-private']);
    const [browser, pages] = await Promise.all([launch(), pagesOf(wallet.url, options['served-by'])]);
    teardown(() => Promise.all([browser.close(), pages.close()]));

    [aoi, chidori, daichi, emi] = await Promise.all(['Aoi', 'Chidori', 'Daichi', 'Emi'].map((name) => wallet.person(name)));
    desk = await openAs(browser, pages.url, aoi);
    ({ page } = desk);
    dialog = page.getByRole('dialog');
    onFailure(async () => console.error(await page.locator('body').ariaSnapshot(), desk.problems));
    const userRequests = [];
    page.on('request', (request) => /\/api\/(admin\/users|audit)(\?|$)/.test(request.url()) && userRequests.push(request.url()));

    userSteps();
    coinSteps();
    reviewSteps();
    settingSteps(`http://127.0.0.1:${receiver.address().port}/events`);

    step('no page loads all users, logs an error, contacts another host or violates an accessibility rule', () => {
        assert.ok(userRequests.length > 0);
        assert.deepEqual(userRequests.filter((url) => !/limit=2\d(&|$)/.test(url)), []);
        // The browser logs the proxy errors that this test provokes.
        assert.deepEqual([...desk.problems, ...phone.problems].filter((text) => !text.includes('status of 502')), []);
    });
});
