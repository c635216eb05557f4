// Opens every page of a wallet that has many users, and prints the time until each is usable: from the start of the
// navigation until the page has its heading and nothing on it is loading. Each page is loaded anew, with a warm cache
// of the static files, and the median of --runs loads counts. The table also names the slowest request of each page.
import { ADMIN_ROUTES, createDemoCompany, openAs } from '../../browser/wallet-admin-lib.mjs';
import { launch, pagesOf } from '../../browser/wallet-window.mjs';
import { parseOptions, sleep, until } from '../../e2e/support/lib.mjs';
import { Wallet } from '../../e2e/support/wallet/wallet.mjs';

const options = parseOptions({ people: 50_000, runs: 3, postgres: false, 'served-by': '' });
const TARGET_MS = 1000;
const IMPORT_ROWS = 5000;
const DEPARTMENTS = 500;
const SETUP_SECONDS = 1800;
const wallet = await Wallet.start({ ...options, fileKeys: true });

/** Imports the users, waits for their allowances, and uploads a payroll with a line for each. */
async function addUsers(admin) {
    const numbers = Array.from({ length: options.people }, (_, i) => i);
    for (let first = 0; first < options.people; first += IMPORT_ROWS) {
        const rows = numbers.slice(first, first + IMPORT_ROWS).map((i) => `Employee ${i},e${i}@example.com,Team ${i % DEPARTMENTS}`);
        const table = ['name,email,department', ...rows].join('\n');
        await until('the users are imported', () => admin.post('/api/admin/import', { table }), SETUP_SECONDS);
    }
    const table = ['email,amount', ...numbers.map((i) => `e${i}@example.com,10`)].join('\n');
    await until('the payroll is uploaded', () => admin.post('/api/admin/payrolls/upload', { name: 'Everyone', table }), SETUP_SECONDS);
    while ((await admin.get('/api/admin/allowance-schedule')).pending > 0) {
        await sleep(2000);
    }
}

/** Runs in the page before its scripts. It records when the page became usable, and its slowest request until then. */
function recordUsable() {
    const { document, MutationObserver, requestAnimationFrame } = /** @type {any} */ (globalThis);
    const isUsable = () => document.querySelector('h1') && !document.querySelector('[aria-busy=true]');
    new MutationObserver(() => requestAnimationFrame(() => {
        if (!isUsable()) {
            globalThis.usable = undefined;
        } else if (!globalThis.usable) {
            const [slowest] = performance.getEntriesByType('resource').sort((one, other) => other.duration - one.duration);
            globalThis.usable = { ms: performance.now(), request: new URL(slowest.name).pathname, requestMs: slowest.duration };
        }
    })).observe(document, { childList: true, subtree: true });
}

async function measure({ page, url }, route) {
    const results = [];
    for (let run = 0; run < options.runs; run++) {
        // A changed query makes the browser load the document again.
        await page.goto(`${url}?${Math.random()}#/${route}`);
        results.push(await (await page.waitForFunction(() => globalThis.usable)).jsonValue());
    }
    const errors = await page.getByRole('alert').allInnerTexts();
    const { ms, request, requestMs } = results.sort((one, other) => one.ms - other.ms)[Math.floor(options.runs / 2)];
    const remark = errors.length > 0 ? `FAILED: ${errors[0]}` : ms > TARGET_MS ? 'SLOW' : '';
    console.log(`${route.replace(/[0-9a-f]{16,}/, 'ID').padEnd(34)} ${ms.toFixed(0).padStart(5)} ms   ${request} ${requestMs.toFixed(0)} ms  ${remark}`);
    if (errors.length > 0) process.exitCode = 1;
}

const [browser, pages] = await Promise.all([launch(), pagesOf(wallet.url, options['served-by'])]);
let failed = true;
try {
    await createDemoCompany(wallet);
    const [admin, employee] = await Promise.all(['Aoi', 'Emi'].map((name) => wallet.person(name)));
    await addUsers(admin);
    const [post] = (await employee.get('/api/posts')).items;
    const request = await admin.post('/api/requests', { amount: '5', note: 'Lunch' });
    console.log(`${options.people} users are ready`);
    for (const [user, routes] of /** @type {[object, string[]][]} */ ([
        [employee, ['home', `post/${post.id}`, 'people', `people/${admin.id}`, 'history', 'rewards', 'pay', `pay/${request.id}`,
            'notifications', 'profile', 'status']],
        [admin, [...ADMIN_ROUTES, 'admin/users?find=employee+4999', `admin/users/${employee.id}`, 'admin/payroll?batch=Everyone']],
    ])) {
        const window = await openAs(browser, pages.url, user, { route: routes[0] });
        await window.context.addInitScript(recordUsable);
        for (const route of routes) await measure(window, route);
        await window.context.close();
    }
    failed = false;
} finally {
    await Promise.all([browser.close(), pages.close()]);
    await wallet.end(failed);
}
