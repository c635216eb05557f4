// Takes the manual's screenshots of the wallet, which it fills with the demo company. With --all FOLDER, it instead saves
// every employee page at both widths and in both themes. Install fonts-inter and fonts-noto-color-emoji first.
import { mkdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { check, parseOptions, ROOT, run } from '../e2e/support/lib.mjs';
import { step, suite, teardown } from '../e2e/support/suite.mjs';
import { Wallet } from '../e2e/support/wallet/wallet.mjs';
import { launch, pagesOf, WalletWindow } from './wallet-window.mjs';

const options = parseOptions({ out: join(ROOT, 'docs/pictures'), all: '', language: 'en', 'served-by': '' });
const BYTES_MAX = 150_000;
const DESKTOP_CLIP = { x: 0, y: 0, width: 1280, height: 816 };
const USER = 'Chidori';

/** For each view, the route and the steps that lead to it. */
const VIEWS = {
    home: ['#/home'],
    thanks: ['#/home', async (window) => {
        await window.find('button', 'thanks.open').click();
        await window.dialog.getByRole('button', { name: 'Tom Gallagher' }).click();
        await window.page.keyboard.insertText('Thank you for sitting in on the user interviews. Your notes were the best part.');
    }],
    search: ['#/home', async (window) => {
        await window.find('button', 'thanks.open').click();
        await window.dialog.getByRole('combobox').fill('ma');
        await window.dialog.getByRole('option').first().waitFor();
    }],
    reaction: ['#/home', (window) => window.find('button', 'reaction.add').first().click()],
    report: ['#/home', (window) => window.find('button', 'report.open').first().click()],
    post: ['#/home?filter=me', async (window) => {
        await window.post('Our booth').locator('time').click();
        await window.find('heading', 'post.recipients').waitFor();
    }],
    notifications: ['#/notifications'],
    colleagues: ['#/people'],
    colleague: ['#/people', async (window) => {
        await window.page.getByRole('link', { name: 'Lila' }).click();
        await window.find('heading', 'profile.posts').waitFor();
    }],
    profile: ['#/profile'],
    settings: ['#/profile?tab=settings'],
    connections: ['#/profile?tab=connections'],
    history: ['#/history'],
    filters: ['#/history', (window) => window.find('button', 'history.filter').click()],
    rewards: ['#/rewards'],
    redeem: ['#/rewards', (window) => window.page.getByText(window.t('rewards.redeem'), { exact: true }).first().click()],
    redemptions: ['#/rewards?tab=redemptions'],
    pay: ['#/pay'],
    request: ['#/pay?tab=request'],
    'request-code': ['#/pay?tab=request', async (window) => {
        await window.page.getByRole('link', { name: 'Team lunch' }).click();
        await window.find('img', 'request.qr').waitFor();
    }],
    'request-pay': ['#/pay', async (window) => {
        await window.page.getByRole('link', { name: 'Birthday cake' }).click();
        await window.find('button', 'request.decline').waitFor();
    }],
    status: ['#/status'],
};
/** The pictures of the manual: the file, the view and the width. */
const MANUAL = [['wallet-desktop', 'home', 'desktop'], ['wallet-phone', 'home', 'phone'], ['wallet-thanks', 'thanks', 'phone'],
    ['wallet-request', 'request-code', 'phone'], ['wallet-rewards', 'rewards', 'desktop']];

async function fillWallet(wallet) {
    const seeded = await run(process.execPath,
        [join(ROOT, 'scripts/lib/demo-company.mjs'), wallet.url, join(wallet.dir, 'wallet')], { timeout: 600_000 });
    check(seeded.code === 0, seeded.stderr);
    const [user, emi] = await Promise.all([USER, 'Emi'].map((name) => wallet.person(name)));
    await user.post('/api/requests', { amount: '85', note: 'Team lunch' });
    await emi.post('/api/requests', { amount: '40', note: 'Birthday cake for Lila', payer: user.id });
    await user.pay(emi, '12.50', 'taxi', { message: 'My half of the taxi' });
    const { id, price } = (await user.get('/api/rewards')).items.find((reward) => Number(reward.price) < 500 && reward.stock !== 0);
    await user.post('/api/redemptions', { reward: id, price }, 'reward');
}

async function show(window, view) {
    const [route, steps] = VIEWS[view];
    await window.page.keyboard.press('Escape');
    await window.page.keyboard.press('Escape');
    await window.visit('#/status');
    await window.find('heading', 'status.title').waitFor();
    await window.visit(route);
    await steps?.(window);
    await window.page.mouse.move(0, 0);
    await window.settle();
    await window.page.waitForTimeout(300);  // Parts such as suggestions load without a placeholder.
}

await suite("the screenshots of the wallet's pages", async () => {
    const wallet = await Wallet.start({ ...options, fileKeys: true });
    teardown((failed) => wallet.end(failed));
    const pages = await pagesOf(wallet.url, options['served-by']);
    teardown(() => pages.close());
    await fillWallet(wallet);
    const browser = await launch();
    teardown(() => browser.close());
    mkdirSync(options.all || options.out, { recursive: true });

    for (const size of ['desktop', 'phone']) {
        step(`the pages are saved at ${size} size`, async () => {
            const window = await WalletWindow.open(browser, pages.url, { size, language: options.language });
            const saveBothThemes = async (view) => {
                for (const colorScheme of ['dark', 'light']) {
                    await window.page.emulateMedia({ colorScheme });
                    await window.page.screenshot({ path: join(options.all, `${view}-${size}-${colorScheme}.png`) });
                }
            };
            await window.settle();
            if (options.all) await saveBothThemes('login');
            await window.logIn(USER);
            for (const view of options.all ? Object.keys(VIEWS) : []) {
                await show(window, view);
                await saveBothThemes(view);
            }
            for (const [name, view] of options.all ? [] : MANUAL.filter((picture) => picture[2] === size)) {
                const path = join(options.out, `${name}.png`);
                await show(window, view);
                await window.page.screenshot({ path, clip: size === 'desktop' ? DESKTOP_CLIP : undefined });
                check(statSync(path).size <= BYTES_MAX, `${name}.png has at most ${BYTES_MAX} bytes`);
            }
            check(window.problems.length === 0, window.problems.join('\n'));
            await window.context.close();
        });
    }
});
