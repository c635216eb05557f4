// Tests the wallet's pages in Chromium with two users: one on a desktop in English, and one on a phone in Japanese.
// With --out FOLDER it also saves the manual's screenshots.
import { join } from 'node:path';
import { check, parseOptions } from '../e2e/lib.mjs';
import { step, suite, teardown } from '../e2e/suite.mjs';
import { Wallet } from '../e2e/wallet/wallet.mjs';
import { inspect, launch, open } from './browser.mjs';

const options = parseOptions({ out: '' });
const wallet = await Wallet.start(options);
const browser = await launch();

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
    // The browser logs the 400 and 403 responses that this test provokes as errors.
    const real = (window) => window.problems.filter((text) => !/status of 40[03]/.test(text));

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
        await desk.page.getByLabel('Find users').fill('Em');
        await desk.page.getByRole('row', { name: /Botan/ }).waitFor({ state: 'detached' });
        await desk.page.getByLabel('User', { exact: true }).selectOption({ label: 'Emi' });
        await desk.page.getByLabel('Amount', { exact: true }).fill('5');
        await desk.page.getByRole('button', { name: 'Mint' }).click();
        await desk.page.getByRole('status').getByText('Done').waitFor();
        await inspect(desk, 'office');
        await desk.page.getByRole('link', { name: 'Audit' }).click();
        await desk.page.getByText('All balances match the blockchain').waitFor();
        await inspect(desk, 'audit');
        await desk.page.getByRole('link', { name: 'Status' }).click();
        await desk.page.getByText('All systems operational').waitFor();
        await inspect(desk, 'status');
    });

    step('the pages have no console errors, foreign requests or accessibility violations', () => {
        for (const window of [desk, phone]) {
            check(real(window).length === 0, `the pages have no problems:\n${real(window).join('\n')}`);
        }
    });
});
