// What the tests, the pictures and the benchmark of the wallet's pages share.
import { join } from 'node:path';
import { check, ROOT, run } from '../e2e/support/lib.mjs';
import { inspect, open } from './browser.mjs';

/** Most steps wait for the ledger, which can be slow on a busy machine. */
const TIMEOUT_MS = 90_000;

/** The administration pages and their sections, except those that show one user or one batch. */
export const ADMIN_ROUTES = ['overview', 'users', 'allowances', 'payroll', 'approvals', 'rewards', 'rewards?tab=catalog',
    'moderation', 'moderation?tab=closed', 'moderation?tab=posts', 'audit', 'audit?tab=balances', 'audit?tab=rejections',
    'settings', 'settings?tab=values', 'settings?tab=coin', 'settings?tab=integrations'].map((route) => `admin/${route}`);

/** Fills a new wallet with the invented company of `scripts/up --wallet`. */
export async function createDemoCompany(wallet) {
    const script = join(ROOT, 'scripts/lib/demo-company.mjs');
    const { code, stderr } = await run(process.execPath, [script, wallet.url, wallet.dir], { timeout: 600_000 });
    check(code === 0, stderr);
}

/** Opens the wallet in a new window with the session of `user`. The result's `go` opens a route. */
export async function openAs(browser, url, user, { size = 'desktop', language = 'en', route = 'home' } = {}) {
    const { origin, hostname } = new URL(url);
    const [name, value] = user.cookie.split('=');
    const storageState = {
        cookies: [{ name, value, domain: hostname, path: '/', expires: -1, httpOnly: true, secure: false, sameSite: 'Lax' }],
        origins: [{ origin, localStorage: [{ name: 'language', value: language }] }],
    };
    const newContext = async (settings) => {
        const context = await browser.newContext({ ...settings, storageState });
        context.setDefaultNavigationTimeout(TIMEOUT_MS);
        return context;
    };
    const window = await open({ newContext }, `${url}#/${route}`, { size });
    window.context.setDefaultTimeout(TIMEOUT_MS);
    const go = (next) => window.page.evaluate((hash) => { globalThis.location.hash = hash; }, `#/${next}`);
    return { ...window, browser, url, go };
}

/** Waits until the page has a heading and nothing on it is loading. */
export const whenLoaded = (page) => page.waitForFunction(() =>
    globalThis.document.querySelector('h1') && !globalThis.document.querySelector('[aria-busy=true]'));

/** Checks the accessibility and the width of a page once it has loaded. */
export async function inspectLoaded(window, view) {
    await whenLoaded(window.page);
    await inspect(window, view);
}

/** Checks that the open dialog shows each of `texts`, presses its button `label`, and waits until it has closed. */
export async function confirmPlan(page, texts, label) {
    const dialog = page.getByRole('dialog');
    const button = dialog.getByRole('button', { name: label, exact: true });
    await button.waitFor();
    for (const text of texts) await dialog.getByText(text).first().waitFor();
    await button.click();
    await dialog.waitFor({ state: 'detached' });
}

export const chooseFile = (form, bytes) => form.getByLabel('File', { exact: true })
    .setInputFiles({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(bytes, 'latin1') });
