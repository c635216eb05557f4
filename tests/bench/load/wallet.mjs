// Measures a company's use of the wallet: importing employees, granting allowances and paying wages, then payments from many
// users at a steady rate, each timed from request to "done". Three nodes, a load balancer and the wallet run on the same machine.
// Prints a table.
import { parseOptions, sleep } from '../../e2e/lib.mjs';
import { Wallet } from '../../e2e/wallet/wallet.mjs';
import { percentile } from './measure.mjs';

const options = parseOptions({ people: 5000, payers: 100, perSecond: 100, seconds: 30, postgres: false });
const tell = (what, figure) => console.log(`${what.padEnd(52)}${figure}`);

const wallet = await Wallet.start(options);
let failed = true;
try {
    const admin = await wallet.person('Aoi');
    const timed = async (what, work) => {
        const began = performance.now();
        const answer = await work();
        if (answer.state && answer.state !== 'done') throw new Error(`${what}: ${answer.state} ${answer.failure}`);
        tell(what, `${((performance.now() - began) / 1000).toFixed(2)} s`);
    };
    const mails = Array.from({ length: options.people }, (_, i) => `e${i}@example.com`);
    const table = (first, columns) => [first, ...columns].join('\r\n');
    await timed(`${options.people} employees imported`, () => admin.post('/api/admin/import', { table: table('name,email', mails.map((mail, i) => `${i < options.payers ? 'Payer' : 'Employee'} ${i},${mail}`)) }));
    await timed(`${options.people} allowances granted`, () => admin.post('/api/admin/allowances', { amount: '100' }, 'allowances'));
    await timed(`${options.payers} wages paid`, () => admin.post('/api/admin/payroll', { table: table('email,amount', mails.slice(0, options.payers).map((mail) => `${mail},1000`)) }, 'wages'));

    wallet.start.people = await admin.get('/api/admin/people?find=Payer');
    const payers = [];
    for (const { name } of wallet.start.people) payers.push(await wallet.person(name));

    const times = [];
    const under = [];
    const began = performance.now();
    for (let i = 0; i < options.perSecond * options.seconds; i++) {
        // Send on a fixed schedule, regardless of responses, because real users do not wait for each other.
        const due = began + i * 1000 / options.perSecond;
        await sleep(Math.max(0, due - performance.now()));
        const payer = payers[i % payers.length];
        under.push(payer.settle(payers[(i + 1) % payers.length], '0.01', `payment ${i}`).then((payment) => {
            if (payment.state !== 'done') throw new Error(`a payment failed: ${payment.failure}`);
            times.push(performance.now() - due);
        }));
    }
    await Promise.all(under);
    const seconds = (performance.now() - began) / 1000;
    tell(`${times.length} payments by ${payers.length} users, at ${options.perSecond} per second`, `${(times.length / seconds).toFixed(1)} per second, p50 ${percentile(times, 50).toFixed(0)} ms, p99 ${percentile(times, 99).toFixed(0)} ms`);
    if (!(await admin.get('/api/audit')).agrees) throw new Error('wallet balances do not match the chain');
    tell('balances recomputed from events', 'match');
    failed = false;
} finally {
    await wallet.end(failed);
}
