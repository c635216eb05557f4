// Tests that the wallet recovers by itself from a restored database, a restored ledger, a node with tight limits, a
// stuck account and an outage. Nothing may be paid twice, and nothing may stay pending.
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, get } from 'node:http';
import { createServer as createTcpServer } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { id as hashOf, Transaction, Wallet as Outsider } from 'ethers';
import { call, check, freePorts, parseOptions, run, until } from '../support/lib.mjs';
import { step, suite, teardown } from '../support/suite.mjs';
import { Wallet } from '../support/wallet/wallet.mjs';

const MINT_SELECTOR = hashOf('mint(address,uint256,bytes32)').slice(2, 10);
const TRANSFER_SELECTOR = hashOf('transferWithRef(address,uint256,bytes32)').slice(2, 10);
const ALLOWANCE_TOPIC = hashOf('AllowanceGranted(uint64,address,uint256)');

const options = parseOptions({ postgres: false, fileKeys: false });
const wallet = await Wallet.start({ ...options, blockTime: 1 });

/** Repeats a request with the same idempotency key until its payment has finished, and returns the payment. */
const finish = (person, path, body, key) => until(`${key} finishes`, async () => {
    const payment = await person.post(path, body, key).catch((error) => {
        if (error.status && error.status !== 503) return { state: 'rejected', failure: error.message };
        throw error;
    });
    return payment.state !== 'sending' && payment;
});

async function done(...request) {
    const payment = await finish(...request);
    check(payment.state === 'done', `${request.at(-1)} is done: ${payment.failure}`);
    return payment;
}

const pay = (from, to, amount, key) => done(from, '/api/payments', { to: to.id, amount }, key);
const thank = (from, to, amount, key) => done(from, '/api/bonuses', { to: to.id, amount, message: 'Thanks' }, key);
const mint = (admin, to, amount, key) => done(admin, '/api/admin/mint', { person: to.id, amount }, key);

async function expectBalances(...pairs) {
    for (const [person, expected] of pairs) {
        const balance = await person.balance();
        check(balance === expected, `${person.name} has ${expected}: ${balance}`);
    }
}

/** Waits until the wallet has read every block and has no pending payment, and returns the audit. */
const quiet = (admin) => until('the wallet is current', async () => {
    const status = await admin.get('/api/status');
    return status.ledger && !status.behind && status.waiting === 0 && status.indexedBlock === status.block
        && admin.get('/api/audit');
});

/** Starts a proxy for the cluster. `intercept(call)` may return an error message for a call. */
async function startProxy(intercept) {
    const proxy = createServer(async (request, response) => {
        const calls = await json(request).catch(() => []);
        const errors = calls.map((one) => intercept(one));
        const passed = calls.filter((_, i) => !errors[i]);
        const forwarded = passed.length === 0 ? [] : await fetch(wallet.balancer,
            { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(passed) })
            .then((answer) => answer.json()).catch(() => []);
        response.end(JSON.stringify([...forwarded, ...calls.flatMap(({ id }, i) =>
            (errors[i] ? [{ jsonrpc: '2.0', id, error: { code: -32000, message: errors[i] } }] : []))]));
    });
    const [port] = await freePorts(1);
    await new Promise((listening) => { proxy.listen(port, '127.0.0.1', listening).unref(); });
    return `http://127.0.0.1:${port}`;
}

/** Restarts the wallet with a proxy as its node, runs `work`, and restarts it without the proxy. */
async function throughProxy(intercept, restart, work) {
    const direct = wallet.args;
    const url = await startProxy(intercept);
    wallet.args = () => direct.call(wallet).map((word) => (word === wallet.balancer ? url : word));
    await restart();
    await work();
    wallet.args = direct;
    await wallet.stop();
    await wallet.serve();
}

await suite("the wallet's recovery", async () => {
    teardown((failed) => wallet.end(failed));
    const [admin, chidori, daichi, emi, fuyu, genki, hikari] = await Promise.all(
        ['Aoi', 'Chidori', 'Daichi', 'Emi', 'Fuyu', 'Genki', 'Hikari'].map((name) => wallet.person(name)));
    const importJo = async () => {
        await admin.post('/api/admin/import', { table: 'name,email\nJo Newcomer,jo@example.com' });
        return (await admin.get('/api/admin/users?find=Newcomer'))[0];
    };
    const restart = async (flags) => {
        await wallet.stop();
        await wallet.serve(flags);
    };
    let backup;
    let jo;

    step('after a database restore, repeated requests pay nothing again and new ones succeed', async () => {
        backup = await wallet.backUpDatabase();
        jo = await importJo();
        const requests = [() => pay(chidori, daichi, '10', 'lunch'), () => thank(chidori, daichi, '20', 'thanks'),
            () => mint(admin, jo, '30', 'welcome'), () => mint(admin, daichi, '40', 'prize')];
        const first = [];
        for (const request of requests) first.push(await request());
        await wallet.restoreDatabase(backup);
        await pay(chidori, daichi, '1', 'coffee');
        await mint(admin, daichi, '2', 'tip');
        const { ownerless, agrees } = await quiet(admin);
        check(!agrees && ownerless.length === 1 && ownerless[0].address === jo.address
            && ownerless[0].ledger === '30.00', `the audit reports the lost account: ${JSON.stringify(ownerless)}`);
        check((await importJo()).address === jo.address, 'a user who is imported again has the same address');
        for (const [i, request] of requests.entries()) {
            check((await request()).transaction === first[i].transaction, `request ${i} returns its first transaction`);
        }
        await expectBalances([chidori, 989], [daichi, 1073]);
        check((await quiet(admin)).agrees, 'the audit agrees');
    });

    step('an index that is behind says so, pays nothing twice, and adapts to the limits of the node', async () => {
        let blocked = true;
        const intercept = ({ method, params }) => {
            if (method !== 'eth_getLogs') return '';
            return blocked || params[0].toBlock - params[0].fromBlock > 1 ? 'too many results' : '';
        };
        await throughProxy(intercept, () => wallet.restoreDatabase(backup), async () => {
            await until('the status says that the index is behind',
                async () => (await admin.get('/api/status')).blocksBehind > 0);
            const audit = await admin.get('/api/audit');
            check(audit.behind && !audit.agrees, 'the audit says that it is behind');
            // The wallet does not know yet that these were paid, nor that their nonces are used.
            const repeats = Promise.all([pay(chidori, daichi, '1', 'coffee'), thank(chidori, daichi, '20', 'thanks'),
                pay(chidori, emi, '3', 'tea')]);
            await until('both transfers are stored', async () => (await admin.get('/api/status')).waiting === 2);
            await pay(fuyu, emi, '4', 'meanwhile');
            blocked = false;
            await repeats;
            await importJo();
            check((await quiet(admin)).agrees, 'the audit agrees');
            await expectBalances([chidori, 986], [daichi, 1073], [emi, 1007]);
            const rows = (await chidori.get('/api/history.csv')).trim().split('\r\n').slice(1);
            const sum = rows.map((row) => row.split(',')).reduce((total, row) => total + (row[4] - row[5]), 0);
            check(sum === 986, `the export sums to the balance: ${sum}`);
        });
    });

    step('a request that may repeat a lost payment gets no final answer until the index is current', async () => {
        const [izumi, juri] = [await wallet.person('Izumi'), await wallet.person('Juri')];
        const before = await wallet.backUpDatabase();
        await pay(izumi, juri, '900', 'rent');
        await thank(izumi, juri, '5', 'help');
        const requests = [() => izumi.pay(juri, '900', 'rent'),
            () => izumi.post('/api/bonuses', { to: juri.id, amount: '5', message: 'Thanks' }, 'help')];
        // Without blocks, the wallet does not even know that it is behind.
        for (const blocked of ['eth_getBlockByNumber', 'eth_getLogs']) {
            await throughProxy(({ method }) => (method === blocked ? 'not available' : ''), () => wallet.restoreDatabase(before), async () => {
                for (const request of requests) {
                    const result = await request().catch((error) => error);
                    check(result.status === 503, `without ${blocked}, the client must retry: ${result.message ?? result.state}`);
                }
            });
        }
        await pay(izumi, juri, '900', 'rent');
        await thank(izumi, juri, '5', 'help');
        await expectBalances([izumi, 100], [juri, 1905]);
    });

    step('a payment that the node rejects shows the reason and delays nobody else', async () => {
        const { address } = (await emi.get('/api/me')).person;
        const intercept = ({ method, params }) => (method.startsWith('eth_sendRaw')
            && Transaction.from(params[0]).from.toLowerCase() === address ? 'the account is not allowed' : '');
        await throughProxy(intercept, restart, async () => {
            const stuck = emi.pay(fuyu, '7', 'stuck');
            await until('the status shows the reason',
                async () => /not allowed/.test((await admin.get('/api/status')).waitingReason));
            await pay(fuyu, emi, '6', 'not stuck');
            check(/not allowed/.test((await stuck).failure), 'the payment shows the reason');
            check(/^otento_wallet_pending_payments 1$/m.test(await admin.get('/api/metrics')), 'the metrics count it');
        });
        await pay(emi, fuyu, '7', 'stuck');
        await expectBalances([emi, 1006], [fuyu, 997]);
    });

    step("a stuck payroll that is larger than the sender's window delays no user's payment", async () => {
        const emails = Array.from({ length: 1100 }, (_, i) => `w${i}@example.com`);
        await admin.post('/api/admin/import', { table: ['name,email', ...emails.map((one) => `${one},${one}`)].join('\n') });
        let rejectsUser = true;
        const intercept = ({ method, params }) => (method.startsWith('eth_sendRaw')
            && (params[0].includes(MINT_SELECTOR) || (rejectsUser && params[0].includes(TRANSFER_SELECTOR))) ? 'not now' : '');
        await throughProxy(intercept, restart, async () => {
            const table = ['email,amount', ...emails.map((email) => `${email},1`)].join('\n');
            const { upload } = await admin.post('/api/admin/payrolls/upload', { name: 'stuck', table });
            await admin.post('/api/admin/payrolls/confirm', { name: 'stuck', upload });
            await until('all lines are signed', async () =>
                (await wallet.sql("SELECT 1 FROM payments WHERE state = 'sending' AND kind = 'mint'")).length === emails.length);
            // A payment that the node has rejected once is sent again only if the sender finds it in the database.
            const payments = [pay(fuyu, emi, '1', 'behind the payroll'), pay(emi, fuyu, '1', 'also behind the payroll')];
            await until('both payments are rejected', async () =>
                (await wallet.sql("SELECT 1 FROM payments WHERE state = 'sending' AND kind = 'transfer' AND failure <> ''")).length === 2);
            rejectsUser = false;
            await Promise.all(payments);
        });
        await quiet(admin);
    });

    step('a block with more allowance events than the node returns does not stop the index', async () => {
        const intercept = ({ method, params }) =>
            (method === 'eth_getLogs' && JSON.stringify(params).includes(ALLOWANCE_TOPIC) ? 'query returns too many logs' : '');
        await throughProxy(intercept, restart, async () => {
            await done(admin, '/api/admin/allowances', { people: [fuyu.id], amount: '1000' }, 'many events');
            const { transaction } = await thank(fuyu, emi, '1', 'after the allowance');
            await until('the history has the bonus', async () => (await fuyu.get('/api/history'))[0].transaction === transaction);
        });
    });

    if (options.postgres) {
        step('the first request after a restart of PostgreSQL succeeds', async () => {
            await wallet.database.restart();
            await Promise.all(Array.from({ length: 8 }, () => emi.get('/api/history')));
            await pay(emi, chidori, '1', 'after the restart');
        });

        step('a write that PostgreSQL rejects at the commit stores nothing', async () => {
            const nonce = async () => String(await wallet.sql(`SELECT nonce FROM people WHERE id = '${emi.id}'`));
            const [balance, before] = [await emi.balance(), await nonce()];
            await wallet.sql("ALTER TABLE payments ADD CONSTRAINT rejected CHECK (once <> 'rejected')");
            const result = await emi.pay(chidori, '1', 'rejected').catch((error) => error);
            check(result.status >= 500 && await nonce() === before, `the payment is not stored: ${result.message}`);
            await wallet.sql('ALTER TABLE payments DROP CONSTRAINT rejected');
            await pay(emi, chidori, '1', 'rejected');
            await expectBalances([emi, balance - 1]);
        });

        step('the connection to a PostgreSQL server that never responds times out', async () => {
            const [port] = await freePorts(1);
            const silent = createTcpServer((socket) => { socket.on('error', () => {}).resume(); });
            await new Promise((listening) => { silent.listen(port, '127.0.0.1', listening).unref(); });
            const { stderr } = await run(wallet.program, ['serve', '--demo', '--dir', wallet.dir, '--nodes', wallet.balancer,
                '--database', `postgres://wallet@127.0.0.1:${port}/postgres`], { timeout: 120_000 });
            silent.close();
            check(/cannot connect to PostgreSQL.*timeout expired/.test(stderr), stderr);
        });

        step('a wallet that gets too few connections to PostgreSQL says so, and never listens', async () => {
            await wallet.sql('CREATE ROLE limited LOGIN CONNECTION LIMIT 2 IN ROLE wallet');
            const [port] = await freePorts(1);
            const { stdout, stderr } = await run(wallet.program, ['serve', '--demo', '--dir', wallet.dir + '/wallet',
                '--nodes', wallet.balancer, '--listen', `127.0.0.1:${port}`,
                '--database', wallet.database.url.replace('wallet@', 'limited@')], { env: wallet.env, timeout: 120_000 });
            check(/^error: cannot connect to PostgreSQL.*too many connections/m.test(stderr), stderr);
            check(!`${stdout}${stderr}`.includes('listening'), 'the wallet has not announced that it listens');
        });
    }

    step('1,100 open pages lock no user out, even with the usual limit of 1,024 open files', async () => {
        const { program } = wallet;
        wallet.program = join(wallet.dir, 'limited');
        writeFileSync(wallet.program, `#!/bin/sh\nulimit -S -n 1024\nexec "${program}" "$@"\n`, { mode: 0o755 });
        await restart();
        wallet.program = program;
        const people = [chidori, daichi, emi, fuyu, genki];
        const streams = [];
        for (let i = 0; i < 1100; i++) {
            const request = get(`${wallet.url}/api/live`, { agent: false, headers: { cookie: people[i % people.length].cookie } });
            streams.push(request.on('error', () => {}));
            const [socket] = await once(request, 'socket');
            if (socket.connecting) await once(socket, 'connect');
        }
        await Promise.all([pay(emi, fuyu, '1', 'among open pages'), hikari.get('/api/me')]);
        for (const stream of streams) stream.destroy();
    });

    let ledger;
    step('after a ledger restore, successful payments are repeated in order and failed ones are not', async () => {
        ledger = await wallet.backUpLedger();
        const bonus = { to: hikari.id, amount: '2000', message: 'Too much' };
        check((await finish(genki, '/api/bonuses', bonus, 'too much')).state === 'failed', 'the bonus fails');
        // Each payment spends the coins that the previous one brings.
        await mint(admin, genki, '5000', 'loan');
        await pay(genki, hikari, '6000', 'forward');
        await pay(hikari, genki, '7000', 'back');
        await done(admin, '/api/admin/burn', { person: genki.id, amount: '6500' }, 'repay');
        const { block } = await quiet(admin);
        await wallet.restoreLedger(ledger, async () => {
            const [me, status] = [await genki.get('/api/me'), await genki.get('/api/status')];
            check(me.ledger === false && me.balance === '500.00' && !status.ledger, 'the wallet responds without a ledger');
        });
        await until('the payments are made again', async () => await hikari.balance() === 0 && await genki.balance() === 500);
        check((await quiet(admin)).agrees, `the audit agrees after block ${block}`);
        check((await finish(genki, '/api/bonuses', bonus, 'too much')).state === 'failed', 'the bonus is still failed');
        const types = (await genki.get('/api/history')).map(({ type }) => type).join();
        check(types === 'burn,transfer,transfer,mint,mint', `the history lists each payment once: ${types}`);
    });

    step('a restored ledger that has grown past the index is detected by its block hashes', async () => {
        const { block } = await quiet(admin);
        await wallet.stop();
        await wallet.restoreLedger(ledger);
        const { chainId } = wallet.start.coin;
        const stranger = Outsider.createRandom();
        for (let nonce = 0; Number(await until('a node responds', () => call(wallet.balancer, 'eth_blockNumber'))) <= block; nonce++) {
            const raw = await stranger.signTransaction({ to: stranger.address, nonce, chainId, gasLimit: 21000, gasPrice: 0 });
            await until('the transaction is in a block', async () => {
                await call(wallet.balancer, 'eth_sendRawTransactionSync', [raw]).catch(() => {});
                return Number(await call(wallet.balancer, 'eth_getTransactionCount', [stranger.address, 'latest'])) > nonce;
            });
        }
        await wallet.serve();
        await until('the payments are made again', async () => await hikari.balance() === 0 && await genki.balance() === 500);
        check((await quiet(admin)).agrees, 'the audit agrees');
    });

    step("the signer's limit survives a restart, covers burns, and ignores a failed transaction", async () => {
        const limited = ['--demo', '--total-daily-limit', '2000'];
        await restart(limited);
        const day = new Date().getUTCDate();
        const failed = await finish(emi, '/api/bonuses', { to: fuyu.id, amount: '1999', message: 'Typo' }, 'typo');
        check(failed.state === 'failed', 'the bonus fails');
        await until('the failure no longer counts', () => mint(admin, fuyu, '1995', 'most of the limit'));
        await restart(limited);
        const burn = await finish(admin, '/api/admin/burn', { person: fuyu.id, amount: '6' }, 'above the limit');
        check(/daily limit/.test(burn.failure) || day !== new Date().getUTCDate(), `the burn is rejected: ${burn.state}`);
    });
});
