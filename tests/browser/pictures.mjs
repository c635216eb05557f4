// Takes the manual's screenshots of the explorer: a company coin on three real nodes, at desktop and phone size.
import { mkdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { check, parseOptions, ROOT } from '../e2e/support/lib.mjs';
import { clusterSuite, step } from '../e2e/support/suite.mjs';
import { drop, launch, open, pageOf, mockMembers } from './browser.mjs';
import { deployCoin } from './coin.mjs';

const options = parseOptions({ 'served-by': '', out: join(ROOT, 'docs/pictures') });
const MOST_BYTES = 150_000;
const PAYMENTS = [
    [2, 48_000, 'Crane rental, week 51'], [3, 12_550, 'Pallets, 40 pieces'],
    [5, 7_320, 'Forklift service'], [4, 23_950, 'Customs, container 7'],
];

/** Sends sample transactions: a budget, wages, and payments with a purpose. Returns the last receipt. */
async function work({ contract, wallets, settled, gas }) {
    await settled(contract.addTeam('Logistics', wallets[1].address, 5_000_000n, gas));
    for (const [i, wallet] of wallets.slice(1).entries()) {
        await settled(contract.transfer(wallet.address, 245_000n + 12_500n * BigInt(i), gas));
    }
    let last;
    for (const [to, amount, purpose] of PAYMENTS) {
        last = await settled(contract.pay(0, wallets[to].address, amount, purpose, gas));
    }
    return last;
}

async function takeScreenshots(cluster) {
    const [node] = cluster.nodes;
    const served = await pageOf(node, options['served-by']);
    const browser = await launch();
    mkdirSync(options.out, { recursive: true });
    try {
        const coin = await deployCoin(node.rpc, cluster.accounts);
        const paid = await work(coin);
        for (const [size, scheme] of [['desktop', 'light'], ['phone', 'dark']]) {
            const window = await open(browser, served.url, { size, scheme });
            const { page } = window;
            const take = async (name) => {
                await page.mouse.move(0, 0);
                const path = join(options.out, `${name}-${size}.png`);
                await page.screenshot({ path });
                const { size: bytes } = statSync(path);
                check(bytes < MOST_BYTES, `${path} has ${bytes} bytes, fewer than ${MOST_BYTES}`);
            };
            await page.goto(`${served.url}#/address/${coin.address}`);
            await page.getByText('These functions are known').waitFor();
            await drop(page, 'Coin.json', JSON.stringify({ contractName: 'Coin', abi: coin.abi }));
            await page.getByRole('button', { name: 'Save' }).click();
            const team = page.locator('details', { has: page.getByText('team', { exact: true }) });
            await team.locator('summary').click();
            await team.getByRole('textbox').fill('0');
            await team.getByRole('button', { name: 'Call' }).click();
            await team.getByText('Logistics').waitFor();
            if (size === 'phone') {
                await page.getByRole('heading', { name: 'Read' }).evaluate((line) => line.scrollIntoView());
            }
            await take('contract');

            await page.goto(`${served.url}#/tx/${paid.transactionHash}`);
            await page.getByText('Customs, container 7').nth(1).waitFor();
            await page.getByText('239.50 HBC').waitFor();
            await take('transaction');

            await page.goto(served.url);
            await mockMembers(window, node);
            await page.getByText('all 3 connected').waitFor();
            await page.getByRole('link', { name: 'Harbour Credit' }).first().waitFor();
            await take('home');
            await window.context.close();
        }
    } finally {
        await browser.close();
        served.close();
    }
}

await clusterSuite("the manual's screenshots", { otento: options.otento, nodes: 3 }, (cluster) => {
    step('each page is saved at desktop and phone size', () => takeScreenshots(cluster));
});
