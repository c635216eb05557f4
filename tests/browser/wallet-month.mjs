// Plays a month in the wallet's pages, once for each width and language, and runs axe-core on every page on the way.
// The months share one wallet and its renewal. --months selects fewer of them, as in --months phone-ja,desktop-en.
import assert from 'node:assert/strict';
import { parseOptions, until } from '../e2e/support/lib.mjs';
import { onFailure, step, suite, teardown } from '../e2e/support/suite.mjs';
import { keepSessions, restartAt } from '../e2e/support/wallet/clock.mjs';
import { logInAs, Wallet } from '../e2e/support/wallet/wallet.mjs';
import { importSource, launch, pagesOf, WalletWindow } from './wallet-window.mjs';

const options = parseOptions({ months: 'phone-en,phone-ja,desktop-en,desktop-ja', 'served-by': '' });
const ADMIN_TEXTS = { ...await importSource('admin/text/en.ts'), ...await importSource('admin/text/ja.ts') };
const TAPS_MAX = 3;
const DAY_MS = 86_400_000;
/** For each month, the joiner's name and the colleague who welcomes them. Each width gets both themes. */
const MONTHS = [
    { size: 'phone', language: 'en', scheme: 'dark', name: 'Noah Fischer', buddyName: 'Chidori' },
    { size: 'phone', language: 'ja', scheme: 'light', name: '若葉 光太', buddyName: 'Daichi' },
    { size: 'desktop', language: 'en', scheme: 'dark', name: 'Maya Singh', buddyName: 'Fuyu' },
    { size: 'desktop', language: 'ja', scheme: 'light', name: '青空 千夏', buddyName: 'Genki' },
].filter(({ size, language }) => options.months.split(',').includes(`${size}-${language}`));
assert.equal(MONTHS.length, options.months.split(',').length, 'a month is phone-en, phone-ja, desktop-en or desktop-ja');

let wallet, pages, browser, admin, emi, scimToken;

async function scim(method, path, body) {
    const response = await fetch(`${wallet.url}/scim/v2${path}`, { method, body: JSON.stringify(body),
        headers: { authorization: `Bearer ${scimToken}`, 'content-type': 'application/scim+json' } });
    assert.ok(response.ok, `${method} ${path}: ${response.status}`);
    return response.status === 204 ? {} : response.json();
}

/** Repeats a request that moves coins until it is done. */
const settle = (user, path, body) => until(`${path} is done`, async () => {
    const result = await user.post(path, body, `${path} ${user.id} ${body.to ?? ''}`);
    return result.state === 'done' && result;
});

/** Opens the wallet with a user's session, or at the login page. */
async function openWindow({ size, language, scheme }, user) {
    const cookies = user ? [user.cookie.split('=')].map(([name, value]) => ({ name, value, url: pages.url })) : [];
    return WalletWindow.open(browser, pages.url, { size, language, scheme, storageState: { cookies, origins: [] } });
}

async function joinerArrives(month) {
    const email = `${month.size}.${month.language}@example.com`;
    const { id } = await scim('POST', '/Users', { userName: email, displayName: month.name, active: true,
        emails: [{ primary: true, value: email }],
        'urn:ietf:params:scim:schemas:extension:enterprise:2.0:User': { department: `Team ${month.buddyName}` } });
    const window = await openWindow(month);
    Object.assign(month, { id, window, buddy: await wallet.person(month.buddyName), joiner: await logInAs(wallet.url, { id }) });
    await window.audit('login');
    await window.logIn(month.name);
    await window.seeCoins('allowance', 100);
    await window.seeCoins('balance', 0);
    await window.see(window.t('home.allowance.monthly'));
}

async function joinerIsThanked({ window, buddy, id, name }) {
    await settle(buddy, '/api/posts', { to: [id], amount: '50', value: 'help', message: `Welcome, ${name}!` });
    await window.post(`Welcome, ${name}!`).waitFor();
    await window.seeCoins('balance', 50);
    await window.audit('home');
    await window.page.locator('a[href="#/notifications"] .unread').waitFor();
    await window.go('notifications');
    const notification = window.page.getByRole('main').getByRole('link').filter({ hasText: `Welcome, ${name}!` });
    assert.equal(/[ぁ-ん]/.test(await notification.locator('.text').first().innerText()), window.language === 'ja');
    await window.audit('notifications');
    await notification.click();
    await window.find('heading', 'post.recipients').waitFor();
    await window.audit('post');
}

async function joinerReacts({ window, name, buddy, id }) {
    await window.find('button', 'reaction.label', { name: window.t('emoji.clap'), count: 0 }).click();
    await window.find('button', 'reaction.label', { name: window.t('emoji.clap'), count: 1 }).waitFor();
    const [{ reactions }] = (await buddy.get(`/api/posts?person=${id}`)).items;
    assert.deepEqual(reactions.map(({ emoji, names }) => [emoji, names]), [['👏', [name]]]);

    await settle(buddy, '/api/posts', { to: [emi.id], amount: '5', value: 'idea', message: `A desk for ${name}` });
    await window.go('home');
    const before = await emi.balance();
    await window.find('button', 'reaction.add', {}, window.post(`A desk for ${name}`)).click();
    await window.find('radio', 'emoji.celebrate').check();
    await window.dialog.getByRole('radio', { name: '+2', exact: true }).check();
    await window.audit('reaction');
    await window.find('button', 'reaction.send').click();
    await window.post(`A desk for ${name}`).getByText(window.t('reaction.added', { amount: '2 SUN' })).waitFor();
    await window.seeCoins('allowance', 98);
    await until('the recipient has the coins', async () => await emi.balance() === before + 2);
}

/** The test uses the keyboard only for text, so every other action is a tap that the page counts. */
async function joinerGivesThanks({ window, buddy, name, size }) {
    const { page } = window;
    const tap = (target) => (size === 'phone' ? target.tap() : target.click());
    await page.evaluate(() => {
        globalThis.taps = 0;
        globalThis.addEventListener('pointerdown', () => globalThis.taps++, true);
    });
    await tap(window.find('button', 'thanks.open'));
    await tap(window.find('group', 'picker.suggestions').getByRole('button', { name: buddy.name }));
    await window.dialog.locator('textarea:focus').waitFor();
    await page.keyboard.insertText(`A good first week for ${name}`);
    await window.audit('thanks');
    await tap(window.find('button', 'thanks.send'));
    await window.dialog.waitFor({ state: 'detached' });
    await window.post(`A good first week for ${name}`).getByText('+10 SUN').waitFor();
    assert.ok(await page.evaluate(() => globalThis.taps) <= TAPS_MAX, `a bonus takes at most ${TAPS_MAX} taps`);
    await window.seeCoins('allowance', 88);
}

async function joinerSpends({ window, buddy, joiner, id }) {
    await window.go('rewards');
    const redeem = window.find('button', 'rewards.redeemNamed', { name: 'Coffee' });
    await redeem.waitFor();
    await window.audit('rewards');
    await redeem.click();
    await window.find('button', 'rewards.redeem', {}, window.dialog).click();
    await window.see(window.t('redemption.open'));
    await window.audit('redemptions');

    const request = await buddy.post('/api/requests', { amount: '12.50', note: 'Lunch', payer: id });
    await window.go('pay');
    const link = window.page.getByRole('link', { name: 'Lunch' });
    await link.waitFor();
    await window.audit('pay');
    await link.click();
    await window.find('button', 'request.pay', { amount: '12.50 SUN' }).click();
    await window.see(window.t('request.done'));
    await window.audit('payment request');
    assert.equal((await buddy.get(`/api/request?id=${request.id}`)).status, 'paid');
    await until('the joiner has paid both', async () => await joiner.balance() === 50 - 30 - 12.5);
}

async function joinerLooksAround({ window, buddy }) {
    await window.go('history');
    await window.see(window.t('entry.reward'));
    await window.see(window.t('entry.transfer.to', { name: buddy.name }));
    await window.find('button', 'history.filter').click();
    await window.audit('history');
    for (const route of ['people', `people/${buddy.id}`, 'pay?tab=request', 'profile', 'profile?tab=settings',
        'profile?tab=connections', 'status']) {
        await window.visit(`#/${route}`);
        await window.audit(route);
    }
}

async function adminModerates(month) {
    const { window, joiner, id, name } = month;
    const message = `Not for work, ${name}`;
    await settle(emi, '/api/posts', { to: [id], amount: '4', value: 'help', message });
    await window.go('home');
    await window.seeCoins('balance', '11.50');
    await window.find('button', 'report.open', {}, window.post(message)).click();
    await window.find('textbox', 'report.reason').fill('This is private');
    await window.find('button', 'report.send').click();
    await window.post(message).getByText(window.t('post.reported')).waitFor();

    const office = await openWindow(month, admin);
    const button = (key, values, within) => within.getByRole('button', { name: office.t(key, values, ADMIN_TEXTS), exact: true });
    const moderate = async (action, confirmation, values) => {
        await button(`${action}.open`, {}, office.post(message)).click();
        await office.dialog.getByRole('textbox').fill('Against the guidelines');
        await button('plan.review', {}, office.dialog).click();
        await button(confirmation, values, office.dialog).click();
        await office.dialog.waitFor({ state: 'detached' });
    };
    await office.visit('#/admin/moderation');
    await office.post(message).getByText('This is private').waitFor();
    await office.audit('moderation');
    await moderate('hide', 'hide.title');
    await office.visit('#/admin/moderation?tab=closed');
    await moderate('reverse', 'reverse.button', { amount: '4 SUN' });
    window.problems.push(...office.problems);
    await office.context.close();

    await window.seeCoins('balance', '7.50');
    await window.post(message).waitFor({ state: 'detached' });
    await until('the index has the reversal', async () => (await joiner.get('/api/history')).some(({ reversed }) => reversed));
    await window.go('history');
    await window.see(window.t('entry.reversal'));
    await window.see(window.t('post.reversed'));
    assert.equal(await window.page.getByText(message).count(), 0);
    await window.go('home');
}

async function joinerLeaves({ window, id, name, buddy }) {
    await scim('PATCH', `/Users/${id}`, { Operations: [{ op: 'replace', path: 'active', value: false }] });
    // The open page may already have noticed, so the test does not look for a link.
    await window.visit('#/history');
    await window.find('heading', 'login.demoTitle').waitFor();
    assert.deepEqual(await buddy.get(`/api/users?find=${encodeURIComponent(name)}`), []);
}

await suite("a month in the wallet's pages", async () => {
    wallet = await Wallet.start({ ...options, fileKeys: true });
    teardown((failed) => wallet.end(failed));
    // The month starts on a fixed day, so a real month cannot end during the test.
    await restartAt(wallet, Date.UTC(new Date().getUTCFullYear() + 1, 2, 3));
    pages = await pagesOf(wallet.url, options['served-by']);
    teardown(() => pages.close());
    browser = await launch();
    teardown(() => browser.close());
    onFailure(async () => {
        for (const { window } of MONTHS.filter((month) => month.window)) console.error(await window.page.locator('body').ariaSnapshot());
    });
    [admin, emi] = await Promise.all(['Aoi', 'Emi'].map((name) => wallet.person(name)));
    scimToken = (await admin.post('/api/admin/scim/token', {})).token;
    await admin.post('/api/admin/rewards', { name: 'Coffee', emoji: '☕', price: '30', stock: '8' });
    await admin.post('/api/admin/allowance-schedule', { interval: 'monthly', amount: '100' }, 'schedule');
    await until('the first period has started', async () => {
        const { lastRenewalMs, pending } = await admin.get('/api/admin/allowance-schedule');
        return lastRenewalMs > 0 && pending === 0;
    });

    const stepIn = (month, text, play) => step(`${month.size}, ${month.language}: ${text}`, () => play(month));
    for (const month of MONTHS) {
        stepIn(month, 'a joiner arrives by SCIM, and has an allowance at once', joinerArrives);
        stepIn(month, 'they receive a bonus, and follow its notification', joinerIsThanked);
        stepIn(month, 'they react without and with coins', joinerReacts);
        stepIn(month, 'they give a bonus with three taps', joinerGivesThanks);
        stepIn(month, 'they redeem a reward and pay a request', joinerSpends);
        stepIn(month, 'they read the history and the other pages', joinerLooksAround);
        stepIn(month, 'they report a post, which an administrator hides and reverses', adminModerates);
    }

    step('the allowances renew, and the open pages show that', async () => {
        const { renewsMs } = await emi.get('/api/allowance');
        for (const { window } of MONTHS) await window.seeCoins('allowance', 88);
        await keepSessions(wallet);
        await restartAt(wallet, renewsMs + DAY_MS);
        for (const { window } of MONTHS) {
            await window.seeCoins('allowance', 100);
            await window.see(window.t('home.expires', { date: window.language === 'ja' ? '4月30日' : 'Apr 30' }));
        }
    });

    for (const month of MONTHS) stepIn(month, 'the leaver is deactivated by SCIM, and is logged out', joinerLeaves);

    step('the pages have no console errors, foreign requests or accessibility violations', () => {
        assert.deepEqual(MONTHS.flatMap(({ window }) => window.problems), []);
    });
});
