// User journeys through the explorer. Each one runs in a given window and waits for the expected content.
import { check, until } from '../e2e/support/lib.mjs';
import { dragged, drop, inspect } from './browser.mjs';

const HOSTILE = '<img src=x onerror="globalThis.hurt=1"> \u202egnp.exe';
const SHOWN = '<img src=x onerror="globalThis.hurt=1"> \\u{202e}gnp.exe';

const heading = (page, text) => page.getByRole('heading', { level: 1, name: text }).waitFor();
const seen = (page, text) => page.getByText(text).first().waitFor();
const goTo = ({ page, url }, place) => page.goto(`${url}#/${place}`);

async function search(page, text) {
    await page.getByRole('searchbox').fill(text);
    await page.getByRole('searchbox').press('Enter');
}

/** Checks that the page lists `count` members, or no member table if `count` is 0. */
export async function members({ page }, count) {
    if (count > 0) {
        await page.getByText(`all ${count} connected`).waitFor();
        await page.getByRole('cell', { name: 'minter', exact: true }).waitFor();
        await page.getByRole('cell', { name: 'up to date' }).nth(count - 1).waitFor();
    } else {
        await seen(page, 'Newest block');
        check(await page.getByRole('table').count() === 0, 'there is no table without members');
    }
}

/** Checks that a new transaction appears without a reload, except while the list is paused. */
export async function live(window, coin) {
    const { page } = window;
    await seen(page, 'Newest block');
    const receipt = await coin.settled(coin.contract.transfer(coin.wallets[1].address, 100n, coin.gas));
    await page.locator(`a[href="#/tx/${receipt.transactionHash}"]`).waitFor();
    await page.getByRole('button', { name: 'Pause' }).click();
    const hidden = await coin.settled(coin.contract.transfer(coin.wallets[1].address, 100n, coin.gas));
    await until('the page header shows the newest block', async () =>
        Number((await page.locator('.top .state').innerText()).replace(/\D/g, '')) >= Number(hidden.blockNumber), 10);
    check(await page.locator(`a[href="#/tx/${hidden.transactionHash}"]`).count() === 0,
        'a paused list does not change');
    await page.getByRole('button', { name: 'Resume' }).click();
    await page.locator(`a[href="#/tx/${hidden.transactionHash}"]`).waitFor();
    await inspect(window, 'home');
}

export async function searches(window, coin, facts) {
    const { page } = window;
    const { blockNumber, blockHash, transactionHash } = facts.paid;
    for (const [typed, title] of [
        [String(Number(blockNumber)), `Block ${Number(blockNumber)}`], [blockHash, `Block ${Number(blockNumber)}`],
        [transactionHash, `Transaction ${transactionHash.slice(0, 6)}`], [coin.wallets[1].address, 'Address 0x'],
    ]) {
        await search(page, typed);
        await heading(page, title);
    }
    for (const [typed, answer] of [
        ['hello', 'a block number, a block hash, a transaction hash or an address'], ['0xabcdef', 'A hash has 64'],
        [`0x${'1'.repeat(64)}`, 'has no block or transaction'], ['', 'Enter a block number']]) {
        await search(page, typed);
        await page.getByRole('alert').getByText(answer).waitFor();
    }
    await inspect(window, 'a search that found nothing');
    await search(page, '999999');
    await seen(page, 'There is no such block yet');
    await inspect(window, 'a block that is not there');
    await goTo(window, `block/${Number(blockNumber)}`);
    await seen(page, '1 transaction');
    await inspect(window, 'block');
    await goTo(window, 'nowhere/at/all');
    await heading(page, 'Page not found');
}

/** Drops a Hardhat artifact with Windows line endings, and uses its ABI to call the token and decode transactions. */
export async function contract(window, coin, facts) {
    const { page } = window;
    await goTo(window, `address/${coin.address}`);
    await seen(page, 'These functions are known without an ABI');
    const artifact = JSON.stringify({ _format: 'hh-sol-artifact-1', contractName: 'Coin', abi: coin.abi }, null, 2);
    await drop(page, 'Coin.json', `\ufeff${artifact.replaceAll('\n', '\r\n')}`);
    await seen(page, /^14 functions and 3 events/);
    await inspect(window, 'dialog');
    await page.getByRole('button', { name: 'Save' }).click();

    const team = page.locator('details', { has: page.getByText('team', { exact: true }) });
    await team.locator('summary').click();
    for (const [typed, answer] of [
        ['zero', 'Write a whole number'], ['-1', 'The value cannot be negative'], ['7', 'Panic 50'], ['0', 'Logistics']]) {
        await team.getByRole('textbox').fill(typed);
        await team.getByRole('button', { name: 'Call' }).click();
        await seen(team, answer);
    }
    await seen(team, 'lead');
    const total = page.locator('details', { has: page.getByText('totalOf', { exact: true }) });
    await total.locator('summary').click();
    await total.getByRole('textbox').fill(`[${coin.wallets[6].address}, ${coin.wallets[7].address}]`);
    await total.getByRole('button', { name: 'Call' }).click();
    await seen(total, '4200');
    await seen(page, /^Scanned/);
    await inspect(window, 'contract');

    await goTo(window, `tx/${facts.paid.transactionHash}`);
    await seen(page, '120.50 HBC');
    await page.getByText('Crane rental').nth(1).waitFor();  // In the input and in the event.
    await inspect(window, 'transaction');
    await goTo(window, `tx/${facts.over.transactionHash}`);
    await seen(page, 'OverBudget');
    await seen(page, '900000');
    await inspect(window, 'failed transaction');
}

/** Checks that a transaction signed by a browser wallet is mined. The fake wallet runs outside the page. */
export async function wallet(window, coin) {
    const { page } = window;
    const { signer } = coin;
    await page.exposeFunction('askWallet', async ({ method, params }) => {
        if (method === 'eth_requestAccounts') return [signer.address];
        if (method === 'eth_chainId') return '0x539';
        check(method === 'eth_sendTransaction', `the page calls only the expected wallet methods, not ${method}`);
        const [{ to, data, value }] = params;
        return (await signer.sendTransaction({ to, data, value, ...coin.gas })).hash;
    });
    await page.addInitScript(() => { globalThis.ethereum = { request: (call) => globalThis.askWallet(call) }; });
    await goTo(window, `address/${coin.address}`);
    await page.reload();
    const transfer = page.locator('details', { has: page.getByText('transfer', { exact: true }) });
    await transfer.locator('summary').click();
    await transfer.getByRole('textbox').first().fill(coin.wallets[4].address);
    await transfer.getByRole('textbox').nth(1).fill('250');
    await transfer.getByRole('button', { name: 'Send with the wallet' }).click();
    await transfer.getByText('Sent:').getByRole('link').click();
    await seen(page, 'Succeeded');
    await seen(page, '2.50 HBC');
}

/** Checks that a transaction after a nonce gap is shown as pending, and then as mined without a reload. */
export async function pending(window, coin) {
    const { page } = window;
    const sender = coin.waiting;
    const nonce = await coin.provider.getTransactionCount(sender.address);
    const { hash } = await sender.sendTransaction({ to: sender.address, nonce: nonce + 1, gasLimit: 21_000 });
    await goTo(window, `tx/${hash}`);
    await seen(page, 'Waiting for a block');
    await inspect(window, 'waiting transaction');
    await sender.sendTransaction({ to: sender.address, nonce, gasLimit: 21_000 });
    await seen(page, 'Succeeded');
}

/** Checks that untrusted names and revert reasons are shown as text and do not break the layout. */
export async function hostile(window, coin, facts) {
    const { page } = window;
    await goTo(window, `tx/${facts.refused.transactionHash}`);
    await page.locator('.alarm').getByText(SHOWN).waitFor();
    await inspect(window, 'hostile reason');
    await goTo(window, 'abis');
    await seen(page, /ABIs? saved/);
    const long = 'W'.repeat(3000);
    const abi = [{ type: 'function', name: 'balanceOf', stateMutability: 'view',
        inputs: [{ name: long, type: 'address' }], outputs: [] },
        { type: 'function', name: long, stateMutability: 'view', inputs: [], outputs: [{ name: '', type: 'string' }] },
        { type: 'function', name: HOSTILE, inputs: [], outputs: [] }, { type: 'nonsense' }];
    for (const [text, answer] of [
        ['{"a":1}', 'No ABI was found'], ['contract A {}', 'That is source code'], ['[{', 'That is not JSON']]) {
        await drop(page, 'wrong.json', text);
        await page.getByRole('dialog').getByText(answer).waitFor();
        await page.getByRole('button', { name: 'Cancel' }).click();
    }
    await drop(page, 'x.json',
        JSON.stringify({ contractName: HOSTILE + long, abi, networks: { 1337: { address: coin.address } } }));
    await seen(page, '2 entries skipped as invalid');
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByRole('listitem').getByText(SHOWN).waitFor();
    await inspect(window, 'hostile ABI');
    await goTo(window, `address/${coin.address}`);
    await page.locator('summary').getByText('WWWW').waitFor();
    // Lists show the contract's name.
    await page.getByRole('link', { name: SHOWN.slice(0, 10) }).first().waitFor();
    await inspect(window, 'contract with a hostile ABI');
    check(await page.evaluate(() => globalThis.hurt === undefined && globalThis.document.images.length === 0),
        'untrusted text is not interpreted as HTML');
}

/** Checks that a dropped file is read in every state of the dialog. */
export async function files(window) {
    const { page } = window;
    const dialog = page.getByRole('dialog');
    const press = (name) => dialog.getByRole('button', { name, exact: true }).click();
    await goTo(window, 'abis');
    const opener = page.getByRole('button', { name: 'Add an ABI' });
    await opener.click();
    await dialog.waitFor();
    await page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'detached' });
    check(await opener.evaluate((button) => button === globalThis.document.activeElement),
        'the focus returns to the button');

    await opener.click();
    // This closes the file chooser, not the dialog.
    await page.dispatchEvent('#abi-file', 'cancel', { bubbles: true });
    await dialog.waitFor();
    await drop(page, 'onto the dialog.json', '[{');
    await seen(dialog, 'onto the dialog.json: That is not JSON');
    // Closes and drops within one task, because the browser fires the close event later.
    await dialog.getByRole('button', { name: 'Cancel' }).evaluate((cancel, dataTransfer) => new Promise((closed) => {
        cancel.closest('dialog').addEventListener('close', () => closed());
        cancel.click();
        globalThis.dispatchEvent(new globalThis.DragEvent('drop', { dataTransfer }));
    }), await dragged(page, ['at once.json', '[{']));
    await seen(dialog, 'at once.json: That is not JSON');
    await press('Cancel');

    const abi = (name) => [{ type: 'event', name, inputs: [] }];
    await page.dispatchEvent('main', 'drop', { dataTransfer: await dragged(page,
        ['Deployed.json', JSON.stringify({ abi: abi('One'), address: `0x${'1'.repeat(40)}` })], ['notes.txt', 'x'],
        ['Anywhere.json', JSON.stringify(abi('Other'))]) });
    await dialog.getByLabel('Contract address').waitFor();
    await press('Save');
    await seen(dialog, 'notes.txt: That is not JSON');
    await press('Skip');
    check(await dialog.getByLabel('every matching contract').isChecked(),
        'a file does not inherit the address of the one before');
    await press('Save');
    for (const name of ['Deployed', 'Anywhere']) await page.getByRole('listitem').getByText(name).first().waitFor();
}

/** Checks that the page reports a stopped node, and resumes by itself when the node returns. */
export async function away(window, coin, { stop, start }) {
    const { page } = window;
    await goTo(window, '');
    await seen(page, 'Newest block');
    await page.mouse.move(0, 0);  // A list does not update under the pointer.
    window.nodeIsDown = true;
    await stop();
    await page.getByRole('status').getByText('The node has been unreachable').waitFor();
    const { y } = await page.locator('.top .state').boundingBox();
    check(y < 60, 'the newest block number stays in the header');
    await inspect(window, 'away');
    await start();
    await page.getByText('The node has been unreachable').waitFor({ state: 'detached' });
    window.nodeIsDown = false;
    const { transactionHash } = await coin.settled(coin.contract.transfer(coin.wallets[1].address, 100n, coin.gas));
    await page.locator(`a[href="#/tx/${transactionHash}"]`).waitFor();
}
