// A browser window on the wallet, with the actions that several tests of its pages share.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import { serve } from '../../web/serve.mjs';
import { ROOT } from '../e2e/support/lib.mjs';
import { WIDTHS } from './browser.mjs';

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
/** Most steps wait for the ledger, which can be slow on a busy machine. */
const TIMEOUT_MS = 90_000;

/** Starts Chromium without its emulated GPU, which takes much CPU time, and without colored font smoothing. */
export const launch = () => chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
    args: ['--no-sandbox', '--disable-gpu', '--disable-software-rasterizer', '--disable-lcd-text'] });

/** Imports a TypeScript module from web/wallet/src. */
export async function importSource(path) {
    const { outputFiles: [{ text }] } = await createRequire(join(ROOT, 'web/package.json'))('esbuild')
        .build({ entryPoints: [join(ROOT, 'web/wallet/src', path)], bundle: true, write: false, format: 'esm' });
    return import(`data:text/javascript;base64,${Buffer.from(text).toString('base64')}`);
}

const TEXTS = { ...await importSource('text/en.ts'), ...await importSource('text/ja.ts') };

/** Returns the pages' URL. The wallet serves them, unless `servedBy` selects the development server. */
export async function pagesOf(url, servedBy) {
    assert.ok(['', 'serve.mjs'].includes(servedBy), '--served-by is serve.mjs');
    return servedBy ? serve('wallet', url) : { url: `${url}/`, close() {} };
}

export class WalletWindow {
    page;
    size;
    language;
    scheme;
    /** Console errors, requests to other hosts, accessibility violations and horizontal overflow. */
    problems = [];

    /** Opens `url` in a browser that prefers `language`. A phone has a touch screen. */
    static async open(browser, url, { size = 'desktop', language = 'en', scheme = 'light', ...more } = {}) {
        const context = await browser.newContext({ viewport: WIDTHS[size], hasTouch: size === 'phone', colorScheme: scheme,
            locale: { en: 'en-US', ja: 'ja-JP' }[language], timezoneId: 'Asia/Tokyo', reducedMotion: 'reduce', ...more });
        context.setDefaultTimeout(TIMEOUT_MS);
        const page = await context.newPage();
        const window = Object.assign(new WalletWindow(), { context, page, size, language, scheme });
        page.on('request', (request) => {
            if (/^https?:/.test(request.url()) && new URL(request.url()).origin !== new URL(url).origin) {
                window.problems.push(`request to another host: ${request.url()}`);
            }
        });
        page.on('pageerror', (error) => window.problems.push(`uncaught: ${error.stack}`));
        page.on('console', (message) => {
            // The browser also logs the API's error responses, which the pages handle and the tests provoke.
            const isApiError = message.text().startsWith('Failed to load resource') && message.location().url.includes('/api/');
            if (['error', 'warning'].includes(message.type()) && !isApiError) window.problems.push(`console: ${message.text()}`);
        });
        await page.goto(url);
        return window;
    }

    /** Returns a text of the pages in the window's language. */
    t(key, values = {}, texts = TEXTS) {
        assert.ok(key in texts[this.language], `the pages have the text ${key}`);
        return texts[this.language][key].replace(/\{\{(\w+)\}\}/g, (_, name) => values[name]);
    }

    /** Returns the element with a role whose name is the text `key`. */
    find(role, key, values = {}, within = this.page) {
        return within.getByRole(role, { name: this.t(key, values), exact: true });
    }

    get dialog() { return this.page.getByRole('dialog'); }

    post(message) { return this.page.getByRole('article').filter({ hasText: message }); }

    /** Waits for a text that is anywhere on the page. */
    see(text) { return this.page.getByText(text).first().waitFor(); }

    /** Waits until the home page shows an amount as the 'allowance' or the 'balance'. */
    seeCoins(kind, amount) {
        return this.page.locator(`.summary .${kind} .figure`).getByText(new RegExp(`^${amount}\\sSUN$`)).waitFor();
    }

    async logIn(name) {
        await this.page.getByRole('button', { name }).click();
        await this.find('navigation', 'nav.main').waitFor();
    }

    /** Follows a link of the sidebar or of a phone's bars. */
    go(page) { return this.page.locator(`:is(header, nav.bottom) a.link[href="#/${page}"]`).click(); }

    /** Opens a route as a link from outside the wallet would. */
    visit(route) { return this.page.evaluate((hash) => { globalThis.location.hash = hash; }, route); }

    /** Searches for `text` in the user picker of `form`, and selects the result that contains `shown`. */
    async pick(form, text, shown = text) {
        await form.locator('input[role=combobox]').fill(text);
        await form.getByRole('option', { name: shown }).click();
    }

    /** Waits until the page has a heading, and nothing on it is loading. */
    async settle() {
        await this.page.waitForFunction(() =>
            globalThis.document.querySelector('h1') && !globalThis.document.querySelector('[aria-busy=true]'));
    }

    /** Records the violations that axe-core finds in the window's theme, and horizontal overflow. */
    async audit(view) {
        await this.settle();
        if (!await this.page.evaluate(() => 'axe' in globalThis)) await this.page.evaluate(AXE);
        const found = await this.page.evaluate(async () => {
            const { violations } = await globalThis.axe.run({ resultTypes: ['violations'], preload: false });
            const excess = globalThis.document.documentElement.scrollWidth - globalThis.innerWidth;
            return [...violations.map(({ id, nodes: [node] }) => `${id} at ${node.target} (${node.failureSummary})`),
                ...excess > 0 ? [`${excess} px wider than the window`] : []];
        });
        this.problems.push(...found.map((text) => `${view} (${this.size}, ${this.language}, ${this.scheme}): ${text}`));
    }
}
