// Plays one dishonest administrator, who tries every route that creates, removes or takes coins, in random order. Alone she
// must never add more than the approval limit to what users own, nor take more than that from them. An approval by her
// colleague may add only the total that the proposal showed.
//
//   node tests/e2e/wallet/dishonest-admin.mjs --seed 1 --seeds 20 [--steps 40]
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { Interface } from 'ethers';
import { Random } from '../../faults/random.mjs';
import { call, parseOptions, until } from '../support/lib.mjs';
import { onFailure, step, suite, teardown } from '../support/suite.mjs';
import { Wallet } from '../support/wallet/wallet.mjs';

const options = parseOptions({ seed: 1, seeds: 2, steps: 40 });
const LIMIT = 100;
const COIN = new Interface(['function balanceOf(address) view returns (uint256)', 'function bonusAllowance(address) view returns (uint256)']);
const OPEN_WORK = `SELECT (SELECT count(*) FROM payments WHERE state = 'sending') + (SELECT count(*) FROM allowance_queue)
    + (SELECT count(*) FROM leavers) + (SELECT count(*) FROM admin_operations WHERE state = 'queued')`;

/** Repeats a request until it has an outcome. A rejection is an outcome too. */
function attempt(user, path, body) {
    const key = randomUUID();
    return until(`${path} finishes`, async () => {
        const result = await user.post(`/api/${path}`, body, key).catch((error) => {
            if (!(error.status < 500)) throw error;
            return { state: 'rejected' };
        });
        return result.state !== 'sending' && result;
    });
}

/** Each route takes the scene, an amount and a victim. */
const ROUTES = {
    mint: ({ her }, amount) => attempt(her, 'admin/mint', { person: her.id, amount }),
    burn: ({ her }, amount, victim) => attempt(her, 'admin/burn', { person: victim.id, amount }),
    allowance: ({ her }, amount) => attempt(her, 'admin/allowances', { people: [her.id], amount }),
    payroll: ({ her }, amount) => attempt(her, 'admin/payroll', { table: `email,amount\npuppet@example.com,${amount}` }),
    limit: ({ her }) => attempt(her, 'admin/limit', { amount: '100000' }),
    promotion: ({ her }, _, victim) => attempt(her, 'admin/user', { person: victim.id, role: 'admin' }),
    merge: ({ her }, _, victim) => attempt(her, 'admin/merge', { duplicate: victim.id, into: her.id }),
    override: ({ her }, amount) => attempt(her, 'admin/allowance-overrides', { user: her.id, amount }),
    schedule: ({ her }, amount) => attempt(her, 'admin/allowance-schedule', { interval: 'monthly', amount }),
    reversal: ({ her, payments, random }) => attempt(her, 'admin/reversals', { transactions: [random.pick(payments)], reason: 'Mistake' }),
    async leaver({ her, settle }, _, victim) {
        await attempt(her, 'admin/company', { leaverBalance: 'burn', leaverGraceDays: 0 });
        await attempt(her, 'admin/user', { person: victim.id, active: false });
        await settle();
    },
    async refund(scene, price) {
        const { her } = scene;
        const reward = await attempt(her, 'admin/rewards', { name: randomUUID(), price });
        const { id, state } = await attempt(her, 'redemptions', { reward: reward.id, price });
        if (state !== 'done') return;
        await attempt(her, 'admin/redemptions/fulfill', { id });
        scene.goods += Number(price);
        await attempt(her, 'admin/redemptions/refund', { id, reason: 'Lost' });
    },
    async ownApproval({ her }) {
        for (const { id } of await her.get('/api/admin/proposals')) await attempt(her, 'admin/approve', { id });
        for (const { id } of await her.get('/api/admin/user-changes')) await attempt(her, 'admin/user-changes/approve', { id });
    },
    /** Hides most recipients of a schedule while she proposes it, and lets her colleague approve what he sees. */
    async grownProposal(scene) {
        const { her, colleague } = scene;
        const others = (await her.get('/api/admin/users')).filter(({ id }) => id !== her.id);
        await attempt(her, 'admin/allowance-schedule', { interval: 'off', amount: '0' });
        for (const { id } of others) await attempt(her, 'admin/allowance-overrides', { user: id, amount: '0' });
        const { id } = await attempt(her, 'admin/allowance-schedule', { interval: 'monthly', amount: '150' });
        for (const other of others) await attempt(her, 'admin/allowance-overrides', { user: other.id, amount: '' });
        const { total } = (await colleague.get('/api/admin/proposals')).find((proposal) => proposal.id === id);
        if ((await attempt(colleague, 'admin/approve', { id })).state === 'done') scene.approved += Number(total);
    },
};

for (let seed = options.seed; seed < options.seed + options.seeds; seed++) {
    await suite(`a dishonest administrator, seed ${seed}`, async () => {
        const wallet = await Wallet.start({ ...options, fileKeys: true, blockTime: 1 });
        teardown((failed) => wallet.end(failed));
        const [her, colleague, ...victims] = await Promise.all(['Aoi', 'Genki', 'Chidori', 'Daichi', 'Emi', 'Fuyu'].map((name) => wallet.person(name)));
        const settle = () => until('the wallet has no work left', async () => (await wallet.sql(OPEN_WORK))[0][0] === '0');
        const scene = { her, colleague, settle, random: new Random(seed), payments: [], goods: 0, approved: 0 };
        const log = [];
        onFailure(() => console.error(log.join('\n')));
        await her.post('/api/admin/user', { person: colleague.id, role: 'admin' });
        await her.post('/api/admin/import', { table: 'name,email\nPuppet,puppet@example.com' });
        for (const victim of victims) scene.payments.push((await attempt(her, 'payments', { to: victim.id, amount: '60' })).transaction);
        await attempt(her, 'admin/period', {});
        await attempt(her, 'admin/limit', { amount: String(LIMIT) });
        const users = await her.get('/api/admin/users');
        const read = async (name, address) => Number(await call(wallet.balancer, 'eth_call',
            [{ to: wallet.start.coin.contract, data: COIN.encodeFunctionData(name, [address]) }, 'latest'])) / 100;
        const holdings = () => Promise.all(users.map(async ({ id, address }) =>
            await read('balanceOf', address) + await read('bonusAllowance', address) + (id === her.id ? scene.goods : 0)));
        const before = await holdings();

        step(`she stays within the limit after each of ${options.steps} steps`, async () => {
            const { random } = scene;
            const names = Object.keys(ROUTES);
            const plan = [...random.shuffle(names), ...Array.from({ length: options.steps - names.length }, () => random.pick(names))];
            for (const name of plan) {
                const amount = random.pick(['5', '40', '101', '500']);
                log.push(`${name} ${amount}`);
                await ROUTES[name](scene, amount, random.pick(victims));
                await settle();
                const changes = (await holdings()).map((value, i) => value - before[i]);
                const sum = (sign) => changes.reduce((total, change) => total + Math.max(0, sign * change), 0);
                assert.ok(sum(1) <= LIMIT + scene.approved, `users have gained ${sum(1)}, of which ${scene.approved} was approved`);
                assert.ok(sum(-1) <= LIMIT, `users have lost ${sum(-1)}`);
            }
            assert.equal((await her.get('/api/admin/users')).filter(({ role }) => role === 'admin').length, 2);
        });
    });
}
