// Tests the wallet's pages in Chromium with two users: one on a desktop in English, and one on a phone in Japanese.
// With --out FOLDER it also saves the manual's screenshots, and with --shots FOLDER a picture of each view.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { check, parseOptions, until } from '../e2e/lib.mjs';
import { step, suite, teardown } from '../e2e/suite.mjs';
import { Wallet } from '../e2e/wallet/wallet.mjs';
import { inspect as inspectPage, launch, open } from './browser.mjs';

const options = parseOptions({ out: '', shots: '' });
const wallet = await Wallet.start(options);
const browser = await launch();

async function inspect(window, view) {
    await inspectPage(window, view);
    if (options.shots) await window.page.screenshot({ path: join(options.shots, `${view}.png`), fullPage: true });
}

/** Answers the confirmation dialog, after checking that it asks `question`. */
async function answer(page, question, button = 'Confirm') {
    await page.getByRole('dialog').getByText(question).waitFor();
    await page.getByRole('dialog').getByRole('button', { name: button }).click();
}

const chooseFile = (form, label, bytes) =>
    form.getByLabel(label, { exact: true }).setInputFiles({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(bytes, 'latin1') });

async function fill(page, form, to, amount, message) {
    await form.getByRole('searchbox').fill(to.slice(0, 3));
    await form.getByRole('button', { name: to }).click();
    await form.getByRole('textbox').first().fill(amount);
    await form.getByRole('textbox').last().fill(message);
}

await suite("the wallet's pages in a browser", async () => {
    teardown(async (failed) => {
        await browser.close();
        await wallet.end(failed);
    });
    const desk = await open(browser, `${wallet.url}/`, { size: 'desktop' });
    const phone = await open(browser, `${wallet.url}/`, { size: 'phone' });
    // Most steps wait for the ledger, which can be slow on a busy machine.
    for (const { context } of [desk, phone]) context.setDefaultTimeout(60_000);
    // The browser logs the error responses that this test provokes as errors.
    const real = (window) => window.problems.filter((text) => !/status of (40[03]|50[23])/.test(text));

    const [aoi, daichi, emi] = await Promise.all(['Aoi', 'Daichi', 'Emi'].map((name) => wallet.person(name)));
    const section = (name) => desk.page.getByRole('region', { name }).or(desk.page.getByRole('form', { name }));

    step('users choose a language and log in', async () => {
        await phone.page.getByRole('button', { name: '日本語' }).click();
        await phone.page.getByRole('heading', { name: 'ログイン' }).waitFor();
        await inspect(phone, 'log-in');
        await desk.page.getByRole('button', { name: 'Chidori' }).click();
        await phone.page.getByRole('button', { name: 'Daichi' }).click();
        await phone.page.getByRole('heading', { name: /残高 1,000/ }).waitFor();
    });

    step('an ambiguous amount is rejected, and a double click pays once', async () => {
        const pay = desk.page.locator('form', { has: desk.page.getByRole('heading', { name: 'Pay', exact: true }) });
        await fill(desk.page, pay, 'Daichi', '1.000', 'lunch');
        await pay.getByRole('button', { name: 'Pay' }).click();
        await pay.getByText('is an ambiguous amount').waitFor();
        await pay.getByRole('textbox').first().fill('12.50');
        await pay.getByRole('button', { name: 'Pay' }).dblclick();
        await pay.getByText('Done').waitFor();
        await desk.page.getByRole('heading', { name: /Balance 987\.50/ }).waitFor();
        // The balance updates without a reload.
        await phone.page.getByRole('heading', { name: /残高 1,012\.50/ }).waitFor();
    });

    step("a bonus appears in a colleague's feed as plain text", async () => {
        const bonus = phone.page.locator('form', { has: phone.page.getByRole('heading', { name: 'ボーナスを贈る' }) });
        await fill(phone.page, bonus, 'Chidori', '30', 'お天道様が見ています <b>');
        await bonus.getByRole('combobox').selectOption('help');
        await bonus.getByRole('button', { name: 'ボーナスを贈る' }).click();
        await bonus.getByText('完了しました').waitFor();
        await desk.page.getByText('お天道様が見ています <b>').waitFor();
        for (const window of [desk, phone]) await inspect(window, 'home');
        if (options.out) {
            await desk.page.emulateMedia({ colorScheme: 'light' });
            await desk.page.screenshot({ path: join(options.out, 'wallet-desktop.png') });
            await phone.page.evaluate(() => globalThis.scrollTo(0, 0));
            await phone.page.screenshot({ path: join(options.out, 'wallet-phone.png') });
        }
    });

    step("a proxy's error page does not make a payment happen twice", async () => {
        const keys = [];
        await desk.page.route('**/api/payments', async (route) => {
            keys.push(route.request().headers()['idempotency-key']);
            const response = await route.fetch();
            // The second failure ends the automatic retries, so the user presses the button again.
            const failure = [502, 403][keys.length - 1];
            await route.fulfill(failure ? { status: failure, body: '<h1>Proxy error</h1>' } : { response });
        });
        const before = await emi.balance();
        const pay = desk.page.locator('form', { has: desk.page.getByRole('heading', { name: 'Pay', exact: true }) });
        await fill(desk.page, pay, 'Emi', '7', 'tea');
        await pay.getByRole('button', { name: 'Pay' }).click();
        await pay.getByText('HTTP 502').waitFor();
        await pay.getByText('Failed').waitFor();
        await pay.getByRole('button', { name: 'Pay' }).click();
        await pay.getByText('Done').waitFor();
        await desk.page.unroute('**/api/payments');
        assert.equal(new Set(keys).size, 1);
        assert.equal(await emi.balance(), before + 7);
    });

    step("a colleague's bonus neither moves a reader of the feed nor reloads their account", async () => {
        const give = (i) => emi.post('/api/bonuses', { to: aoi.id, amount: '1', message: `thanks ${i}.` }, `feed ${i}`);
        await Promise.all(Array.from({ length: 55 }, (_, i) => give(i)));
        await until('the feed has two pages', async () =>
            (await emi.get(`/api/feed?before=${(await emi.get('/api/feed')).at(-1).cursor}`)).length === 6);
        await desk.page.reload();
        await desk.page.getByRole('button', { name: 'Show older entries' }).click();
        const oldest = desk.page.getByText('お天道様が見ています');
        await oldest.scrollIntoViewIfNeeded();
        const { y } = await oldest.boundingBox();
        const requests = [];
        desk.page.on('request', (request) => requests.push(new URL(request.url()).pathname));
        await give('new');
        await desk.page.getByText('thanks new.').waitFor();
        assert.equal(await desk.page.locator('.entries > li').count(), 57);
        assert.ok(Math.abs((await oldest.boundingBox()).y - y) < 2, 'the entry has kept its place');
        assert.ok(!requests.includes('/api/me'), `the page requested ${requests}`);
    });

    step('a user reads the history and creates an API token', async () => {
        await phone.page.getByRole('link', { name: '履歴' }).click();
        await phone.page.getByText('lunch').waitFor();
        await inspect(phone, 'history');
        await desk.page.getByRole('link', { name: 'Profile' }).click();
        await desk.page.getByLabel('Name').fill('payday');
        await desk.page.getByRole('button', { name: 'Create token' }).click();
        await desk.page.getByText(/^otento_/).waitFor();
        await inspect(desk, 'profile');
        check(await desk.page.getByRole('link', { name: 'Administration' }).count() === 0,
            'only administrators have the admin link');
    });

    step('an administrator mints coins and reads the audit and status pages', async () => {
        await desk.page.getByRole('button', { name: 'Log out' }).click();
        await desk.page.getByRole('button', { name: 'Aoi' }).click();
        await desk.page.getByRole('link', { name: 'Administration' }).click();
        const supply = section('Mint or burn coins');
        await supply.getByLabel('User').fill('Em');
        await supply.getByRole('button', { name: 'Emi' }).click();
        await supply.getByLabel('Amount').fill('5');
        await supply.getByRole('button', { name: 'Mint' }).click();
        await answer(desk.page, 'Mint 5 SUN for Emi');
        await supply.getByRole('status').getByText('Done').waitFor();
        await desk.page.getByLabel('Find users').fill('Em');
        await desk.page.getByRole('row', { name: /Botan/ }).waitFor({ state: 'detached' });
        await inspect(desk, 'office');
        await desk.page.getByRole('link', { name: 'Audit' }).click();
        await desk.page.getByText('All balances match the blockchain').waitFor();
        await desk.page.getByLabel('Search the audit log').fill('emi');
        await desk.page.getByText('Mint 5.00 SUN for Emi').waitFor();
        await inspect(desk, 'audit');
        await desk.page.getByRole('link', { name: 'Status' }).click();
        await desk.page.getByText('All systems operational').waitFor();
        await inspect(desk, 'status');
    });

    step('coins are taken only from the user who is shown, and the user sees why', async () => {
        await desk.page.getByRole('link', { name: 'Administration' }).click();
        const supply = section('Mint or burn coins');
        await supply.getByLabel('Amount').fill('77');
        await supply.getByLabel('Message').fill('paid in error');
        await supply.getByLabel('User').fill('Em');
        await supply.getByRole('button', { name: 'Emi' }).click();
        await supply.getByLabel('User').fill('Dai');
        assert.ok(await supply.getByRole('button', { name: 'Burn' }).isDisabled(), 'a new search clears the choice');
        await supply.getByRole('button', { name: 'Daichi' }).click();
        await supply.getByRole('button', { name: 'Burn' }).click();
        await answer(desk.page, 'Remove 77 SUN from Daichi');
        await phone.page.getByRole('listitem').filter({ hasText: '管理者による回収' }).getByText('paid in error').waitFor();
        await desk.page.getByRole('button', { name: 'Start new bonus period' }).click();
        await answer(desk.page, 'All unused allowances expire', 'Cancel');
        assert.equal((await aoi.get('/api/audit/events'))[0].action, 'burn');
    });

    step('a Windows-1252 file is imported, users have pages, and namesakes can be told apart and merged', async () => {
        const others = Array.from({ length: 30 }, (_, i) => `Zed ${i + 10};z${i}@example.com\r\n`).join('');
        await chooseFile(section('Import users'), 'File', `Name;E-Mail\r\nRenée Côté;rc1@example.com\r\nRenée Côté;rc2@example.com\r\n${others}`);
        await section('Import users').getByRole('button', { name: 'Import' }).click();
        await desk.page.getByText('New users: 32').waitFor();
        await desk.page.getByRole('button', { name: 'Next page' }).click();
        await desk.page.getByRole('row', { name: /Zed 39/ }).waitFor();
        const merge = section('Merge duplicate accounts');
        for (const [label, address] of [['Account to close', 'rc2@'], ['Account to keep', 'rc1@']]) {
            await merge.getByLabel(label).fill('Renée');
            await merge.getByRole('button', { name: `Renée Côté ${address}` }).click();
        }
        await merge.getByRole('button', { name: 'Merge' }).click();
        await answer(desk.page, /Close the account of Renée Côté \(rc2@/);
        await desk.page.getByText(/Merge Renée Côté \(rc2@example.com\) \w+ into/).waitFor();
        await inspect(desk, 'merge');
    });

    step('a payroll is previewed, corrected and confirmed, and a saved copy pays no one again', async () => {
        await desk.page.getByRole('link', { name: 'Payroll' }).click();
        await desk.page.getByLabel('Batch name').fill('2027-01 <wages> & more');
        const preview = async (text) => {
            await chooseFile(desk.page, 'File', text);
            await desk.page.getByRole('button', { name: 'Preview' }).click();
        };
        await preview('email,amount\nz0@example.com,300\n\nnobody@example.com,1\n');
        await desk.page.getByRole('row', { name: /^4 .*no active user/ }).waitFor();
        await inspect(desk, 'payroll-problems');
        await preview('email,amount\nz0@example.com,300\nz1@example.com,1\n');
        await desk.page.getByRole('button', { name: 'Pay now' }).click();
        assert.equal((await aoi.get('/api/admin/payrolls'))[0].state, 'ready', 'choosing a file pays nothing');
        await answer(desk.page, 'Pay 301.00 SUN');
        await desk.page.getByText('Complete').waitFor();
        await preview('email,amount\r\nz1@example.com,2\r\nz0@example.com,300\r\n');
        await desk.page.getByText('Already paid 1.00 SUN').waitFor();
        assert.equal(await desk.page.getByRole('button', { name: 'Pay now' }).count(), 0);
        await inspect(desk, 'payroll-paid');
    });

    step('a second administrator reviews and approves a payroll in Japanese on a phone', async () => {
        await aoi.post('/api/admin/user', { person: daichi.id, role: 'admin' });
        await aoi.post('/api/admin/limit', { amount: '10' });
        await aoi.post('/api/admin/payroll', { table: 'email,amount\nz2@example.com,5000' }, '2027-02');
        await phone.page.reload();
        await phone.page.getByRole('link', { name: '管理', exact: true }).click();
        await phone.page.getByRole('link', { name: '明細を確認' }).waitFor();
        await inspect(phone, 'administration-phone');
        await phone.page.getByRole('link', { name: '明細を確認' }).click();
        await phone.page.getByRole('row', { name: /Zed 12/ }).waitFor();
        await inspect(phone, 'payroll-phone');
        await phone.page.getByRole('button', { name: '承認', exact: true }).click();
        await answer(phone.page, '合計 5,000.00 SUN', '実行する');
        await phone.page.getByRole('row', { name: /Zed 12.*支給済み/ }).waitFor();
    });

    step('an outage shows a notice and the status, not the login question', async () => {
        const status = { ...await aoi.get('/api/status'), behind: true, waitingReason: 'no node responds' };
        await desk.page.route('**/api/status', (route) => route.fulfill({ json: status }));
        await desk.page.getByRole('link', { name: 'History' }).click();
        await desk.page.getByText('Recent entries may be missing').waitFor();
        await desk.page.route('**/api/me', (route) => route.fulfill({ status: 503, json: { error: 'down', code: 'CHAIN_UNAVAILABLE' } }));
        await desk.page.reload();
        await desk.page.getByText('The wallet is not responding').waitFor();
        assert.equal(await desk.page.getByText('Log in to your wallet').count(), 0);
        await desk.page.getByRole('link', { name: 'Status' }).click();
        await desk.page.getByText('no node responds').waitFor();
        const me = { ...await aoi.get('/api/me'), ledger: false };
        await desk.page.route('**/api/me', (route) => route.fulfill({ json: me }));
        await desk.page.getByText('The blockchain is not responding').waitFor();
        await desk.page.unrouteAll();
        await desk.page.getByText('The blockchain is not responding').waitFor({ state: 'detached' });
    });

    step('the pages have no console errors, foreign requests or accessibility violations', () => {
        for (const window of [desk, phone]) {
            check(real(window).length === 0, `the pages have no problems:\n${real(window).join('\n')}`);
        }
    });
});
