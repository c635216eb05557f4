// Opens every administration page of an invented company at both widths, and checks each with axe-core.
// With --shots FOLDER it saves a picture of each in both themes, and with --out FOLDER the manual's pictures.
// --only TEXT selects the views whose name matches.
import { join } from 'node:path';
import { parseOptions, until } from '../e2e/support/lib.mjs';
import { Wallet } from '../e2e/support/wallet/wallet.mjs';
import { inspect } from './browser.mjs';
import { ADMIN_ROUTES, createDemoCompany, openAs, whenLoaded } from './wallet-admin-lib.mjs';
import { launch, pagesOf } from './wallet-window.mjs';

const options = parseOptions({ 'served-by': '', shots: '', out: '', only: '', 'desktop-language': 'en', 'phone-language': 'ja' });
const wallet = await Wallet.start({ ...options, fileKeys: true });

/** Adds what only administrators see: overrides, payrolls, a hidden post, a token, a limit and proposals. */
async function addAdministration(admin) {
    const [second, user] = await Promise.all(['Daichi', 'Emi'].map((name) => wallet.person(name)));
    const colleagues = (await admin.get('/api/admin/users')).filter(({ email }) => email).slice(0, 6);
    const table = (amount) => ['email,amount', ...colleagues.map(({ email }) => `${email},${amount}`)].join('\n');
    await admin.post('/api/admin/user', { person: second.id, role: 'admin' });
    await admin.post('/api/admin/allowance-overrides', { department: 'Support', amount: '400' }, 'support');
    await admin.post('/api/admin/allowance-overrides', { user: colleagues[0].id, amount: '600' }, 'manager');
    await until('the payroll is paid', async () =>
        (await admin.post('/api/admin/payroll', { table: table(200) }, 'Hackathon prizes')).state === 'done');
    await admin.post('/api/admin/payrolls/upload',
        { name: 'Anniversaries', message: 'Happy anniversary!', table: `${table(500)}\nleft@example.com,500` });
    const { items: posts } = await admin.get('/api/posts');
    await admin.post('/api/admin/posts/hide', { post: posts.at(-1).id, hidden: true, reason: 'It names a customer.' });
    await admin.post('/api/admin/scim/token', {});
    await admin.post('/api/admin/limit', { amount: '2000' });
    await admin.post('/api/admin/mint', { person: user.id, amount: '500', message: 'Referral award' }, 'referral');
    await second.post('/api/admin/mint', { person: colleagues[1].id, amount: '3000', message: 'Ten years with us' }, 'ten years');
    await second.post('/api/admin/payroll', { table: table(1000) }, 'Year-end awards');
    await admin.post('/api/admin/allowance-schedule', { interval: 'monthly', amount: '500' }, 'more');
    await user.get('/api/admin/users').catch(() => {});
    return user;
}

/** Invents the earlier months of the charts, because the company is only minutes old. */
async function inventMonths(route) {
    const json = await (await route.fetch()).json();
    const latest = json.months.at(-1);
    json.months = json.months.map(({ month }, index) => {
        const share = [0.42, 0.55, 0.74, 0.7, 0.88][index] ?? 1;
        const counts = ['givers', 'receivers', 'bonuses'].map((name) => [name, Math.round(latest[name] * share)]);
        const circulation = index === 5 ? latest.circulation : String(Math.round(latest.circulation * (0.5 + index / 10)));
        return { month, ...Object.fromEntries(counts), amount: String(Math.round(latest.amount * share)), circulation };
    });
    await route.fulfill({ json });
}

/** Returns the views as [name, route, the step that opens a dialog]. */
function viewsOf(user) {
    const main = (page) => page.locator('main .button.primary').first().click();
    const review = (open, text) => async (page) => {
        await open(page);
        await page.locator('[role=dialog] [data-autofocus]').fill(text);
        await page.locator('[role=dialog] [type=submit]').click();
        await page.locator('[role=dialog] dl').waitFor();
    };
    return [
        ...ADMIN_ROUTES.map((route) => [route.slice('admin/'.length).replace('?tab=', '-'), route]),
        ['user', `admin/users/${user.id}`],
        ['batch-problems', 'admin/payroll?batch=Anniversaries'],
        ['batch-proposed', 'admin/payroll?batch=Year-end+awards'],
        ['dialog-mint', `admin/users/${user.id}`, review(main, '1800')],
        ['dialog-reverse', 'admin/moderation', review((page) => page.locator('article button').nth(1).click(), 'Sent twice')],
        ['dialog-schedule', 'admin/allowances', main],
        ['dialog-payroll', 'admin/payroll', main],
        ['dialog-reward', 'admin/rewards?tab=catalog', main],
    ].filter(([name]) => new RegExp(options.only).test(name));
}

async function takePictures({ page }, name, isDialog) {
    for (const colorScheme of ['dark', 'light']) {
        await page.emulateMedia({ colorScheme });
        if (options.shots) await page.screenshot({ path: join(options.shots, `${name}-${colorScheme}.png`), fullPage: !isDialog });
    }
    const published = { 'desktop-overview': 'wallet-admin-overview', 'desktop-dialog-mint': 'wallet-admin-confirmation' }[name];
    if (options.out && published) await page.screenshot({ path: join(options.out, `${published}.png`) });
}

const [browser, pages] = await Promise.all([launch(), pagesOf(wallet.url, options['served-by'])]);

try {
    await createDemoCompany(wallet);
    const admin = await wallet.person('Aoi');
    const user = await addAdministration(admin);
    const problems = [];
    for (const size of ['desktop', 'phone']) {
        const window = await openAs(browser, pages.url, admin, { size, language: options[`${size}-language`] });
        await window.page.route('**/api/admin/overview?*', inventMonths);
        for (const [name, route, openDialog] of viewsOf(user)) {
            await window.go('admin/settings?tab=none');
            await window.go(route);
            await whenLoaded(window.page);
            await openDialog?.(window.page);
            await inspect(window, `${size}-${name}`);
            await takePictures(window, `${size}-${name}`, Boolean(openDialog));
        }
        problems.push(...window.problems);
    }
    console.log(problems.join('\n') || 'no problems');
    process.exitCode = problems.length > 0 ? 1 : 0;
} finally {
    await Promise.all([browser.close(), pages.close()]);
    await wallet.end(false);
}
