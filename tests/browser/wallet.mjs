// Tests the wallet's employee pages in Chromium with two users: one on a desktop in English, and one on a phone in Japanese.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseOptions, ROOT, until } from '../e2e/support/lib.mjs';
import { onFailure, step, suite, teardown } from '../e2e/support/suite.mjs';
import { Wallet } from '../e2e/support/wallet/wallet.mjs';
import { importSource, launch, pagesOf, WalletWindow } from './wallet-window.mjs';

const options = parseOptions({ 'served-by': '' });
const wallet = await Wallet.start(options);
const browser = await launch();

/** Fills the form of the pay page, and returns its submit button. */
async function fillPayment(window, to, amount, message) {
    await window.go('pay');
    await window.pick(window.page.getByRole('main'), to.slice(0, 3), to);
    await window.find('textbox', 'form.amount').fill(amount);
    await window.find('textbox', 'pay.message').fill(message);
    return window.find('button', 'pay.submit');
}

async function openTab(window, page, tab) {
    await window.go(page);
    await window.find('tab', tab).click();
}

await suite("the wallet's pages in a browser", async () => {
    teardown(async (failed) => {
        await browser.close();
        await wallet.end(failed);
    });
    const pages = await pagesOf(wallet.url, options['served-by']);
    teardown(() => pages.close());
    const desk = await WalletWindow.open(browser, pages.url, { size: 'desktop' });
    const phone = await WalletWindow.open(browser, pages.url, { size: 'phone', scheme: 'dark' });
    onFailure(async () => {
        for (const { page } of [desk, phone]) console.error((await page.locator('body').ariaSnapshot()).slice(0, 4000));
    });
    const [aoi, chidori, daichi, emi] = await Promise.all(['Aoi', 'Chidori', 'Daichi', 'Emi'].map((name) => wallet.person(name)));

    step('users choose a language and log in', async () => {
        await phone.page.getByRole('button', { name: '日本語' }).click();
        phone.language = 'ja';
        await phone.page.getByRole('heading', { name: 'ようこそ' }).waitFor();
        await desk.logIn('Chidori');
        await phone.logIn('Daichi');
        await phone.seeCoins('balance', '1,000');
        await until('the account has the chosen language', async () => (await daichi.get('/api/profile')).language === 'ja');
    });

    step('an ambiguous amount is rejected, and a double click pays once', async () => {
        const pay = await fillPayment(desk, 'Daichi', '1.000', 'lunch');
        await pay.click();
        await desk.page.getByRole('alert').getByText('is an ambiguous amount').waitFor();
        await desk.find('textbox', 'form.amount').fill('12.50');
        await pay.dblclick();
        await desk.see('You sent 12.50 SUN to Daichi');
        await desk.go('home');
        await desk.seeCoins('balance', '987.50');
        // The balance updates without a reload.
        await phone.seeCoins('balance', '1,012.50');
    });

    step("a bonus for two appears in a colleague's feed as plain text", async () => {
        await phone.find('button', 'thanks.open').click();
        for (const name of ['Chidori', 'Hikari']) await phone.pick(phone.dialog, name.slice(0, 3), name);
        await phone.find('textbox', 'form.message').fill('お天道様が見ています <b>');
        await phone.dialog.locator('input[value=help]').check();
        await phone.find('textbox', 'thanks.otherAmount').fill('６００');
        await phone.see('贈れるコインは1,000 SUNまでです');
        await phone.find('button', 'thanks.send').click();
        await phone.dialog.getByRole('alert').waitFor();
        await phone.find('textbox', 'thanks.otherAmount').fill('３０');
        await phone.see('合計 60 SUN');
        await phone.find('button', 'thanks.send').click();
        await phone.see('に感謝を贈りました');
        await phone.seeCoins('allowance', 940);
        await desk.post('お天道様が見ています <b>').getByRole('link', { name: 'Hikari' }).waitFor();
        await desk.seeCoins('balance', '1,017.50');
        assert.equal((await emi.get('/api/posts')).items[0].value, 'help');
    });

    step('the keyboard alone tells namesakes apart, and an input method keeps its keys', async () => {
        await aoi.post('/api/admin/import', { table: 'name,email\n若葉 光太,kota1@example.com\n若葉 光太,kota2@example.com' });
        const { page } = desk;
        await desk.find('button', 'thanks.open').press('Enter');
        await page.locator('input[role=combobox]:focus').waitFor();
        const input = await desk.context.newCDPSession(page);
        await input.send('Input.imeSetComposition', { text: '若葉', selectionStart: 2, selectionEnd: 2 });
        await page.getByRole('option', { name: 'kota2@' }).waitFor();
        for (const key of ['Enter', 'Escape']) await page.getByRole('combobox').dispatchEvent('keydown', { key, isComposing: true });
        await input.send('Input.insertText', { text: '若葉' });
        assert.equal(await page.getByRole('combobox').inputValue(), '若葉');
        await desk.audit('search results');
        const [second] = /kota\d@/.exec(await page.getByRole('option').nth(1).innerText());
        await page.keyboard.press('ArrowDown');
        await page.keyboard.press('Enter');
        await desk.dialog.getByRole('listitem').getByText(second).waitFor();
        await page.locator('textarea:focus').waitFor();
        await page.keyboard.press('Escape');
        await desk.dialog.waitFor({ state: 'detached' });
        await desk.find('button', 'thanks.open').and(page.locator(':focus')).waitFor();
    });

    step("a proxy's error page does not make a payment happen twice", async () => {
        const keys = [];
        let release;
        const delayIsSeen = new Promise((done) => { release = done; });
        await desk.page.route('**/api/payments', async (route) => {
            keys.push(route.request().headers()['idempotency-key']);
            const response = await route.fetch();
            // The second failure ends the automatic retries, so the user presses the button again.
            const failure = [502, 403][keys.length - 1];
            if (failure === 403) await delayIsSeen;
            await route.fulfill(failure ? { status: failure, body: '<h1>Proxy error</h1>' } : { response });
        });
        const before = await emi.balance();
        const pay = await fillPayment(desk, 'Emi', '7', 'tea');
        await pay.click();
        await desk.see(/Still sending.*HTTP 502/);
        release();
        await desk.page.getByRole('alert').getByText('HTTP 403').waitFor();
        await pay.click();
        await desk.see('You sent 7 SUN to Emi');
        await desk.page.unroute('**/api/payments');
        assert.equal(new Set(keys).size, 1);
        await until('the recipient has the coins once', async () => await emi.balance() === before + 7);
    });

    step("a colleague's bonus neither moves a reader of the feed nor reloads their account", async () => {
        const give = (i) => emi.post('/api/bonuses', { to: aoi.id, amount: '1', message: `thanks ${i}.` }, `feed ${i}`);
        await Promise.all(Array.from({ length: 25 }, (_, i) => give(i)));
        await until('the feed has two pages', async () => (await emi.get('/api/posts?limit=100')).items.length === 26);
        await desk.go('home');
        await desk.page.reload();
        await desk.find('button', 'action.more').click();
        const oldest = desk.page.getByText('お天道様が見ています');
        await oldest.scrollIntoViewIfNeeded();
        const { y } = await oldest.boundingBox();
        const requests = [];
        desk.page.on('request', (request) => requests.push(new URL(request.url()).pathname));
        await give('new');
        await desk.find('button', 'feed.newPosts').waitFor();
        assert.equal(await desk.page.getByRole('article').count(), 27);
        assert.ok(Math.abs((await oldest.boundingBox()).y - y) < 2, 'the post has kept its place');
        assert.ok(!requests.includes('/api/me'), `the page requested ${requests}`);
        await desk.find('button', 'feed.newPosts').click();
        await desk.find('button', 'feed.newPosts').waitFor({ state: 'detached' });
        await desk.find('tab', 'feed.me').click();
        await desk.post('thanks new.').waitFor({ state: 'detached' });
        await oldest.waitFor();
    });

    step('a user filters and exports the history, and sees why coins were removed', async () => {
        const { page } = phone;
        await phone.go('history');
        await phone.see('lunch');
        await aoi.post('/api/admin/burn', { person: daichi.id, amount: '77', message: 'paid in error' }, 'burn');
        await page.getByRole('listitem').filter({ hasText: '管理者による回収' }).getByText('paid in error').waitFor();
        const entriesAre = (count) => until(`the history has ${count} entries`, async () => await page.locator('.entries > li').count() === count);
        await phone.find('button', 'history.filter').click();
        await phone.pick(page, 'Chi', 'Chidori');
        await entriesAre(2);
        await phone.find('combobox', 'history.kind').selectOption('transfer');
        await entriesAre(1);
        const [file] = await Promise.all([page.waitForEvent('download'), phone.find('link', 'history.export').click()]);
        assert.match(readFileSync(await file.path(), 'utf8'), /^[^\n]*メッセージ[^\n]*\n[^\n]*lunch[^\n]*\n$/);
        await page.getByLabel(phone.t('history.to')).fill('2001-01-31');
        await phone.see(phone.t('history.noMatch'));
        await phone.find('button', 'history.clear').click();
        await phone.see('paid in error');
    });

    step('a user edits the profile, and creates and revokes an API token', async () => {
        const { page } = desk;
        await openTab(desk, 'profile', 'profile.settings');
        await page.locator('input[type=file]').setInputFiles({ name: 'notes.png', mimeType: 'image/png', buffer: Buffer.from('text') });
        await desk.see(desk.t('picture.unreadable'));
        // This file is larger than the 45,000 bytes that the API accepts.
        await page.locator('input[type=file]').setInputFiles(join(ROOT, 'docs/pictures/home-desktop.png'));
        await desk.find('button', 'action.remove').waitFor();
        await desk.find('textbox', 'settings.reading').fill('ちどり');
        await desk.find('combobox', 'settings.department').fill('Design');
        await desk.find('button', 'action.save').click();
        await page.locator('header img[src^="/api/image"]').waitFor();
        assert.deepEqual((await emi.get('/api/users?find=ちどり')).map(({ department }) => department), ['Design']);

        await desk.find('tab', 'profile.connections').click();
        const code = (await page.getByText(/^\/sun link \S+$/).innerText()).split(' ').at(-1);
        await wallet.chat({ user_id: 'UCHIDORI', user_name: 'chido', command: '/sun', text: `link ${code}`, trigger_id: 'link' }, 'chat secret');
        await until('the chat account is linked', async () => (await chidori.get('/api/chat/links')).length === 1);
        await page.reload();
        await desk.find('tab', 'profile.connections').click();
        await desk.see('UCHIDORI');
        await desk.find('button', 'chat.unlink').click();
        await page.getByText('UCHIDORI').waitFor({ state: 'detached' });
        assert.deepEqual(await chidori.get('/api/chat/links'), []);
        await desk.find('textbox', 'tokens.name').fill('payday');
        await desk.find('button', 'tokens.create').click();
        const program = chidori.program(await page.getByText(/^otento_/).innerText());
        assert.equal((await program.get('/api/me')).person.id, chidori.id);
        await desk.find('button', 'tokens.revoke').click();
        await desk.audit('confirmation');
        await desk.find('button', 'tokens.revoke', {}, desk.dialog).click();
        await page.getByText('payday', { exact: true }).waitFor({ state: 'detached' });
        await assert.rejects(program.get('/api/me'));
        assert.equal(await page.locator('a[href="#/admin"]').count(), 0, 'only administrators have the admin link');
    });

    step('the link of a payment request leads through the login, and its creator sees the payment', async () => {
        await openTab(desk, 'pay', 'pay.request');
        await desk.find('textbox', 'form.amount').fill('4');
        await desk.find('textbox', 'request.note').fill('cake');
        await desk.find('button', 'request.create').click();
        await desk.find('img', 'request.qr').waitFor();
        await desk.audit('QR code');
        const link = await desk.page.locator('code').innerText();
        await phone.go('profile');
        await phone.find('button', 'profile.logOut').click();
        await phone.find('heading', 'login.demoTitle').waitFor();
        await phone.page.goto(link);
        await phone.logIn('Daichi');
        await phone.find('button', 'request.pay', { amount: '4 SUN' }).dblclick();
        await phone.see(phone.t('request.done'));
        await desk.page.getByText('Paid', { exact: true }).waitFor();
    });

    step('a user declines a request from its notification, and marks the others as read', async () => {
        const { id } = await emi.post('/api/requests', { amount: '9', note: 'flowers', payer: daichi.id });
        await phone.go('notifications');
        await phone.page.getByRole('link', { name: 'flowers' }).click();
        await phone.find('button', 'request.decline').click();
        await phone.find('button', 'request.decline', {}, phone.dialog).click();
        await phone.see(phone.t('request.canceled'));
        assert.equal((await emi.get(`/api/request?id=${id}`)).status, 'canceled');
        await phone.go('notifications');
        await phone.find('button', 'notifications.readAll').click();
        await phone.page.locator('.unread').waitFor({ state: 'detached' });
        assert.equal((await daichi.get('/api/notifications')).unread, 0);
    });

    step('the theme is kept, and any company color stays readable', async () => {
        const { accentColors } = await importSource('lib/color.ts');
        assert.equal(accentColors('#1d4ed8', 'light').accent, '#1d4ed8', 'a readable color is not changed');
        for (const [color, theme] of [['#ffff00', 'light'], ['#000000', 'dark']]) {
            await aoi.post('/api/admin/company', { color });
            await openTab(desk, 'profile', 'profile.settings');
            await desk.find('radio', `theme.${theme}`).check();
            await desk.visit('#/home?filter=me');
            await desk.page.reload();
            await desk.post('お天道様').waitFor();
            const applied = await desk.page.evaluate((name) => {
                const style = globalThis.getComputedStyle(globalThis.document.documentElement);
                return [style.colorScheme, style.getPropertyValue(`--accent-${name}`)];
            }, theme);
            assert.deepEqual(applied, [theme, accentColors(color, theme).accent]);
            await desk.audit(`home in ${color}`);
        }
    });

    step('the wallet is installable, and its service worker stores no API response', async () => {
        const session = await phone.context.newCDPSession(phone.page);
        const { errors, data } = await session.send('Page.getAppManifest');
        assert.deepEqual(errors, []);
        // The test's browser context is private, which is the only obstacle.
        const { installabilityErrors } = await session.send('Page.getInstallabilityErrors');
        assert.deepEqual(installabilityErrors.filter(({ errorId }) => errorId !== 'in-incognito'), []);
        for (const { src } of JSON.parse(data).icons) assert.equal((await fetch(new URL(src, pages.url))).headers.get('content-type'), 'image/png');
        await phone.page.evaluate(() => globalThis.navigator.serviceWorker.ready);
        await phone.go('home');
        await phone.page.reload();
        await phone.post('thanks new.').waitFor();
        const stored = await phone.page.evaluate(async () => {
            const [name] = await globalThis.caches.keys();
            return (await (await globalThis.caches.open(name)).keys()).map(({ url }) => new URL(url).pathname);
        });
        assert.ok(stored.includes('/') && stored.every((path) => /^\/([\w-]+\.(js|css|svg))?$/.test(path)), stored.join());
        assert.ok(!stored.some((path) => path.includes('Admin')), 'the administration pages are loaded on demand');
    });

    step('a pause and an outage show a notice and the status, not the login question', async () => {
        await desk.visit('#/status');
        await desk.see('All systems operational');
        await aoi.post('/api/admin/pause', {}, 'pause');
        await desk.see('Payments are paused');
        const status = { ...await aoi.get('/api/status'), behind: true, waitingReason: 'no node responds' };
        await desk.go('history');
        await desk.find('heading', 'nav.history').waitFor();
        await desk.page.route('**/api/status', (route) => route.fulfill({ json: status }));
        await desk.page.dispatchEvent('body', 'visibilitychange');
        await desk.see('Recent entries may be missing');
        await desk.page.route('**/api/me', (route) => route.fulfill({ status: 503, json: { error: 'down', code: 'CHAIN_UNAVAILABLE' } }));
        await desk.page.reload();
        await desk.see('The wallet is not responding');
        assert.equal(await desk.find('heading', 'login.demoTitle').count(), 0);
        await desk.find('link', 'status.title').click();
        await desk.see('No node responds');
        await desk.audit('outage');
        const me = { ...await chidori.get('/api/me'), ledger: false };
        await desk.page.route('**/api/me', (route) => route.fulfill({ json: me }));
        await desk.see('The blockchain is not responding');
        await desk.page.unrouteAll();
        await desk.page.getByText('The blockchain is not responding').waitFor({ state: 'detached' });
    });

    step('the pages have no console errors, foreign requests or accessibility violations', () => {
        assert.deepEqual([...desk.problems, ...phone.problems], []);
    });

    step('the installed page starts without the server, and reconnects', async () => {
        await wallet.stop();
        await phone.page.reload();
        await phone.see(phone.t('state.offline'));
        await wallet.serve();
        await phone.post('thanks new.').waitFor();
    });
});
