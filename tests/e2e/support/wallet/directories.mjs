// How four identity providers describe a company's people to the wallet, as their documentation says.
//
// A person is { name, address, subject, number, employed, admin }. Entra ID and Okta provision with SCIM. With Keycloak and
// Cognito, an administrator imports a file and disables leavers.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';

const ENTERPRISE = 'urn:ietf:params:scim:schemas:extension:enterprise:2.0:User';
const GROUP_ID = '5f0c2a1e-7b3d-4c86-9e14-2d6a8b90c7f3';

/** Returns a function that sends a SCIM request, and resolves to the response's body with its status in `http`. */
export const scimClient = (url, token) => async (method, path, body) => {
    const response = await fetch(`${url}/scim/v2${path}`, { method, body: body && JSON.stringify(body),
        headers: { authorization: `Bearer ${token}`, 'content-type': 'application/scim+json' } });
    return { ...JSON.parse(await response.text() || '{}'), http: response.status };
};

export const scimUser = ({ name, address, number }, externalId) => ({ userName: address, displayName: name, externalId, active: true,
    emails: [{ primary: true, type: 'work', value: address }], ...number && { [ENTERPRISE]: { employeeNumber: number } } });

class ScimDirectory {
    provisions = true;

    async connect(url, admin) {
        const send = scimClient(url, (await admin.post('/api/admin/scim/token', {})).token);
        this.find = async (userName) => (await send('GET', `/Users?filter=${encodeURIComponent(`userName eq "${userName}"`)}`)).Resources[0]?.id;
        this.scim = async (...request) => {
            const response = await send(...request);
            assert.ok(response.http < 300, `${request.slice(0, 2).join(' ')}: ${response.detail}`);
            return response;
        };
        this.group = `/Groups/${(await this.scim('POST', '/Groups', { displayName: 'coin-admins', externalId: GROUP_ID })).id}`;
    }

    patch(path, ...Operations) { return this.scim('PATCH', path, { Operations }); }
    setAdmin({ scimId, admin }) { return this.patch(this.group, { op: admin ? 'add' : 'remove', path: 'members', value: [{ value: scimId }] }); }
}

/** Its default externalId is the mail nickname. It renames a deleted user, and sends DELETE only later or never. */
class Entra extends ScimDirectory {
    flags = ['--admins', GROUP_ID, '--trust-provider-emails', '--omits-empty-groups'];
    claims = ({ subject, name, address, admin }) => ({ sub: subject, name, email: address, ...admin && { groups: [GROUP_ID] } });

    async update(person) {
        const user = scimUser(person, person.address.split('@')[0]);
        person.scimId ??= await this.find(person.address);
        if (person.scimId) await this.patch(`/Users/${person.scimId}`, { op: 'Replace', value: user });
        else person.scimId = (await this.scim('POST', '/Users', user)).id;
    }

    async deactivate(person, random) {
        const path = `/Users/${person.scimId}`;
        const way = random.pick(['out of scope', 'deleted', 'purged']);
        await this.patch(path, { op: 'Replace', path: 'active', value: 'False' },
            ...way === 'out of scope' ? [] : [{ op: 'Replace', path: 'userName', value: randomUUID().replaceAll('-', '') + person.address }]);
        if (way === 'purged') await this.scim('DELETE', path);
        person.scimId = undefined;
    }
}

/** It never deletes a user. It finds an inactive one by userName, and may activate it before it sends the new profile. */
class Okta extends ScimDirectory {
    flags = ['--admins', 'coin-admins', '--omits-empty-groups'];
    onlyInUserInfo = ['email_verified'];
    claims = ({ subject, name, address, admin }) => ({ sub: subject, name, email: address, email_verified: true, ...admin && { groups: ['coin-admins'] } });

    async update(person, random) {
        const user = scimUser(person, person.subject);
        person.scimId ??= await this.find(person.address);
        if (!person.scimId) {
            person.scimId = (await this.scim('POST', '/Users', user)).id;
            return;
        }
        if (random.below(2) === 0) await this.patch(`/Users/${person.scimId}`, { op: 'replace', value: { active: true } });
        await this.scim('PUT', `/Users/${person.scimId}`, user);
    }

    async deactivate(person) {
        await this.patch(`/Users/${person.scimId}`, { op: 'replace', value: { active: false } });
        person.scimId = undefined;
    }
}

class ImportedDirectory {
    provisions = false;

    connect(_url, admin) { this.admin = admin; }
    setAdmin() {}

    async update({ name, address }) {
        await this.admin.post('/api/admin/import', { table: `name,email\n${name},${address}` });
        const accounts = await this.accountsOf(name);
        if (!accounts.some(({ active }) => active) && accounts.length > 0) await this.admin.post('/api/admin/user', { person: accounts.at(-1).id, active: true });
    }

    async deactivate({ name }) {
        for (const { id } of await this.accountsOf(name)) await this.admin.post('/api/admin/user', { person: id, active: false, role: 'user' });
    }

    async accountsOf(name) { return (await this.admin.get('/api/admin/users')).filter((user) => user.name === name); }
}

class Keycloak extends ImportedDirectory {
    flags = ['--admins', 'coin-admins', '--omits-empty-groups'];
    claims = ({ subject, name, address, admin }) => ({ sub: subject, name, email: address, email_verified: true, azp: 'wallet', ...admin && { groups: ['/coin-admins'] } });
}

class Cognito extends ImportedDirectory {
    flags = ['--admins', 'coin-admins', '--groups-claim', 'cognito:groups'];
    claims = ({ subject, name, address, admin }) => ({ sub: subject, name, email: address, email_verified: 'true', ...admin && { 'cognito:groups': ['coin-admins'] } });
}

export const DIRECTORIES = [Entra, Okta, Keycloak, Cognito];
