// A model of a company that knows its real people, and checks after each event that the wallet treats them as themselves.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { until } from '../lib.mjs';
import { logInWith } from './wallet.mjs';

export class Company {
    people = [];
    /** For each account that has received wages or a login, the person to whom it belongs. */
    owners = new Map();
    log = [];
    #serial = 0;

    /** With `hasNumbers`, the directory sends employee numbers. */
    constructor({ wallet, provider, directory, random, hasNumbers }) { Object.assign(this, { wallet, provider, directory, random, hasNumbers }); }

    async start() {
        const logIn = (name) => logInWith(this.provider, this.wallet.url, this.directory.claims({ subject: name, name, address: `${name}@example.com`, admin: true }));
        this.admins = [await logIn('hr'), await logIn('finance')];
        await this.directory.connect(this.wallet.url, this.admins[0]);
    }

    pick(condition) { return this.random.pick(this.people.filter(condition)); }
    #isFree(address) { return !this.people.some((person) => person.employed && person.address === address); }

    /** Returns a new address, or in half of the cases one that a leaver had or that a colleague has given up. */
    #chooseAddress() {
        const used = this.people.flatMap((person) => person.addresses).filter((address) => this.#isFree(address));
        return (this.random.below(2) === 0 && this.random.pick(used)) || `user${++this.#serial}@example.com`;
    }

    #assign(accountId, person, how) {
        const owner = this.owners.get(accountId) ?? person;
        assert.equal(owner.name, person.name, `${how} of ${person.name} reached the account of ${owner.name}`);
        this.owners.set(accountId, person);
    }

    async hire() {
        const n = ++this.#serial;
        const address = this.#chooseAddress();
        const person = { name: `Person ${n}`, subject: `subject-${n}`, number: this.hasNumbers && `${n}`, address, addresses: [address], employed: true, wages: 0 };
        this.people.push(person);
        this.log.push(`hire ${person.name} as ${address}`);
        await this.directory.update(person, this.random);
        return person;
    }

    async leave(person = this.pick(({ employed }) => employed)) {
        if (!person) return;
        this.log.push(`${person.name} leaves`);
        await this.decideProposals();
        await this.directory.deactivate(person, this.random);
        Object.assign(person, { employed: false, admin: false });
        assert.deepEqual((await this.#accountsOf(person)).filter(({ active }) => active), [], 'a leaver has no enabled account');
    }

    async rehire(person = this.pick(({ employed, address }) => !employed && this.#isFree(address))) {
        if (!person) return;
        if (this.random.below(2) === 0) Object.assign(person, { subject: `subject-${++this.#serial}`, hasLoggedIn: false });
        this.log.push(`${person.name} returns as ${person.subject}`);
        person.employed = true;
        await this.directory.update(person, this.random);
        for (const { role } of await this.#accountsOf(person)) assert.equal(role, 'user', 'a reactivation restores no role');
        await this.directory.setAdmin(person);
    }

    /** A file has only the address to identify a person, so without SCIM the person's login reports the change. */
    async changeAddress(person = this.pick(({ employed, hasLoggedIn }) => employed && (hasLoggedIn || this.directory.provisions))) {
        if (!person) return;
        await this.decideProposals();
        person.address = `user${++this.#serial}@example.com`;
        person.addresses.push(person.address);
        this.log.push(`${person.name} gets the address ${person.address}`);
        await (this.directory.provisions ? this.directory.update(person, this.random) : this.logIn(person));
        await this.decideProposals();
    }

    async changeGroup(person = this.pick(({ employed }) => employed)) {
        if (!person) return;
        await this.decideProposals();
        person.admin = !person.admin;
        this.log.push(`${person.name} ${person.admin ? 'joins' : 'leaves'} the administrators`);
        await this.directory.setAdmin(person);
        if (this.directory.provisions) {
            const roles = (await this.#accountsOf(person)).filter(({ active }) => active).map(({ role }) => role);
            assert.deepEqual(roles, [person.admin ? 'admin' : 'user']);
        }
    }

    async importAll() {
        this.log.push('import all employees');
        const rows = this.people.filter(({ employed }) => employed).map(({ name, address }) => `${name},${address}`);
        if (rows.length > 0) await this.admins[0].post('/api/admin/import', { table: ['name,email', ...rows].join('\n') });
    }

    /** Pays wages to the account that a payroll chooses, unless the preview warns or shows another address. */
    async pay(person = this.pick(({ employed }) => employed)) {
        if (!person) return;
        const [hr] = this.admins;
        const [line] = (await hr.post('/api/admin/payrolls/upload', { name: randomUUID(), table: `email,amount\n${person.address},1` })).lines;
        if (line.problem || line.duplicate || line.email !== person.address) return;
        this.log.push(`pay ${person.name}`);
        this.#assign(line.person, person, 'the payroll');
        const key = randomUUID();
        await until('the wages are paid', async () => (await hr.post('/api/admin/mint', { person: line.person, amount: '1' }, key)).state === 'done');
        person.wages++;
    }

    async logIn(person = this.pick(({ employed }) => employed)) {
        if (!person) return;
        this.log.push(`${person.name} logs in`);
        const session = await logInWith(this.provider, this.wallet.url, this.directory.claims(person));
        const isWarned = (await this.#proposals()).some(({ user, into }) => [user.name, into?.name].includes(person.name));
        assert.ok(session || isWarned, `${person.name} is locked out without a warning`);
        if (!session) return;
        person.hasLoggedIn = true;
        this.#assign(session.id, person, 'a login');
        assert.ok(session.role === (person.admin ? 'admin' : 'user') || (isWarned && session.role === 'user'), `${person.name} has the role ${session.role}`);
        if (isWarned) return;
        await until(`${person.name} reaches the wages of ${person.wages}`, async () => await session.balance() === person.wages);
    }

    #proposals() { return this.admins[1].get('/api/admin/user-changes'); }
    async #accountsOf({ name }) { return (await this.admins[0].get('/api/admin/users')).filter((user) => user.name === name); }

    /** Decides as an administrator who knows the people by their names. */
    async decideProposals() {
        for (let proposals; (proposals = await this.#proposals()).length > 0;) {
            const [{ id, kind, user, into, email }] = proposals;
            const person = this.people.find(({ name }) => name === user.name);
            const isRight = { merge: into?.name === user.name, address: person.address === email, admin: person.admin }[kind];
            this.log.push(`${isRight ? 'approve' : 'decline'}: ${kind} ${user.name} ${into?.name ?? email}`);
            if (isRight && user.role === 'admin' && kind === 'merge') await this.admins[1].post('/api/admin/user', { person: user.id, role: 'user' });
            await this.admins[1].post(`/api/admin/user-changes/${isRight ? 'approve' : 'withdraw'}`, { id });
        }
    }

    /** Loses a day's hires in a database restore, after which the directory sends them again. */
    async restore() {
        await this.decideProposals();
        const backup = await this.wallet.backUpDatabase();
        const person = await this.hire();
        if (this.random.below(2) === 0) await this.logIn(person);
        await this.pay(person);
        this.log.push('restore the database');
        await this.wallet.restoreDatabase(backup);
        await until('the index is current', async () => !(await this.admins[0].get('/api/status')).behind);
        Object.assign(person, { scimId: undefined, hasLoggedIn: false });
        await this.directory.update(person, this.random);
    }

    /** Checks that every employee reaches their coins once the administrators have decided. */
    async finish() {
        for (let round = 0; round < 2; round++) {
            await this.decideProposals();
            for (const person of this.people.filter(({ employed }) => employed)) await this.logIn(person);
        }
        assert.deepEqual(await this.#proposals(), []);
    }
}
