// Measures the wallet's feed, statistics and history filters with a large synthetic history. Prints the processor time that the
// wallet needs to index that history and to serve each route. With --postgres, read the latencies, which include the database.
// A quarter of the entries are bonuses. One account, like a cafeteria, receives half of the transfers.
import { readFileSync } from 'node:fs';
import { parseOptions, sleep } from '../../e2e/support/lib.mjs';
import { Wallet } from '../../e2e/support/wallet/wallet.mjs';
import { percentile } from './measure.mjs';

const options = parseOptions({ people: 50_000, entries: 1_000_000, postgres: false });
const REQUESTS = 20;
const YEAR_MS = 365 * 86_400_000;
const wallet = await Wallet.start({ ...options, fileKeys: true });

function walletCpuMs() {
    const fields = readFileSync(`/proc/${wallet.process.pid}/stat`, 'utf8').split(') ')[1].split(' ');
    return 10 * (Number(fields[11]) + Number(fields[12]));
}

const numbers = (count) => `WITH RECURSIVE n(i) AS (SELECT CAST(0 AS BIGINT) UNION ALL SELECT i + 1 FROM n WHERE i + 1 < ${count})`;
const hex = (value, digits) => (options.postgres ? `lpad(to_hex(${value}), ${digits}, '0')` : `printf('%0${digits}x', ${value})`);
const address = (value) => `'0x' || ${hex(`1 + (${value}) % ${options.people}`, 40)}`;

/** Adds users in 500 departments, and a year of entries of no value in the first block. */
async function addHistory(cafeteria) {
    await wallet.sql(`INSERT INTO people(id, issuer, subject, name, email, role, active, address, sealed_key, nonce, created_ms, department, sort_key)
        ${numbers(options.people)}
        SELECT 'e' || i, 'bench', 'e' || i, 'Employee ' || i, '', 'user', 1, ${address('i')}, '', 0, 0, 'Team ' || (i % 500), 'e' FROM n`);
    await wallet.sql('DELETE FROM post_refreshes');
    await wallet.sql('DELETE FROM supply_points');
    await wallet.sql(`INSERT INTO entries(block, position, tx, kind, sender, receiver, amount, category, at_ms) ${numbers(options.entries)}
        SELECT 0, i, '0x' || ${hex('i * 2654435761 % 4294967296', 8)} || ${hex('i', 56)}, CASE WHEN i % 4 = 0 THEN 'bonus' ELSE 'transfer' END,
               ${address('i / 4 * 7919')}, CASE WHEN i % 2 = 1 THEN '${cafeteria.address}' ELSE ${address('i / 4 * 104729 + i / 1000')} END, '0',
               CASE WHEN i % 4 = 0 THEN 'value ' || (i / 4 % 7) ELSE '' END, ${Date.now() - YEAR_MS} + i * ${Math.floor(YEAR_MS / options.entries)} FROM n`);
}

let failed = true;
try {
    const [admin, cafeteria, rare, member] = await Promise.all(['Aoi', 'Chidori', 'Daichi', 'Emi'].map((name) => wallet.person(name)));
    const { person } = await cafeteria.get('/api/me');
    await wallet.stop();
    await addHistory(person);
    await wallet.sql(`UPDATE people SET department = CASE id WHEN '${rare.id}' THEN 'Rare' ELSE 'Team 7' END WHERE id IN ('${rare.id}', '${member.id}')`);
    await wallet.serve();
    while ((await admin.get('/api/admin/overview?months=1')).catchingUp) await sleep(3000);
    console.log(`indexing ${options.entries} entries: ${(walletCpuMs() / 1000).toFixed(1)} s of processor time`);

    for (const [name, user, path] of [
        ['any user', rare, '/api/posts'], ['any user', rare, '/api/posts?limit=100'], ['any user', rare, '/api/feed'],
        ['a department', member, '/api/posts?filter=department'], ['a department without posts', rare, '/api/posts?filter=department'],
        ['a user without posts', rare, '/api/posts?filter=me'], ['any user', rare, '/api/posts?person=e7'], ['any user', rare, '/api/recognition?person=e7'],
        ['the cafeteria', cafeteria, '/api/history'], ['the cafeteria', cafeteria, '/api/history?kind=bonus'], ['the cafeteria', cafeteria, '/api/history?kind=mint'],
        ['the cafeteria', cafeteria, '/api/history?person=e7'], ['a user', rare, `/api/history?person=${cafeteria.id}`],
        ['an administrator', admin, '/api/admin/history?user=e7'], ['an administrator', admin, '/api/admin/overview'],
        ['an administrator', admin, '/api/admin/overview?months=24']]) {
        const [times, before] = [[], walletCpuMs()];
        for (let i = 0; i < REQUESTS; i++) {
            const began = performance.now();
            await /** @type {typeof admin} */ (user).get(path);
            times.push(performance.now() - began);
        }
        console.log(`${`${path} for ${name}`.padEnd(70)} ${((walletCpuMs() - before) / REQUESTS).toFixed(1)} ms of processor time, p50 ${percentile(times, 50).toFixed(1)} ms`);
    }
    failed = false;
} finally {
    await wallet.end(failed);
}
