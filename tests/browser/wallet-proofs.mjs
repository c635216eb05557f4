// Tests who gets which proof from the wallet, and checks the proofs of its history page with the standalone verifier.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { standalone } from '../../web/bundle.mjs';
import { call, parseOptions, until } from '../e2e/support/lib.mjs';
import { step, suite, teardown } from '../e2e/support/suite.mjs';
import { Wallet } from '../e2e/support/wallet/wallet.mjs';
import { dragged, inspect, open } from './browser.mjs';
import { publisherOf } from './publisher.mjs';
import { launch, WalletWindow } from './wallet-window.mjs';

const wallet = await Wallet.start({ ...parseOptions({}), fileKeys: true });
const BALANCE = '/api/proofs/balance';
const routeOf = (hash) => `/api/proofs/transaction?hash=${hash}`;

/** Returns the status of a response, followed by its error code or its file name. */
async function outcomeOf({ cookie }, path) {
    const response = await fetch(`${wallet.url}${path}`, { headers: { cookie } });
    return `${response.status} ${response.ok ? response.headers.get('content-disposition') : (await response.json()).code}`;
}

const entryOf = (user, message) => until(`the history has the entry '${message}'`, async () =>
    (await user.get('/api/history')).find((entry) => entry.message === message));

await suite("the wallet's proofs", async () => {
    teardown((failed) => wallet.end(failed));
    const [admin, auditor, chidori, daichi, emi, fuyu] =
        await Promise.all(['Aoi', 'Botan', 'Chidori', 'Daichi', 'Emi', 'Fuyu'].map((name) => wallet.person(name)));
    const pay = async (from, to, amount, message) => {
        await from.pay(to, amount, message, { message });
        return entryOf(from, message);
    };
    let publisher, lunch, bonus;

    step('without a checkpoint, the wallet says that attestation is not set up', async () => {
        lunch = await pay(chidori, daichi, '12.50', 'lunch');
        assert.deepEqual(await chidori.get('/api/proofs'), { available: false });
        assert.equal(await outcomeOf(chidori, routeOf(lunch.transaction)), '409 ATTESTATION_NOT_SET_UP');
        assert.equal(await outcomeOf(chidori, BALANCE), '409 ATTESTATION_NOT_SET_UP');
    });

    step('a payment has a proof after the next checkpoint', async () => {
        publisher = await publisherOf(wallet.nodes.map((node) => node.rpc));
        await publisher.publish();
        assert.deepEqual(await chidori.get('/api/proofs'), { available: true });
        await emi.post('/api/bonuses', { to: fuyu.id, amount: '5', message: 'thanks' }, 'thanks');
        bonus = await entryOf(emi, 'thanks');
        assert.equal(await outcomeOf(emi, routeOf(bonus.transaction)), '409 NOT_ATTESTED_YET');
        await publisher.publish();
        assert.equal(await emi.get(routeOf(bonus.transaction)),
            (await call(wallet.balancer, 'otento_proof', [{ transaction: bonus.transaction }])).proof);
    });

    step('a payment is proved only to its parties, auditors and administrators, and a bonus to every user', async () => {
        const download = `200 attachment; filename="transaction-${lunch.transaction.slice(2, 10)}.tlog-proof"`;
        for (const user of [chidori, daichi, auditor, admin]) assert.equal(await outcomeOf(user, routeOf(lunch.transaction)), download);
        assert.equal(await outcomeOf(emi, routeOf(lunch.transaction)), '404 TRANSACTION_NOT_FOUND');
        assert.match(await outcomeOf(chidori, routeOf(bonus.transaction)), /^200 /);
        // The first transaction deploys the coin, so it is no payment.
        let deployment;
        for (let number = 1; !deployment; number++) {
            [deployment] = (await call(wallet.balancer, 'eth_getBlockByNumber', [`0x${number.toString(16)}`, false])).transactions;
        }
        for (const hash of [deployment, `0x${'12'.repeat(32)}`]) assert.equal(await outcomeOf(admin, routeOf(hash)), '404 TRANSACTION_NOT_FOUND');
        for (const hash of ['', '0x12', '%22%0d%0a']) assert.equal(await outcomeOf(chidori, routeOf(hash)), '400 INVALID_REQUEST');
        for (const path of ['/api/proofs', BALANCE, routeOf(lunch.transaction)]) {
            assert.equal(await outcomeOf({ cookie: '' }, path), '403 AUTHENTICATION_REQUIRED');
        }
    });

    step('the history page downloads proofs that the verifier accepts, and explains a missing one', async () => {
        const browser = await launch();
        try {
            writeFileSync(join(wallet.dir, 'verifier.html'), await standalone('verifier'));
            const verifier = await open(browser, pathToFileURL(join(wallet.dir, 'verifier.html')).href);
            const window = await WalletWindow.open(browser, `${wallet.url}/`, { size: 'phone' });
            const { page } = window;
            verifier.context.setDefaultTimeout(60_000);
            const proofButton = (message) => page.getByRole('listitem').filter({ hasText: message }).getByRole('button', { name: 'Proof' });
            const verify = async (button, amount) => {
                const [file] = await Promise.all([page.waitForEvent('download'), button.click()]);
                assert.match(file.suggestedFilename(), /^(balance|transaction-\w{8})\.tlog-proof$/);
                const dataTransfer = await dragged(verifier.page, ['proof', readFileSync(await file.path(), 'utf8')], ['policy', publisher.policy]);
                await verifier.page.dispatchEvent('main', 'drop', { dataTransfer });
                await verifier.page.getByText(`${amount} in the token’s smallest unit`).waitFor();
            };
            await pay(chidori, daichi, '1', 'coffee');
            await page.getByRole('button', { name: 'Chidori' }).click();
            await page.getByRole('link', { name: 'History' }).click();
            await verify(proofButton('lunch'), '1,250');
            await verify(page.getByRole('button', { name: 'proof of your balance' }), '98,750');
            await proofButton('coffee').click();
            await page.getByRole('alert').getByText('have not signed this block yet').waitFor();
            await inspect(window, 'history with proofs');
            assert.deepEqual([...window.problems, ...verifier.problems], []);
        } finally {
            await browser.close();
        }
    });

    step('the account that a merge keeps gets the proofs of the duplicate', async () => {
        await admin.post('/api/admin/user', { person: fuyu.id, role: 'admin' });
        const { id } = await admin.post('/api/admin/merge', { duplicate: daichi.id, into: emi.id });
        await fuyu.post('/api/admin/user-changes/approve', { id });
        assert.match(await outcomeOf(emi, routeOf(lunch.transaction)), /^200 /);
    });

    step('without a ledger, the wallet reports that the chain is unavailable', async () => {
        await wallet.fleet('down');
        for (const path of ['/api/proofs', BALANCE, routeOf(lunch.transaction)]) {
            assert.equal(await outcomeOf(chidori, path), '503 CHAIN_UNAVAILABLE');
        }
    });
});
