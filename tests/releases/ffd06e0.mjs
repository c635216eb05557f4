// The two compatibility promises, checked against release ffd06e0. Its sample also has the wallet's feed, rewards, requests and
// SCIM token, and published checkpoints with a proof.
import assert from 'node:assert/strict';
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, describe, it } from 'node:test';
import { call, parseOptions, run, until } from '../e2e/support/lib.mjs';
import { assertUnchanged, describePublicNames, describeStoredData } from './fleet-checks.mjs';
import { FleetRelease } from './fleet-release.mjs';

const { otento } = parseOptions({});
const release = new FleetRelease('ffd06e0', otento);
const { admin: adminId, proof, wallet } = release.record;
const published = join(release.dir, 'fleet/attest/archive');
const policy = ['--policy', join(release.dir, 'fleet/attest/policy')];
const storedCheckpoint = join(release.dir, 'checkpoint');
copyFileSync(join(published, 'checkpoint'), storedCheckpoint);
before(() => release.start());
after(() => release.stop());

describe('stored wallet features', () => {
    for (const [path, page] of Object.entries(wallet.pages)) {
        it(`has the content of ${path}`, async () => assertUnchanged(await (await release.user(adminId)).get(path), page));
    }

    it('accepts the stored SCIM token, and no other', async () => {
        const status = async (token) =>
            (await fetch(`${release.fleet.wallet}/scim/v2/Users`, { headers: { authorization: `Bearer ${token}` } })).status;
        assert.deepEqual([await status(wallet.scimToken), await status(`${wallet.scimToken}0`)], [200, 401]);
    });
});

describeStoredData(release);

describe('stored attestations', () => {
    it('verifies the stored proof', async () => {
        writeFileSync(join(release.dir, 'proof'), proof);
        await release.succeed('otento', 'verify', join(release.dir, 'proof'), ...policy);
    });

    it('extends the stored log with new blocks', async () => {
        const admin = await release.user(adminId);
        assert.equal((await admin.settle({ id: wallet.tokenOwner }, '1', 'for a new checkpoint')).state, 'done');
        const head = Number(await call(release.fleet.balancer, 'eth_blockNumber'));
        await until('a checkpoint that extends the stored one covers the payment', async () => {
            const { code, stdout } = await run(otento, ['archive', 'verify', published, ...policy, '--since', storedCheckpoint, '--json']);
            return code === 0 && JSON.parse(stdout).checkpoint.size > head;
        });
    });
});

// The overview and the notifications show only recent events, so some of their fields need a new post.
describe('after a new post', () => {
    before(async () => {
        const author = await release.user(wallet.tokenOwner);
        await until('the administrator is notified of a post', async () => {
            await author.post('/api/posts', { to: [adminId], amount: '1', message: 'Thanks', value: 'help' }, 'new post');
            return (await (await release.user(adminId)).get('/api/notifications')).items.some((item) => item.actor?.id === author.id);
        });
    });

    describePublicNames(release);
});
