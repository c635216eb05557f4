// Runs the containers of the wallet's task definition against a local PostgreSQL server that is set up like RDS. Its master
// user may create roles and databases, but is no superuser:
// https://docs.aws.amazon.com/AmazonRDS/latest/UserGuide/Appendix.PostgreSQL.CommonDBATasks.Roles.rds_superuser.html
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run, until } from '../lib.mjs';

const CONTEXT = { 'otento-wallet': 'master-key' };

/** Returns the field `name` of a container definition. The emulator keeps CloudFormation's spelling in nested objects. */
const field = (object, name) => object[name] ?? object[name[0].toUpperCase() + name.slice(1)];

export class WalletTask {
    /** `options` has the emulator `cloud`, the server `database`, `dir`, `programs` and the task definition's `containers`. */
    static async create(options) {
        const task = Object.assign(new WalletTask(), options);
        // The emulator ignores ExcludePunctuation, so the password may contain a quote.
        const secret = (await task.environmentOf('database-role')).PGPASSWORD.replaceAll("'", "''");
        await task.#sql(task.database.url, {}, `CREATE ROLE master LOGIN CREATEDB CREATEROLE PASSWORD '${secret}'`,
            'CREATE DATABASE wallet OWNER master', 'CREATE DATABASE older OWNER master');
        const [rules] = await task.#sql(task.database.url, {}, 'SHOW hba_file');
        writeFileSync(rules, 'host all wallet 127.0.0.1/32 trust\nhost all all 127.0.0.1/32 scram-sha-256\n');
        await task.#sql(task.database.url, {}, 'SELECT pg_reload_conf()');
        await until('the server asks for passwords', async () => (await run('psql', ['-Xwc', '', task.#urlOf('master')])).code !== 0);
        return task;
    }

    #container(name) { return this.containers.find((container) => container.name === name); }
    #flag(name) { return this.#container('wallet').command.find((_, i, words) => words[i - 1] === name); }
    #urlOf(role, name = 'wallet') { return `postgres://${role}@${new URL(this.database.url).host}/${name}`; }
    #walletUrlOf(name) { return this.#urlOf(/\/\/(\w+)@/.exec(this.#flag('--database'))[1], name); }
    #secrets(operation, input) { return this.cloud.json('secretsmanager', `secretsmanager.${operation}`, input); }

    /** The local URL with the role that the wallet's container uses. */
    get walletUrl() { return this.#walletUrlOf('wallet'); }

    /** Runs SQL statements that must succeed, and returns the lines of their output. */
    async #sql(url, env, ...statements) {
        const { code, stdout, stderr } = await run('psql', ['-XAtqw', '-v', 'ON_ERROR_STOP=1', ...statements.flatMap((one) => ['-c', one]), url],
            { env: { ...this.cloud.env, ...env } });
        assert.equal(code, 0, stderr);
        return stdout.split('\n').filter(Boolean);
    }

    /** Returns the variables of a container, with the current values of its secrets. */
    async environmentOf(name) {
        const secrets = await Promise.all(this.#container(name).secrets.map(async (secret) =>
            [field(secret, 'name'), (await this.#secrets('GetSecretValue', { SecretId: field(secret, 'valueFrom') })).SecretString]));
        return { ...this.cloud.env, ...Object.fromEntries(secrets) };
    }

    /** Runs the container that sets up the wallet's role in a database. */
    async setUpRole(name = 'wallet') {
        const [program, ...words] = this.#container('database-role').command;
        const env = { ...await this.environmentOf('database-role'), DATABASE: this.#urlOf('master', name) };
        const { code, stderr } = await run(program, words, { env });
        assert.equal(code, 0, stderr);
    }

    #init(disk, url, nodes, env) {
        return run(join(this.programs, 'otento-wallet'), ['init', '--dir', disk, '--database', url, '--nodes', nodes], { env });
    }

    /** Checks the master key on the `disk` of a wallet, and that the wallet can also use the format of release ec390ea. */
    async checkMasterKey(disk, nodes) {
        const kms = (operation, input) => this.cloud.json('kms', `TrentService.${operation}`, input);
        const [name, sealed] = readFileSync(join(disk, 'master.key'), 'utf8').trim().split(' ');
        const stored = { KeyId: name.slice('kms:'.length), CiphertextBlob: Buffer.from(sealed.replace(/^0x/, ''), 'hex').toString('base64') };
        await assert.rejects(kms('Decrypt', stored), /InvalidCiphertextException/);
        const { Plaintext } = await kms('Decrypt', { ...stored, EncryptionContext: CONTEXT });
        const initWith = async (folder, EncryptionContext) => {
            const { CiphertextBlob } = await kms('Encrypt', { KeyId: stored.KeyId, Plaintext, EncryptionContext });
            mkdirSync(join(this.dir, folder));
            writeFileSync(join(this.dir, folder, 'master.key'), `${name} ${Buffer.from(CiphertextBlob, 'base64').toString('hex')}\n`);
            return this.#init(join(this.dir, folder), this.#urlOf('master', 'older'), nodes, await this.environmentOf('database-role'));
        };
        assert.match((await initWith('foreign', { purpose: 'another program' })).stderr, /InvalidCiphertextException/);
        // This also leaves a database whose tables belong to the master user, for checkRole().
        const { code, stderr } = await initWith('older');
        assert.equal(code, 0, stderr);
    }

    /** Checks the privileges of the wallet's role, its takeover of the database of checkMasterKey(), and a new password. */
    async checkRole() {
        const [url, env, master] = [this.#walletUrlOf('older'), await this.environmentOf('wallet'), await this.environmentOf('database-role')];
        assert.ok(!Object.values(env).includes(master.PGPASSWORD), "the wallet's container lacks the master password");
        await assert.rejects(this.#sql(url, env, 'SELECT 1 FROM people'), /permission denied/);
        await this.setUpRole('older');
        const foreign = await this.#sql(url, env,
            "SELECT relname FROM pg_class WHERE relnamespace = 'public'::regnamespace AND pg_get_userbyid(relowner) <> current_user",
            "SELECT proname FROM pg_proc WHERE pronamespace = 'public'::regnamespace AND pg_get_userbyid(proowner) <> current_user");
        assert.deepEqual(foreign, [], 'the role owns everything that a migration may change');
        await this.#sql(this.#urlOf('master', 'older'), master, 'UPDATE people SET name = name');  // An older task still works.
        for (const statement of ['CREATE ROLE other', 'CREATE DATABASE other', 'SET ROLE master']) {
            await assert.rejects(this.#sql(url, env, statement), /permission denied/);
        }

        const SecretId = field(this.#container('wallet').secrets[0], 'valueFrom');
        const changePassword = async (SecretString) => {
            await this.#secrets('PutSecretValue', { SecretId, SecretString });
            await this.setUpRole();
            await this.#sql(url, await this.environmentOf('wallet'), 'SELECT 1');
        };
        await changePassword("a new password with ' in it");
        await assert.rejects(this.#sql(url, env, 'SELECT 1'), /password authentication failed/);
        await changePassword(env.PGPASSWORD);  // The running wallets have that one.
    }
}
