// Fills a new demo wallet with an invented company, through the wallet's public API.
// usage: demo-company.mjs WALLET-URL WALLET-FOLDER
//
// A file in the wallet's folder records the progress. An interrupted run continues at the next start, and a wallet that
// has been filled or used is left alone.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { COLLEAGUES, DEMO_USERS, PAYMENTS, PAYMENT_REQUEST, POSTS, REDEMPTIONS, REPORT, REWARDS,
    VALUES } from './demo-company-data.mjs';

const ALLOWANCE = '300';
const TIMEOUT_MS = 120_000;
const POLL_MS = 50;

const [url, folder] = process.argv.slice(2);
const progressFile = join(folder, 'demo-company');

/**
 * Calls `attempt` until it returns a truthy value, and returns that value.
 * @template T
 * @param {string} goal
 * @param {() => Promise<T | undefined>} attempt
 * @returns {Promise<T>}
 */
async function waitFor(goal, attempt) {
    for (const deadline = Date.now() + TIMEOUT_MS; Date.now() < deadline; await sleep(POLL_MS)) {
        const result = await attempt();
        if (result) return result;
    }
    throw new Error(`timed out waiting for ${goal}`);
}

/** A user's browser session. */
class Session {
    /** @type {Record<string, string>} */
    headers = { 'content-type': 'application/json' };
    id = '';

    /** @param {string} id */
    static async logIn(id) {
        const session = Object.assign(new Session(), { id });
        await session.send('/api/login', { person: id });
        session.headers['otento-csrf'] = (await session.send('/api/me')).csrf;
        return session;
    }

    /**
     * Sends a GET, or a POST if there is a body, and returns the response's JSON. Repeats the request while the wallet is
     * not ready or the payment is pending.
     * @param {string} path
     * @param {object} [body]
     * @param {string} [key]  The idempotency key.
     * @returns {Promise<any>}
     */
    send(path, body, key) {
        return waitFor(path, async () => {
            const response = await fetch(url + path, { method: body ? 'POST' : 'GET', body: JSON.stringify(body),
                headers: { ...this.headers, ...key ? { 'idempotency-key': `demo ${key}` } : {} },
                signal: AbortSignal.timeout(TIMEOUT_MS) });
            const result = /** @type {any} */ (await response.json());
            if (response.status === 503 || result.state === 'sending') return undefined;
            if (!response.ok || result.state === 'failed') throw new Error(`${path}: ${result.error ?? result.failure}`);
            const cookie = response.headers.get('set-cookie');
            if (cookie) this.headers.cookie = cookie.split(';')[0];
            return result;
        });
    }
}

/** @typedef {(name: string) => Session} SessionOf */

/** @returns {Promise<{ id: string, name: string, email: string, role: string }[]>} */
const listUsers = async () => (await new Session().send('/api/start')).people;

/**
 * Creates the settings and the colleagues, and logs everyone in.
 * @param {Session} admin
 * @returns {Promise<SessionOf>}
 */
async function createPeople(admin) {
    await admin.send('/api/admin/company', { timeZone: 'Asia/Tokyo', values: VALUES.map((value) => value.join('\t')) });
    const rows = COLLEAGUES.map(([login, ...details]) => [`${login}@example.com`, ...details].join());
    await admin.send('/api/admin/import', { table: ['email,name,reading,department,coins', ...rows].join('\n') });
    const sessions = new Map(await Promise.all((await listUsers()).map(async ({ id, name, email }) =>
        /** @type {const} */ ([email ? email.split('@')[0] : name.split(' ')[0], await Session.logIn(id)]))));
    /** @type {SessionOf} */
    const as = (name) => {
        const session = sessions.get(name);
        if (!session) throw new Error(`the wallet has no demo user ${name}`);
        return session;
    };
    await Promise.all(DEMO_USERS.map(([name, reading, department]) => as(name).send('/api/profile', { reading, department })));
    return as;
}

/**
 * @param {Session} admin
 * @param {SessionOf} as
 */
async function handOutCoins(admin, as) {
    await Promise.all(COLLEAGUES.map(([login, , , , amount]) =>
        admin.send('/api/admin/mint', { person: as(login).id, amount }, `coins of ${login}`)));
    await admin.send('/api/admin/allowance-schedule', { interval: 'monthly', amount: ALLOWANCE }, 'schedule');
    await waitFor('the first allowances', async () => {
        const { lastRenewalMs, pending } = await admin.send('/api/admin/allowance-schedule');
        return lastRenewalMs > 0 && pending === 0;
    });
}

/** @param {SessionOf} as */
async function writePosts(as) {
    for (const [index, [from, to, amount, value, message, ...reactions]] of POSTS.entries()) {
        const recipients = to.split(' ').map((name) => as(name).id);
        const { id } = await as(from).send('/api/posts', { to: recipients, amount, value, message }, `post ${index}`);
        for (const [emoji, ...people] of reactions.map((reaction) => reaction.split(' '))) {
            await Promise.all(people.map((person) => person.split('+')).map(([name, coins]) =>
                as(name).send('/api/posts/react', { post: id, emoji, amount: coins }, `reaction ${index}`)));
        }
        if (message.startsWith(REPORT.postStart)) await as(REPORT.by).send('/api/posts/report', { post: id, reason: REPORT.reason });
    }
}

/**
 * @param {Session} admin
 * @param {SessionOf} as
 */
async function spendCoins(admin, as) {
    const rewards = new Map();
    for (const [index, [emoji, name, description, price, stock]] of REWARDS.entries()) {
        rewards.set(emoji, await admin.send('/api/admin/rewards', { emoji, name, description, price, stock }, `reward ${index}`));
    }
    for (const { by, emoji, note, fulfilled } of REDEMPTIONS) {
        const { id: reward, price } = rewards.get(emoji);
        const { id, status } = await as(by).send('/api/redemptions', { reward, price, note }, 'redemption');
        if (fulfilled && status === 'open') await admin.send('/api/admin/redemptions/fulfill', { id });
    }
    for (const { from, to, amount, note } of PAYMENTS) {
        await as(from).send('/api/payments', { to: as(to).id, amount, message: note }, 'payment');
    }
    const { from, payer, ...request } = PAYMENT_REQUEST;
    await as(from).send('/api/requests', { ...request, payer: as(payer).id }, 'request');
}

async function main() {
    const progress = existsSync(progressFile) ? readFileSync(progressFile, 'utf8').trim() : '';
    if (progress === 'done') return;
    const users = await listUsers();
    const adminId = users.find(({ role }) => role === 'admin')?.id;
    const admin = adminId && await Session.logIn(adminId);
    if (admin && (progress === 'started' || await isUnused(admin, users.length))) {
        writeFileSync(progressFile, 'started\n');
        const as = await createPeople(admin);
        await handOutCoins(admin, as);
        await writePosts(as);
        await spendCoins(admin, as);
    }
    writeFileSync(progressFile, 'done\n');
}

/**
 * Returns true if the wallet has only the demo users, no bonus and no action of an administrator.
 * @param {Session} admin
 * @param {number} userCount
 */
async function isUnused(admin, userCount) {
    const lists = await Promise.all(['/api/feed', '/api/audit/events'].map((path) => admin.send(path)));
    return userCount === DEMO_USERS.length && lists.every((list) => list.length === 0);
}

await main().catch((error) => {
    console.error(`cannot create the demo company: ${error.message}`);
    process.exitCode = 1;
});
