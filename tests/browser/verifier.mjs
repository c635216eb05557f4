// Tests the standalone verifier in Chromium, opened from a file, with proofs from a new and from an imported chain.
// The explorer supplies the verifier and some of the proofs. With --pictures FOLDER, the test also saves screenshots.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { standalone } from '../../web/bundle.mjs';
import { importChain } from '../e2e/support/cluster/imported.mjs';
import { TEST_DATA, call, parseOptions } from '../e2e/support/lib.mjs';
import { clusterSuite, step, teardown } from '../e2e/support/suite.mjs';
import { WIDTHS, dragged, inspect, launch, open, pageOf } from './browser.mjs';
import { deployCoin } from './coin.mjs';
import { Signer, alterations, altered } from './proof-files.mjs';
import { publisherOf } from './publisher.mjs';

const options = parseOptions({ 'served-by': '', pictures: '' });
const TIMEOUT_MS = 60_000;
const VALID = 'The proof is valid';

/** Opens a page with a generous time limit, because most steps wait for the browser to verify signatures. */
async function openPage(browser, url) {
    const window = await open(browser, url);
    window.context.setDefaultTimeout(TIMEOUT_MS);
    return window;
}

/** Checks accessibility and overflow at both sizes and in both colour schemes. */
async function review(window, name) {
    for (const size of ['phone', 'desktop']) {
        await window.page.setViewportSize(WIDTHS[size]);
        await inspect(window, `${name}, ${size}`);
        if (!options.pictures) continue;
        await window.page.emulateMedia({ colorScheme: size === 'phone' ? 'dark' : 'light' });
        await window.page.screenshot({ path: join(options.pictures, `${name}-${size}.png`), fullPage: true });
    }
}

/** Activates a link or button, and returns the download's name and text. */
async function download(page, target) {
    const [file] = await Promise.all([page.waitForEvent('download'), target.click()]);
    return { name: file.suggestedFilename(), text: readFileSync(await file.path(), 'utf8') };
}

let filesGiven = 0;

/** Picks a file as the proof or the policy, and returns the verdict's text. The unique name shows when it was read. */
async function pick(page, role, content) {
    const name = `${role}-${++filesGiven}`;
    await page.locator(`[aria-labelledby=${role}-heading] input`).setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(content) });
    await page.locator(`#${role}-name`, { hasText: name }).waitFor();
    return page.getByRole('status').filter({ hasNotText: /Checking|検証しています/ }).innerText();
}

/** Returns the facts of a panel by their labels, with addresses in lower case. */
const factsOf = async (page, heading) => Object.fromEntries((await page
    .locator('section', { has: page.getByRole('heading', { name: heading, exact: true }) }).locator('dl > div')
    .evaluateAll((rows) => rows.map((row) => [...row.children].map((cell) => cell.innerText.trim()))))
    .map(([label, value]) => [label, value.startsWith('0x') ? value.toLowerCase() : value]));

await clusterSuite('the verifier in a browser', { otento: options.otento, nodes: 3 }, async (cluster) => {
    const [{ rpc }] = cluster.nodes;
    const urls = cluster.nodes.map((node) => node.rpc);
    const served = await pageOf(cluster.nodes[0], options['served-by']);
    const browser = await launch();
    teardown(async () => {
        await browser.close();
        served.close();
    });
    const proofOf = async (request) => (await call(rpc, 'otento_proof', [request])).proof;
    const proofs = {};
    let coin, holder, publisher, explorer, verifier, page, paid, failed;

    step('the explorer says that attestation is not set up, then that a block is not attested yet', async () => {
        coin = await deployCoin(rpc, cluster.accounts);
        holder = coin.wallets[1].address.toLowerCase();
        failed = await coin.settled(coin.contract.refuse('no', coin.gas));
        explorer = await openPage(browser, `${served.url}#/tx/${failed.transactionHash}`);
        await explorer.page.getByText('Attestation is not set up').waitFor();
        publisher = await publisherOf(urls);
        await publisher.publish();
        await explorer.page.getByRole('button', { name: 'Download the proof' }).waitFor();
        paid = await coin.settled(coin.contract.transfer(holder, 12_050n, coin.gas));
        await explorer.page.goto(`${served.url}#/tx/${paid.transactionHash}`);
        await explorer.page.getByText('not attested yet').waitFor();
        assert.equal(await explorer.page.getByRole('button', { name: 'Download the proof' }).count(), 0);
    });

    step('the explorer offers the proofs and the verifier after the next checkpoint', async () => {
        const save = (role, name) => download(explorer.page, explorer.page.getByRole(role, { name }));
        await publisher.publish({ witnessAgeS: 7_200 });
        const saved = await save('button', 'Download the proof');
        assert.equal(saved.name, `transaction-${paid.transactionHash.slice(2, 10)}.tlog-proof`);
        proofs.transaction = saved.text;
        const file = await save('link', 'download the verifier');
        assert.equal(file.name, 'otento-verifier.html');
        assert.ok(file.text === await standalone('verifier'), 'the node offers the same file as a release');
        writeFileSync(join(cluster.dir, file.name), file.text);

        await explorer.page.goto(`${served.url}#/address/${holder}`);
        proofs.balance = (await save('button', 'proof of the ETH balance')).text;
        await explorer.page.goto(`${served.url}#/address/${coin.address}`);
        await explorer.page.getByLabel('Token holder').fill('0x12');
        await explorer.page.keyboard.press('Enter');
        await explorer.page.getByRole('alert').getByText('40 hexadecimal digits').waitFor();
        await explorer.page.getByLabel('Token holder').fill(holder);
        proofs.token = (await save('button', 'proof of the token balance')).text;
        proofs.other = await proofOf({ transaction: failed.transactionHash });
        await review(explorer, 'explorer');
        await explorer.context.close();
    });

    step('two dropped files give the verdict and the facts of a payment', async () => {
        verifier = await openPage(browser, pathToFileURL(join(cluster.dir, 'otento-verifier.html')).href);
        ({ page } = verifier);
        await page.getByText('Choose a proof and a policy').waitFor();
        const dataTransfer = await dragged(page, ['policy.txt', publisher.policy], ['download', proofs.transaction]);
        await page.dispatchEvent('main', 'drop', { dataTransfer });
        await page.getByRole('status').getByText(`is in block ${Number(paid.blockNumber)}, and it succeeded`).waitFor();
        const facts = await factsOf(page, 'Transaction');
        assert.deepEqual([facts.Hash, facts.From, facts.To, facts.Value, facts['Block hash']],
            [paid.transactionHash, paid.from, coin.address, '0 ETH', paid.blockHash]);
        assert.deepEqual(await factsOf(page, 'Token transfers'),
            { Amount: '12,050 in the token’s smallest unit', From: paid.from, To: holder, 'Token contract': coin.address });
        assert.match((await factsOf(page, 'Signed checkpoint')).auditor, /\(2 hours ago\)\s+outside witness/);
        await review(verifier, 'valid');
    });

    step('the maximum age rejects an older cosignature', async () => {
        await page.getByText('The age of the cosignatures.').waitFor();
        await page.getByLabel('Maximum age').selectOption({ label: '1 hour' });
        await page.getByRole('status').getByText('“auditor” are older than the maximum age').waitFor();
        await review(verifier, 'rejected');
        await page.getByLabel('Maximum age').selectOption({ label: '1 day' });
        await page.getByRole('status').getByText(VALID).waitFor();
        assert.equal(await page.getByText('The age of the cosignatures.').count(), 0);
    });

    step('balances and a failed transaction are shown as such', async () => {
        assert.match(await pick(page, 'proof', proofs.other), /is valid[^]*but it failed/);
        await pick(page, 'proof', proofs.balance);
        const { Address, Balance } = await factsOf(page, 'Account balance');
        const wei = BigInt(await call(rpc, 'eth_getBalance', [holder, 'latest']));
        assert.deepEqual([Address, Balance], [holder, `${(wei / 10n ** 18n).toLocaleString('en')} ETH`]);
        await pick(page, 'proof', await proofOf({ account: `0x${'77'.repeat(20)}` }));
        assert.match((await factsOf(page, 'Account balance')).Balance, /^0 ETH The ledger has no account/);
        await pick(page, 'proof', proofs.token);
        const token = await factsOf(page, 'Token balance');
        assert.deepEqual([token.Holder, token.Balance], [holder, '12,050 in the token’s smallest unit']);
        await page.getByText('That mapping slot 0 holds').waitFor();
    });

    step('every altered proof and every wrong policy is rejected, and no facts stay on the page', async () => {
        for (const [name, proof, code] of alterations(proofs)) {
            assert.match(await pick(page, 'proof', proof), new RegExp(`^The proof was rejected[^]*: ${code}$`), name);
        }
        assert.equal(await page.locator('dl').count(), 0);
        const hostile = altered(proofs.token, (p) => { p.text = `<img src=x>\u202e${'W'.repeat(5_000)}${p.text}`; });
        assert.match(await pick(page, 'proof', hostile), /“<img src=x>\\u\{202e\}W+…”/);
        assert.match(await pick(page, 'proof', Uint8Array.of(0xff, 0xd8, 0xff)), /could not be checked[^]*not text in UTF-8/);
        await pick(page, 'proof', proofs.token);
        for (const [key, code] of [[Signer.log('another.example'), 'unknown_log'], [Signer.log(publisher.log.name, 'x'), 'log_signature_missing']]) {
            assert.match(await pick(page, 'policy', publisher.policy.replace(publisher.log.vkey, key.vkey)), new RegExp(`${code}$`));
        }
        assert.match(await pick(page, 'policy', `log ${publisher.log.vkey}\nquorum none\n`), /is valid[^]*No outside witness/);
    });

    step('the keyboard alone switches to Japanese, picks a file from Windows and pastes a policy', async () => {
        // Playwright starts to intercept file choosers asynchronously, and a key press does not wait for that.
        const choosing = page.waitForEvent('filechooser');
        await page.reload();
        const press = async (...keys) => { for (const key of keys) await page.keyboard.press(key); };
        await page.getByRole('button', { name: '日本語' }).waitFor();
        await press('Tab', 'Enter');
        await page.locator('html[lang=ja]').waitFor();
        await press('Tab');
        const [chooser] = await Promise.all([choosing, press('Enter')]);
        await chooser.setFiles({ name: '残高.tlog-proof', mimeType: 'text/plain', buffer: Buffer.from(`\ufeff${proofs.token.replaceAll('\n', '\r\n')}`) });
        await page.getByText('次にポリシーを選んでください').waitFor();
        await press('Tab', 'Tab', 'Tab', 'Enter', 'Tab');
        await page.keyboard.insertText(publisher.policy);
        await page.getByRole('status').getByText('証明は有効です').waitFor();
        assert.equal(await page.locator('html').getAttribute('lang'), 'ja');
        await review(verifier, 'japanese');
        await page.getByRole('button', { name: 'English' }).click();
    });

    step('every transaction of a GoQuorum chain verifies, including the private ones', async () => {
        const path = (end) => join(TEST_DATA, 'quorum24-small-chains', `public-and-private.${end}`);
        await importChain(cluster, path('genesis.json'), path('rlp'));
        await cluster.up();
        const imported = await publisherOf(urls);
        const head = await imported.publish();
        await pick(page, 'policy', imported.policy);
        const statuses = new Set();
        for (let number = 1; number <= head; number++) {
            const block = await call(rpc, 'eth_getBlockByNumber', [`0x${number.toString(16)}`, true]);
            for (const { hash, from, to, v } of block.transactions) {
                assert.match(await pick(page, 'proof', await proofOf({ transaction: hash })), new RegExp(VALID));
                const facts = await factsOf(page, 'Transaction');
                assert.deepEqual([facts.Hash, facts.From, facts.To], [hash, from, to ?? 'A new contract']);
                assert.equal(facts.Status.startsWith('Private'), ['0x25', '0x26'].includes(v));
                assert.match(facts['Block time'], /, 20\d\d, /, 'the time is read as nanoseconds');
                statuses.add(facts.Status.split(' ')[0]);
            }
        }
        assert.ok(statuses.has('Private') && statuses.has('Succeeded'));
        const account = '0x2b5ad5c4795c026514f8317c7a215e218dccd6cf';
        await pick(page, 'proof', await proofOf({ account }));
        const [whole, fraction = ''] = (await factsOf(page, 'Account balance')).Balance.replace(/,| ETH/g, '').split('.');
        assert.equal(BigInt(whole + fraction.padEnd(18, '0')), BigInt(await call(rpc, 'eth_getBalance', [account, `0x${head.toString(16)}`])));
    });

    step('the pages have no errors or accessibility violations, and the verifier cannot connect', async () => {
        assert.deepEqual([...explorer.problems, ...verifier.problems], []);
        const blocked = await page.evaluate((url) => new Promise((done) => {
            globalThis.addEventListener('securitypolicyviolation', (event) => done(event.effectiveDirective));
            fetch(url).then(() => done('connected'), () => {});
        }), `${rpc}/livez`);
        assert.equal(blocked, 'connect-src');
    });
});
