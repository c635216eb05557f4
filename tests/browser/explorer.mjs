// Tests the explorer of a real node in Chromium, at desktop and phone size.
import { parseOptions, check } from '../e2e/support/lib.mjs';
import { clusterSuite, step, teardown } from '../e2e/support/suite.mjs';
import { launch, open, pageOf, mockMembers } from './browser.mjs';
import { deployCoin } from './coin.mjs';
import * as journeys from './journeys.mjs';

const options = parseOptions({ 'served-by': '' });
const started = Date.now();
const say = (text) => console.log(`${((Date.now() - started) / 1000).toFixed(1).padStart(5)} s  ${text}`);

await clusterSuite('the explorer in a browser', { otento: options.otento, nodes: 3 }, async (cluster) => {
    const [node] = cluster.nodes;
    const served = await pageOf(node, options['served-by']);
    const browser = await launch();
    teardown(async () => {
        await browser.close();
        served.close();
    });

    let coin, contract, wallets, settled, gas, facts;
    step('a coin is deployed and used', async () => {
        coin = await deployCoin(node.rpc, cluster.accounts);
        ({ contract, wallets, settled, gas } = coin);
        await settled(contract.addTeam('Logistics', wallets[1].address, 500_000n, gas));
        for (const [i, wallet] of wallets.entries()) {
            await settled(contract.transfer(wallet.address, 300n * BigInt(i) + 150n, gas));
        }
        facts = {
            paid: await settled(contract.pay(0, wallets[2].address, 12_050n, 'Crane rental, week 51', gas)),
            over: await settled(contract.pay(0, wallets[2].address, 900_000n, 'New crane', gas)),
            refused: await settled(contract.refuse(`<img src=x onerror="globalThis.hurt=1"> \u202egnp.exe ${'W'.repeat(2000)}`, gas)),
        };
    });

    let desktop, phone;
    step('every journey works on a desktop and on a phone', async () => {
        // Both windows run at once, each with its own accounts so that their nonces do not collide.
        const people = [['desktop', 0, 2, 5], ['phone', 1, 3, 6]];
        [desktop, phone] = await Promise.all(people.map(async ([size, payer, signer, waiting]) => {
            const window = await open(browser, served.url, { size });
            const mine = { ...coin, contract: contract.connect(wallets[payer]), signer: wallets[signer],
                waiting: wallets[waiting] };
            await mockMembers(window, node, { absent: size === 'phone' });
            await journeys.members(window, size === 'phone' ? 0 : cluster.nodes.length);
            for (const name of ['live', 'searches', 'contract', 'wallet', 'pending', 'hostile', 'files']) {
                await journeys[name](window, mine, facts).catch((error) => {
                    throw new Error(`${size}, ${name}: ${error.message}\n${window.problems.join('\n')}`,
                        { cause: error });
                });
                say(`${size}: ${name}`);
            }
            return window;
        }));
    });

    step('the page reports that the node is down, and resumes when it returns', async () => {
        await desktop.context.close();
        await journeys.away(phone, coin, {
            stop() { cluster.kill(node.name); return cluster.gone(node.name); },
            start: () => cluster.bringBack(node.name),
        });
    });

    step('the page has no console errors, foreign requests or accessibility violations', () => {
        for (const { problems } of [desktop, phone]) {
            check(problems.length === 0, `the page has no problems:\n${problems.join('\n')}`);
        }
    });
});
