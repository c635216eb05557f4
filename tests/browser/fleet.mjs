// Tests the fleet's status page in Chromium. With --out FOLDER it also saves the manual's screenshot.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { check, parseOptions, run } from '../e2e/support/lib.mjs';
import { step, suite, teardown } from '../e2e/support/suite.mjs';
import { inspect, launch, open } from './browser.mjs';

const options = parseOptions({ out: '' });
const dir = mkdtempSync(join(tmpdir(), 'otento-fleet-page-'));
const fleet = async (...words) => {
    const { code, stdout, stderr } = await run(join(dirname(options.otento), 'otento-fleet'),
        [...words, '--dir', dir, '--json'], { timeout: 120_000 });
    check(code === 0, `otento-fleet ${words.join(' ')}: ${stderr}`);
    return JSON.parse(stdout);
};

const browser = await launch();
await suite("the fleet's status page in a browser", async () => {
    teardown(async () => {
        await browser.close();
        await fleet('down').catch(() => {});
        rmSync(dir, { recursive: true, force: true });
    });
    const { page: url, nodes } = await fleet('up', '--any-ports', '--drain-seconds', '1');
    const windows = await Promise.all([open(browser, `${url}/`, { size: 'desktop' }),
        open(browser, `${url}/`, { size: 'phone' })]);
    const both = (look) => Promise.all(windows.map(look));

    step('the page shows three nodes in sync', async () => {
        await both(({ page }) => page.getByRole('heading', { name: 'All 3 nodes are in sync' }).waitFor());
    });

    step('the page shows a killed, an added and a drained node, with their history', async () => {
        process.kill(nodes[1].pid, 'SIGKILL');
        await both(({ page }) => page.getByText('started node2 again').or(page.getByText('started node2')).first().waitFor());
        await fleet('add', 'blue', '--wait');
        await fleet('drain', 'node1', '--wait');
        await both(async (window) => {
            const { page } = window;
            await page.getByRole('row', { name: /^blue/ }).getByText('in sync').waitFor();
            await page.getByText('node1 has left the fleet').waitFor();
            check(await page.getByRole('row', { name: /^node1/ }).count() === 0,
                'the drained node is no longer listed');
            // The timeline still shows the earlier states.
            check(/leaving/.test(await page.getByRole('img', { name: /^node1/ }).getAttribute('aria-label')),
                'node1 was leaving');
            check(/starting/.test(await page.getByRole('img', { name: /^node2/ }).getAttribute('aria-label')),
                'node2 was restarting');
            await page.getByRole('button', { name: '1 hour' }).click();
            await inspect(window, 'the fleet');
        });
        if (options.out) {
            await windows[0].page.getByRole('button', { name: '10 minutes' }).click();
            await windows[0].page.emulateMedia({ colorScheme: 'light' });
            await windows[0].page.screenshot({ path: join(options.out, 'fleet-desktop.png') });
        }
    });

    step('the page reports that the fleet has stopped', async () => {
        for (const window of windows) window.nodeIsDown = true;
        await fleet('down');
        await both(({ page }) => page.getByText("The fleet's host process does not respond").waitFor());
    });

    step('the page has no console errors, foreign requests or accessibility violations', () => {
        for (const { problems } of windows) {
            check(problems.length === 0, `the page has no problems:\n${problems.join('\n')}`);
        }
    });
});
