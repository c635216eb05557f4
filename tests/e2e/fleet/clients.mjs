// What clients get at the fleet's load balancer: TLS, and the permission changes that the manual shows.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { connect, post, request, writeCertificate } from '../support/connections.mjs';
import { TestFleet, otento } from '../support/fleet/harness.mjs';
import { ROOT, call, freePorts, run, until } from '../support/lib.mjs';

const CHAIN_ID = request('eth_chainId');
const UNAUTHORIZED = 4100;

it('serves HTTPS and WSS at the balancer, and renews the certificate without closing connections', async (t) => {
    const fleet = new TestFleet(t);
    const { cert, key, ca } = await writeCertificate(fleet.dir, 'balancer');
    const other = await writeCertificate(fleet.dir, 'other');
    assert.match(await fleet.fail('up', '--tls-cert', cert), /--tls-cert and --tls-key must be given together/);
    assert.match(await fleet.fail('up', '--tls-cert', cert, '--tls-key', other.key), /other.key: .*matches the certificate/);
    assert.match(await fleet.fail('up', '--', '--http.tlscert', cert), /use 'up --tls-cert/);

    const [port] = await freePorts(1);
    const { balancer } = await fleet.up('--nodes', '1', '--balancer', `127.0.0.1:${port}`, '--tls-cert', cert, '--tls-key', key,
        '--', '--http.rpcprefix', '/rpc');
    assert.equal(balancer, `https://127.0.0.1:${port}`);
    const url = `https://localhost:${port}/rpc`;
    assert.equal((await post(`${url}/seconds`, CHAIN_ID, { ca })).result, '0x539');
    assert.equal((await post(`${url}?timestamps=ms`, CHAIN_ID, { ca })).status, 400, 'the node receives the query');
    const socket = await connect(t, url, { ca });

    writeFileSync(key, 'half written');
    await until('the fleet reports the invalid key', async () => /previous one remains in use/.test((await fleet.run('events')).stdout));
    assert.equal((await post(url, CHAIN_ID, { ca })).result, '0x539');
    const renewed = await writeCertificate(fleet.dir, 'balancer');
    await until('the new certificate is in use', () => post(url, CHAIN_ID, { ca: renewed.ca }));
    assert.equal((await socket.send(CHAIN_ID)).result, '0x539');

    await fleet.succeed('down');
    await fleet.succeed('up');
    assert.equal((await post(url, CHAIN_ID, { ca: renewed.ca })).result, '0x539');
    await fleet.succeed('down');
    assert.equal(await call((await fleet.succeed('up', '--tls-cert', 'none')).balancer, 'eth_chainId'), '0x539');
});

it('runs the commands of the manual on a permissioned fleet, through the balancer', async (t) => {
    const fleet = new TestFleet(t);
    const [port] = await freePorts(1);
    const { balancer } = await fleet.up('--permissioned', 'ACME', '--balancer', `127.0.0.1:${port}`);
    const manual = readFileSync(join(ROOT, 'docs/how-to/manage-permissions.md'), 'utf8');
    const section = manual.split('\n## ').find((text) => text.startsWith('Add an organisation and its accounts'));
    const attach = /^otento (attach .*)$/m.exec(section)[1].replace('build/up', fleet.dir).replace('http://127.0.0.1:8500', balancer);
    const input = [...section.matchAll(/```js\n([^`]*)```/g)].map((match) => match[1]).join('');
    const { code, stdout, stderr } = await run(otento, attach.split(' '), { input, timeout: 180_000, env: { ...process.env, HOME: fleet.dir } });
    assert.equal(code, 0, stdout + stderr);
    assert.equal(stdout.match(/Action completed successfully/g)?.length, 5, stdout + stderr);

    const accounts = JSON.parse(readFileSync(join(fleet.dir, 'accounts.json')));
    const { acctList } = await call(balancer, 'quorumPermission_getOrgDetails', ['SUN']);
    assert.deepEqual(acctList.map(({ acctId, roleId }) => [acctId, roleId]), [[accounts[3].address, 'ORGADMIN'], [accounts[4].address, 'CLERK']]);

    const from = accounts[0].address;
    const change = request('quorumPermission_addNewRole', 'ACME', 'CLERK', 1, false, false, { from });
    assert.equal((await post(balancer, change, { headers: { origin: 'http://localhost:3000' } })).error.code, UNAUTHORIZED);
    await assert.rejects(call(balancer, 'eth_sendTransaction', [{ from, to: from }]), /unknown account/);
});
