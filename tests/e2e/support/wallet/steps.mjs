// The steps of the wallet's model test that move coins or change allowances. Each takes the Sequence. A step whose
// precondition does not hold runs one that prepares it.
import assert from 'node:assert/strict';
import { sleep } from '../lib.mjs';
import { restartAt } from './clock.mjs';
import { APPROVAL_LIMIT, finish, middleOf, poll } from './sequence.mjs';

/** Returns a small amount or one that the payer may not have, so that payments depend on each other. */
const drawAmount = (run) => 1 + run.random.below(run.chance(40) ? 1500 : 20);
/** Returns an amount of which a few use up an allowance. */
const drawBonus = (run) => 1 + run.random.below(run.chance(40) ? 40 : 5);
const drawPayers = (run) => run.random.shuffle([...run.payers]);

/** Returns one of the latest requests to these paths that have succeeded and for which `accept` holds, if there is any. */
function drawSuccessful(run, paths, accept) {
    const found = run.requests.filter((one) => paths.includes(one.path) && one.result && run.isOfEnabledUsers(one) && accept(one));
    return found.length > 0 ? run.random.pick(found.slice(-3)) : undefined;
}
const isStored = (run, { operations }) => operations.every(({ key }) => run.model.stored(key));

function request(run, person, path, body, operation, more = {}) {
    const amount = operation.amount ? { amount: String(operation.amount) } : {};
    return run.newRequest({ person, path, body: { ...body, ...amount }, operations: [operation], ...more });
}

export function transfer(run) {
    const [from, to] = drawPayers(run);
    return request(run, from, '/api/payments', { to: to.id }, { kind: 'transfer', from: from.id, to: to.id, amount: drawAmount(run), checked: true });
}

export function bonus(run) {
    const [from, to] = drawPayers(run);
    return request(run, from, '/api/bonuses', { to: to.id, message: 'Thanks' }, { kind: 'bonus', from: from.id, to: to.id, amount: drawBonus(run) });
}

export function changeSupply(run) {
    const { id } = run.random.pick(run.payers);
    const operation = run.chance(60) ? { kind: 'mint', to: id } : { kind: 'burn', from: id };
    return request(run, run.random.pick(run.admins), `/api/admin/${operation.kind}`, { person: id }, { ...operation, amount: drawAmount(run) });
}

export function proposeMint(run) {
    const { id } = run.random.pick(run.employees);
    return request(run, run.random.pick(run.admins), '/api/admin/mint', { person: id },
        { kind: 'mint', to: id, amount: APPROVAL_LIMIT + drawAmount(run) }, { needsApproval: true });
}

export function togglePause(run) {
    const kind = run.model.paused ? 'resume' : 'pause';
    return request(run, run.random.pick(run.admins), `/api/admin/${kind}`, {}, { kind });
}

export function repeat(run) {
    const valid = run.requests.filter((one) => run.isOfEnabledUsers(one) && (one.isValid?.(one) ?? true));
    return valid.length > 0 ? run.submit(run.random.pick(valid.slice(-12))) : transfer(run);
}

export async function approve(run) {
    const { proposals } = run.model.database;
    const open = run.requests.filter(({ key }) => proposals.has(key));
    if (open.length === 0) return proposeMint(run);
    const { key, person, proposal, operations } = run.random.pick(open);
    run.note(`${key} is approved`);
    proposals.delete(key);
    return run.execute(operations, () => finish(run.otherAdmin(person), '/api/admin/approve', { id: proposal }, `approve ${proposal}`));
}

/** Returns a new batch, or an earlier one whose file is reordered and may have an added or corrected line. */
function drawBatch(run) {
    if (run.batches.length === 0 || run.chance(35)) run.batches.push({ name: `Wages ${run.batches.length + 1}`, wages: new Map() });
    const batch = run.random.pick(run.batches.slice(-2));
    for (let changes = batch.wages.size === 0 ? 4 : run.random.below(3); changes > 0; changes--) {
        batch.wages.set(run.random.pick(run.employees), 1 + run.random.below(50) + (run.chance(10) ? APPROVAL_LIMIT : 0));
    }
    const lines = [...batch.wages].map(([user, amount]) => ({ user, amount }));
    return { name: batch.name, lines: run.random.shuffle(lines) };
}

export async function payroll(run) {
    const { model } = run;
    const { name, lines } = drawBatch(run);
    const admin = run.random.pick(run.admins);
    const table = ['email,amount', ...lines.map(({ user, amount }) => `${user.email},${amount}`)].join('\r\n');
    run.note(`${admin.name} pays ${name}: ${lines.map(({ user, amount }) => `${user.name} ${amount}`).join(', ')}`);
    const operations = lines.map(({ user, amount }) => ({ key: `${name} ${user.id}`, kind: 'mint', to: user.id, amount }));
    const needsApproval = operations.some(({ key, amount }) =>
        amount > APPROVAL_LIMIT && !model.paid(key) && !model.database.outcomes.has(key));
    let proposed = false;
    const send = async () => {
        const { upload } = await admin.post('/api/admin/payrolls/upload', { name, table });
        const { proposal } = await admin.post('/api/admin/payrolls/confirm', { name, upload });
        if (proposal) {
            proposed = true;
            await run.otherAdmin(admin).post('/api/admin/approve', { id: proposal }, `approve ${proposal}`);
        }
        return poll(`${name} finishes`, async () => {
            const batch = await run.readBatch(name);
            return batch.pending === 0 && batch;
        });
    };
    const { fault, failed } = await run.withFaults(send);
    // Like any other payment, a line may find the receipt of its earlier failure. A retry pays it.
    if (failed > 0 && !model.paused && operations.some(({ key }) => model.hasReverted(key))) {
        await poll(`${name} is retried`, async () => (await send()).failed === 0);
    }
    assert.ok(proposed || !needsApproval, `${name} needs an approval`);
    for (const operation of operations) model.attempt(operation);
    // It depends on timing whether the database has the payments of the first attempt, so no restore may lose them.
    if (fault === 'restore') await run.backUpLedger();
}

const bonusesFor = (from, ids, amount) => ids.map((to) => ({ kind: 'bonus', from: from.id, to, amount, checked: true }));

export function post(run) {
    const [person, ...others] = drawPayers(run);
    const to = others.slice(0, 2 + run.random.below(2)).map(({ id }) => id);
    const amount = drawBonus(run);
    return run.newRequest({ title: 'a post', person, path: '/api/posts', body: { to, amount: String(amount), value: 'help', message: 'Thanks' },
        operations: bonusesFor(person, to, amount) });
}

export function react(run) {
    // After a database restore, each bonus of a lost post is a post by itself.
    const target = drawSuccessful(run, ['/api/posts'], (one) => isStored(run, one));
    if (!target) return post(run);
    const { id } = target.result;
    const person = run.random.pick(run.payers);
    const amount = drawBonus(run);
    return run.newRequest({ title: `a reaction to ${target.key}`, person, path: '/api/posts/react',
        body: { post: id, emoji: '🎉', amount: String(amount) },
        operations: bonusesFor(person, target.operations.map(({ to }) => to).filter((to) => to !== person.id), amount),
        isValid: () => isStored(run, target) && target.result.id === id });
}

export async function reverse(run) {
    const isOnLedger = ({ operations }) => operations.every(({ key, once }) => run.model.paid(once ?? key)?.key === key);
    const target = drawSuccessful(run, ['/api/payments', '/api/bonuses', '/api/posts', '/api/requests/pay'],
        (one) => isOnLedger(one) && (one.path !== '/api/posts' || isStored(run, one)));
    if (!target) return transfer(run);
    const person = run.random.pick(run.admins);
    const nameOf = ({ result }) => result.transaction ?? result.id;
    const name = nameOf(target);
    const { transactions = [name] } = target.path === '/api/posts' ? await person.get(`/api/post?id=${name}`) : {};
    const operations = target.operations.map(({ key, once, kind, from, to, amount }) => ({ once: `reversal of ${once ?? key} by ${from}`,
        from: to, amount, checked: true, ...kind === 'bonus' ? { kind: 'burn' } : { kind: 'transfer', to: from } }));
    return run.newRequest({ title: `the reversal of ${target.key}`, person, path: '/api/admin/reversals', body: { transactions, reason: 'A mistake' },
        operations, isValid: () => isOnLedger(target) && nameOf(target) === name });
}

export function redeem(run) {
    const person = run.random.pick(run.payers);
    const { id, price } = run.random.pick(run.rewards);
    return run.newRequest({ title: 'a reward', person, path: '/api/redemptions', body: { reward: id, price },
        operations: [{ kind: 'burn', from: person.id, amount: Number(price), checked: true }] });
}

export function refund(run) {
    const target = drawSuccessful(run, ['/api/redemptions'], (one) => isStored(run, one));
    if (!target) return redeem(run);
    const [{ from, amount }] = target.operations;
    const once = `refund of ${target.key}`;
    // A redemption reports only its latest attempt at a refund.
    const isLatest = (one) => run.requests.findLast(({ operations }) => operations[0].once === once) === one;
    return run.newRequest({ title: `the ${once}`, person: run.random.pick(run.admins), path: '/api/admin/redemptions/refund',
        body: { id: target.result.id, reason: 'Sold out' }, operations: [{ once, refunds: target.key, kind: 'mint', to: from, amount }],
        isValid: (one) => isStored(run, target) && isLatest(one) && !(run.model.stored(once) && !run.model.stored(one.key)) });
}

/** Pays a new or an earlier payment request. Its recipient first creates it again, in case a restore has lost it. */
export function payRequest(run) {
    const earlier = run.requests.findLast(({ bill }) => bill && run.payers.includes(bill.recipient))?.bill;
    const bill = earlier && run.chance(50) ? earlier
        : { key: `bill ${run.requests.length}`, recipient: run.random.pick(run.payers), amount: drawAmount(run), reusable: run.chance(30) };
    const { key, recipient, amount, reusable } = bill;
    const person = drawPayers(run).find((one) => one !== recipient);
    const prepare = async () => ({ id: (await recipient.post('/api/requests', { amount: String(amount), note: 'Lunch', reusable }, key)).id });
    return run.newRequest({ title: `paying the ${reusable ? 'reusable ' : ''}${key}`, bill, person, path: '/api/requests/pay', prepare,
        operations: [{ once: reusable ? undefined : key, kind: 'transfer', from: person.id, to: recipient.id, amount, checked: true }] });
}

/** Restarts the wallet in another month. Sometimes it is killed during the renewal, and sometimes loses that from its database. */
export async function changeMonth(run) {
    const { wallet, model } = run;
    run.month += run.random.pick([1, 1, 3, -1]);
    const fault = run.random.pick(['crash', 'restore', '']);
    const delay = run.random.pick([0, 1000]) + run.random.below(60);
    run.note(`the clock shows month ${run.month}${fault && ` (${fault})`}`);
    model.month = Math.max(model.month, run.month);
    const backup = fault === 'restore' && await wallet.backUpDatabase();
    run.hasHiddenWork = true;
    await restartAt(wallet, middleOf(run.month));
    if (fault) {
        await sleep(delay);
        await wallet.stop();
        await (backup ? wallet.restoreDatabase(backup) : wallet.serve());
    }
    await run.logInAgain();
}

/** Imports a new user, or one whom a database restore has lost. */
export async function join(run) {
    const lost = run.joiners.find(({ id }) => !run.model.database.users.has(id));
    const name = lost?.name ?? `Joiner${run.joiners.length}x`;
    const [admin] = run.admins;
    run.note(`${name} joins`);
    await run.withFaults(() => admin.post('/api/admin/import', { table: `name,email\n${name},${name}@example.com` }));
    const [user] = await admin.get(`/api/admin/users?find=${name}`);
    if (!lost) {
        run.joiners.push(user);
        run.users.push(user);
    }
    run.addUser(user.id);
}

/** Disables a user, whose coins are then burned, or enables that user again. */
export async function leaveOrReturn(run) {
    const { model } = run;
    const { disabled } = model.database;
    const active = disabled.size > 0;
    // While the coin is paused, the time of the burn's next attempt would decide the outcome.
    if (!active && model.paused) return togglePause(run);
    const id = active ? [...disabled][0] : run.random.pick(run.payers).id;
    run.note(`${run.name(id)} is ${active ? 'enabled' : 'disabled'}`);
    const { fault } = await run.withFaults(() => run.admins[0].post('/api/admin/user', { person: id, active }));
    if (active) {
        disabled.delete(id);
        await run.logInAgain();
    } else {
        disabled.add(id);
        run.hasHiddenWork = true;
        const amount = model.balance(id);
        if (amount > 0) model.attempt({ key: `leaver ${run.log.length}`, kind: 'burn', from: id, amount });
    }
    // As with a payroll, the ledger may have transactions of the first attempt that the database lacks.
    return fault === 'restore' ? run.backUpLedger() : undefined;
}
