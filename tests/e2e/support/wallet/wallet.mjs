// Starts a cluster and a wallet as `scripts/up --wallet` does, and provides clients for the wallet's API.
import { spawn } from 'node:child_process';
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, openSync, readFileSync, readdirSync, rmSync,
    statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { check, freePorts, run, removeFolder, until } from '../lib.mjs';
import { Emulator } from '../aws/emulator.mjs';

class Person {
    id;

    constructor(url, { id, name }, cookie) { Object.assign(this, { url, id, name, cookie }); }

    async #ask(path, init = {}) {
        const answer = await fetch(`${this.url}${path}`,
            { ...init, headers: { ...(this.token ? { authorization: `Bearer ${this.token}` } : { cookie: this.cookie }),
            'otento-csrf': this.csrf ?? '', ...init.headers }, signal: AbortSignal.timeout(15_000) });
        const text = await answer.text();
        const body = answer.headers.get('content-type').startsWith('application/json') ? JSON.parse(text) : text;
        if (!answer.ok) throw Object.assign(new Error(body.error), { status: answer.status });
        return body;
    }

    /** Returns a client that acts for this user with an API token. */
    program(token) { return Object.assign(new Person(this.url, this, ''), { token, csrf: '' }); }

    /** Returns a client that uses the same session at another wallet. */
    at(url) { return Object.assign(new Person(url, this, this.cookie), { csrf: this.csrf }); }

    get(path) { return this.#ask(path); }
    post(path, body, idempotencyKey, headers = {}) {
        return this.#ask(path, { method: 'POST', body: JSON.stringify(body),
            headers: { 'content-type': 'application/json',
            ...(idempotencyKey ? { 'idempotency-key': idempotencyKey } : {}), ...headers } });
    }
    pay(to, amount, idempotencyKey,
        more = {}) { return this.post('/api/payments', { to: to.id, amount, ...more }, idempotencyKey); }

    /** Pays as the web page does: repeats the request with the same idempotency key until its outcome is known. */
    async settle(to, amount, idempotencyKey) {
        for (;;) {
            const payment = await this.pay(to, amount, idempotencyKey).catch((error) => {
                if (error.status && error.status !== 503) throw error;
                return null;
            });
            if (payment && payment.state !== 'sending') return payment;
            await new Promise((done) => { setTimeout(done, 50); });
        }
    }
    /** Returns the user's balance. Retries on status 503, because killing leaders briefly leaves no majority. */
    async balance() {
        for (;;) {
            const me = await this.get('/api/me').catch((error) => {
                if (error.status !== 503) throw error;
                return null;
            });
            if (me) return Number(me.balance);
            await new Promise((done) => { setTimeout(done, 50); });
        }
    }
}

/// Logs in to a demo wallet as `user` and returns the session.
export async function logInAs(url, user) {
    const response = await fetch(`${url}/api/login`,
        { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify({ person: user.id }) });
    const person = new Person(url, user, response.headers.get('set-cookie').split(';')[0]);
    person.csrf = (await person.get('/api/me')).csrf;
    return person;
}

/** Logs in at an identity provider, and returns the session, or null if the wallet rejects the login. */
export async function logInWith(provider, url, claims) {
    const callback = await provider.logIn(url, claims);
    if (callback.status === 403) return null;
    check(callback.status === 302, `the login succeeds: ${await callback.text()}`);
    const person = new Person(url, {}, /otento_session=\w+/.exec(callback.headers.get('set-cookie'))[0]);
    const me = await person.get('/api/me');
    return Object.assign(person, { id: me.person.id, name: me.person.name, role: me.person.role, csrf: me.csrf });
}

/** A PostgreSQL server in a folder. PostgreSQL does not run as root, so root starts it as the user postgres. */
export class Postgres {
    static async start(folder, port) {
        const programs = join('/usr/lib/postgresql', readdirSync('/usr/lib/postgresql').sort().at(-1), 'bin');
        const as = process.getuid() === 0 ? ['setpriv', '--reuid', 'postgres', '--regid', 'postgres',
            '--clear-groups'] : ['env'];
        mkdirSync(folder);
        if (process.getuid() === 0) {
            chmodSync(dirname(folder), 0o755);
            check((await run('chown', ['postgres:', folder])).code === 0, 'the user postgres owns the folder');
        }
        const made = await run(as[0],
            [...as.slice(1), join(programs, 'initdb'), '-D', join(folder, 'data'), '-A', 'trust', '-U', 'wallet']);
        check(made.code === 0, made.stderr);
        const server = new Postgres();
        server.url = `postgres://wallet@127.0.0.1:${port}/postgres`;
        server.launch = async () => {
            server.process = spawn(as[0], [...as.slice(1), join(programs, 'postgres'), '-D', join(folder, 'data'), '-p',
                String(port), '-h', '127.0.0.1', '-k', ''], { stdio: 'ignore' });
            await until('PostgreSQL is ready', async () =>
                (await run(join(programs, 'pg_isready'), ['-h', '127.0.0.1', '-p', String(port)])).code === 0);
        };
        await server.launch();
        return server;
    }

    /** Closes all connections, stops the server and starts it again. */
    async restart() {
        this.process.kill('SIGINT');
        await once(this.process, 'exit');
        await this.launch();
    }
}

export class Wallet {
    start;  // The response of /api/start.
    url;
    dir;
    database;  // The PostgreSQL server, if the wallet uses one.

    /**
     * Starts a cluster and a wallet. With `postgres`, the wallet uses its own PostgreSQL server instead of a file. With
     * `fileKeys`, it uses neither KMS nor a PKCS#11 token. `blockTime` is the cluster's --raftblocktime. `flags` are
     * further flags of `otento-wallet serve`.
     */
    static async start({ otento, postgres = false, fileKeys = false, blockTime = 0, flags = [] }) {
        const wallet = new Wallet();
        wallet.flags = flags;
        const programs = dirname(otento);
        wallet.dir = mkdtempSync(join(tmpdir(), 'otento-wallet-'));
        wallet.program = join(programs, 'otento-wallet');
        wallet.fleet = async (...args) => {
            const { code, stdout, stderr } = await run(join(programs, 'otento-fleet'),
                [...args, '--dir', join(wallet.dir, 'ledger'), '--json'], { timeout: 120_000 });
            check(code === 0, `otento-fleet ${args.join(' ')}: ${stderr}`);
            return JSON.parse(stdout);
        };
        // The balancer's port is reserved, because another test's fleet could take a random one during a restart.
        const [port, databasePort, balancerPort] = await freePorts(3);
        const { balancer, nodes } = await wallet.fleet('up', '--any-ports', '--balancer', `127.0.0.1:${balancerPort}`,
            ...blockTime ? ['--raftblocktime', String(blockTime)] : []);
        wallet.nodes = nodes;
        wallet.balancer = balancer;
        if (postgres) wallet.database = await Postgres.start(join(wallet.dir, 'postgres'), databasePort);
        wallet.url = `http://127.0.0.1:${port}`;
        wallet.keys = [];
        if (postgres && !fileKeys) {
            // As on AWS, the treasury key never leaves KMS.
            const [kmsPort] = await freePorts(1);
            wallet.cloud = new Emulator({ port: kmsPort, dir: wallet.dir });
            await wallet.cloud.ready();
            const { KeyMetadata } = await wallet.cloud.aws('kms', 'create-key', '--key-spec', 'ECC_SECG_P256K1',
                '--key-usage', 'SIGN_VERIFY');
            const sealing = await wallet.cloud.aws('kms', 'create-key');
            wallet.keys = ['--office-key', `kms:${KeyMetadata.KeyId}`,
                '--master-key', `kms:${sealing.KeyMetadata.KeyId}`];
            wallet.env = { ...process.env, ...wallet.cloud.env };
        }
        if (!postgres && !fileKeys) await wallet.useToken();
        const made = await run(wallet.program, ['init', '--demo', ...wallet.args(), ...wallet.keys],
            { env: wallet.env });
        check(made.code === 0, made.stderr);
        writeFileSync(join(wallet.dir, 'chat'), 'chat secret\n');
        await wallet.serve();
        wallet.start = await (await fetch(`${wallet.url}/api/start`)).json();
        return wallet;
    }

    /** Creates a PKCS#11 token in SoftHSM for the treasury key and for the key that encrypts the master key. */
    async useToken() {
        const pin = join(this.dir, 'pin');
        mkdirSync(join(this.dir, 'tokens'));
        writeFileSync(pin, '4711\n');
        writeFileSync(join(this.dir, 'softhsm.conf'), `directories.tokendir = ${join(this.dir, 'tokens')}\n`);
        this.env = { ...process.env, SOFTHSM2_CONF: join(this.dir, 'softhsm.conf') };
        const made = await run('softhsm2-util',
            ['--init-token', '--free', '--label', 'company', '--pin', '4711', '--so-pin', '4711'], { env: this.env });
        check(made.code === 0, made.stderr);
        const name = (object) => `pkcs11:token=company;object=${object}?pin-source=${pin}`;
        this.keys = ['--office-key', name('office'), '--master-key', name('master')];
    }

    args() { return ['--dir', join(this.dir, 'wallet'), '--nodes', this.balancer,
        ...(this.database ? ['--database', this.database.url] : [])]; }

    /** Starts the wallet. `logIn` holds the login flags; with --demo, a visitor can choose any user. */
    async serve(logIn = ['--demo']) {
        const log = openSync(join(this.dir, 'wallet.log'), 'a');
        this.process = spawn(this.program, ['serve', ...logIn, '--chat-secret', join(this.dir, 'chat'),
            '--listen', this.url.slice(7), ...this.args(), ...this.flags ?? []], { stdio: ['ignore', log, log], env: this.env });
        await until('the wallet serves', async () => (await fetch(`${this.url}/api/start`)).ok);
    }

    /** Kills the wallet and waits until it has exited. */
    async stop() {
        if (this.process.kill('SIGKILL')) await once(this.process, 'exit');
    }

    /** Runs SQL on the wallet's database and returns the rows as arrays of strings. */
    async sql(statement) {
        const script = 'import sqlite3, sys\nwith sqlite3.connect(sys.argv[1], timeout=60) as database:\n'
            + '    for row in database.execute(sys.argv[2]): print(*row, sep="|")';
        const { code, stdout, stderr } = await run(...this.database ? ['psql', ['-XAtqc', statement, this.database.url]]
            : ['python3', ['-c', script, join(this.dir, 'wallet', 'wallet.db'), statement]], { timeout: 600_000 });
        check(code === 0, stderr);
        return stdout.split('\n').filter(Boolean).map((line) => line.split('|'));
    }

    /** Backs up the database while the wallet runs, and returns the path for restoreDatabase. */
    async backUpDatabase() {
        const path = join(mkdtempSync(join(this.dir, 'backup-')), 'database');
        const script = 'import sqlite3, sys\nsqlite3.connect(sys.argv[1]).backup(sqlite3.connect(sys.argv[2]))';
        const { code, stderr } = await run(...this.database
            ? ['pg_dump', ['--clean', '--if-exists', '--file', path, this.database.url]]
            : ['python3', ['-c', script, join(this.dir, 'wallet', 'wallet.db'), path]]);
        check(code === 0, stderr);
        return path;
    }

    /** Stops the wallet, replaces its database with a backup, and starts it again. */
    async restoreDatabase(path) {
        await this.stop();
        if (this.database) {
            const { code, stderr } = await run('psql', ['-Xq1', '-v', 'ON_ERROR_STOP=1', '-f', path, this.database.url]);
            check(code === 0, stderr);
        } else {
            const file = join(this.dir, 'wallet', 'wallet.db');
            for (const suffix of ['-wal', '-shm']) rmSync(file + suffix, { force: true });
            cpSync(path, file);
        }
        await this.serve();
    }

    /** Stops the cluster, calls `work`, and starts the cluster again. The wallet keeps running. */
    async withoutLedger(work) {
        await this.fleet('down');
        const result = await work();
        const { balancer } = await this.fleet('up');
        check(balancer === this.balancer, 'the load balancer keeps its address');
        return result;
    }

    /** Copies the stopped cluster's data, and returns the path for restoreLedger. */
    backUpLedger() {
        const path = mkdtempSync(join(this.dir, 'backup-'));
        return this.withoutLedger(() => {
            cpSync(join(this.dir, 'ledger'), path, { recursive: true, filter: (file) => !statSync(file).isSocket() });
            return path;
        });
    }

    /** Takes the cluster back to a backup. `afterwards` runs while the cluster is still stopped. */
    restoreLedger(path, afterwards = () => {}) {
        return this.withoutLedger(() => {
            rmSync(join(this.dir, 'ledger'), { recursive: true });
            cpSync(path, join(this.dir, 'ledger'), { recursive: true });
            return afterwards();
        });
    }

    /** Starts and returns a second wallet on the same database. */
    async second(balancer = this.balancer) {
        const [port] = await freePorts(1);
        const other = Object.assign(new Wallet(), this, { url: `http://127.0.0.1:${port}`, balancer });
        await other.serve();
        this.others = [...this.others ?? [], other.process];
        return other;
    }

    /** Sends a signed slash command as a chat service would, and returns the response. */
    async chat(fields, secret) {
        const body = new URLSearchParams(fields).toString();
        const time = Math.floor(Date.now() / 1000);
        const signature = `v0=${createHmac('sha256', secret).update(`v0:${time}:${body}`).digest('hex')}`;
        return (await fetch(`${this.url}/api/chat`, { method: 'POST', body, headers: {
            'content-type': 'application/x-www-form-urlencoded', 'x-slack-request-timestamp': String(time),
                'x-slack-signature': signature } })).json();
    }

    /** Logs in as the demo user whose name starts with `name`. */
    person(name) {
        return logInAs(this.url, this.start.people.find((one) => one.name.startsWith(name)));
    }

    async end(failed) {
        for (const process of [this.process, ...(this.others ?? [])]) process?.kill('SIGKILL');
        if (failed) {
            console.error(`\n${readFileSync(join(this.dir, 'wallet.log'), 'utf8').split('\n').slice(-15).join('\n')}`);
        }
        this.database?.process.kill('SIGKILL');
        this.cloud?.stop();
        await this.fleet('down').catch(() => {});
        removeFolder(this.dir);
    }
}
