// Drives Chromium, and records what Otento's pages must never do: log errors or contact another host.
import { createRequire } from 'node:module';
import { readFileSync } from 'node:fs';
import { chromium } from 'playwright-core';
import { serve } from '../../web/serve.mjs';
import { call, check } from '../e2e/support/lib.mjs';

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const TIMEOUT_MS = 10_000;

export const WIDTHS = { desktop: { width: 1280, height: 900 }, phone: { width: 390, height: 844 } };

export const launch = () =>
    chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium', args: ['--no-sandbox'] });

/** Returns the URL of a node's explorer. The node serves it, unless `servedBy` selects the development server. */
export async function pageOf(node, servedBy) {
    if (!servedBy) return { url: `${node.rpc}/`, close() {} };
    check(servedBy === 'serve.mjs', '--served-by is serve.mjs');
    return serve('explorer', node.rpc);
}

/** Opens `url` in a new window. The result's `problems` collects console errors and requests to other hosts. */
export async function open(browser, url, { size = 'desktop', scheme = 'light' } = {}) {
    const context = await browser.newContext({ viewport: WIDTHS[size], colorScheme: scheme, reducedMotion: 'reduce' });
    context.setDefaultTimeout(TIMEOUT_MS);
    const page = await context.newPage();
    const watched = { page, context, url, problems: [], nodeIsDown: false };
    const { host } = new URL(url);
    const checkHost = (address) => {
        if (!address.startsWith('data:') && new URL(address).host !== host) {
            watched.problems.push(`request to another host: ${address}`);
        }
    };
    page.on('request', (request) => checkHost(request.url()));
    page.on('websocket', (socket) => checkHost(socket.url()));
    page.on('pageerror', (error) => watched.problems.push(`uncaught: ${error.stack}`));
    page.on('console', (message) => {
        // A missing member list is expected, and so are network errors while the node is down.
        const expected = message.text().startsWith('Failed to load resource') && message.location().url.endsWith('/members');
        if (['error', 'warning'].includes(message.type()) && !expected && !watched.nodeIsDown) {
            watched.problems.push(`console: ${message.text()}`);
        }
    });
    await page.goto(url);
    return watched;
}

/** Serves /members from raft_cluster if the node has no such route. With `absent`, the route returns 404 instead. */
export async function mockMembers({ page, url }, node, { absent = false } = {}) {
    if (absent) await page.route('**/members', (route) => route.fulfill({ status: 404, body: '' }));
    else if ((await fetch(`${url}members`)).status === 404) {
        await page.route('**/members', async (route) => {
            const [members, number] =
                await Promise.all([call(node.rpc, 'raft_cluster'), call(node.rpc, 'eth_blockNumber').then(Number)]);
            await route.fulfill({ json: members.map((member) => ({ ...member, number })) });
        });
    }
    await page.reload();
}

/** Records accessibility violations in light mode, contrast violations in dark mode, and horizontal overflow. */
export async function inspect({ page, problems }, view) {
    await page.evaluate(`globalThis.axe ?? (() => { ${AXE} })()`);
    for (const colorScheme of ['light', 'dark']) {
        await page.emulateMedia({ colorScheme });
        const rules = colorScheme === 'light' ? {} : { runOnly: ['color-contrast', 'link-in-text-block'] };
        const { violations } = await page.evaluate((only) =>
            globalThis.axe.run({ resultTypes: ['violations'], ...only }), rules);
        for (const { id, nodes } of violations) {
            problems.push(`${view}, ${colorScheme}: ${id} at ${nodes[0].target} (${nodes[0].failureSummary})`);
        }
    }
    const excess = await page.evaluate(() => globalThis.document.documentElement.scrollWidth - globalThis.innerWidth);
    if (excess > 0) problems.push(`${view} is ${excess} px wider than the window`);
}

/** Returns the DataTransfer that a page receives when these [name, text] files are dropped on it. */
export const dragged = (page, ...files) => page.evaluateHandle((all) => {
    const transfer = new globalThis.DataTransfer();
    for (const [name, text] of all) transfer.items.add(new globalThis.File([text], name));
    return transfer;
}, files);

/** Drops a file on the page. */
export async function drop(page, name, text) {
    const dataTransfer = await dragged(page, [name, text]);
    await page.dispatchEvent('main', 'drop', { dataTransfer });
}
