// A new permissioned fleet survives the loss of an administrator's key, and a role that only calls cannot move ether.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { Wallet } from 'ethers';
import { TestFleet } from '../support/fleet/harness.mjs';
import { call } from '../support/lib.mjs';

const FLAGS = ['--http.api', 'eth,raft,otento,personal,quorumPermission', '--allow-insecure-unlock', '--lightkdf'];
const ACTIVE = 2;
const REPLACED = 6;

/** Starts a permissioned fleet of one node, and returns its accounts and functions that call the node. */
async function startLedger(t) {
    const fleet = new TestFleet(t);
    const { nodes: [node] } = await fleet.up('--nodes', '1', '--permissioned', 'ACME', '--', ...FLAGS);
    const rpc = (method, ...params) => call(node.rpc, method, params, 60_000);
    return {
        accounts: JSON.parse(readFileSync(join(fleet.dir, 'accounts.json'))),
        rpc,
        change: (sender, method, ...params) => rpc(`quorumPermission_${method}`, ...params, { from: sender.address }),
        async unlock({ address, privateKey }) {
            await rpc('personal_importRawKey', privateKey.slice(2), 'password');
            await rpc('personal_unlockAccount', address, 'password', 0);
        },
    };
}

it('replaces the first administrator without using its key', async (t) => {
    const { accounts: [lost, second, third, successor], rpc, change, unlock } = await startLedger(t);
    for (const account of [second, third, successor]) await unlock(account);
    const assign = async (account, role, voters) => {
        await change(voters[0], 'assignAdminRole', 'ACME', account.address, role);
        for (const voter of voters) await change(voter, 'approveAdminRole', 'ACME', account.address);
        assert.equal((await rpc('otento_permissions')).pending, null, 'the vote has passed');
    };
    const record = async ({ address }) => (await rpc('quorumPermission_acctList')).find((one) => one.acctId === address);

    // The steps of docs/how-to/manage-permissions.md#a-lost-administrator-key.
    await assign(lost, 'ORGADMIN', [second, third]);
    await assign(successor, 'ORGADMIN', [second, third]);
    await assign(successor, 'ADMIN', [second, third]);
    assert.equal((await record(lost)).status, REPLACED);
    assert.equal((await record(successor)).status, ACTIVE);
    assert.equal(await rpc('quorumPermission_transactionAllowed', { from: lost.address, to: second.address }), false);

    // The ledger again survives the loss of one key.
    await assign(Wallet.createRandom(), 'ADMIN', [third, successor]);
});

it('rejects ether in a call until the sender may also transfer', async (t) => {
    const { accounts: [admin, , , caller], rpc, change, unlock } = await startLedger(t);
    await unlock(admin);
    await change(admin, 'addNewRole', 'ACME', 'CALLS', 4, false, false);
    await change(admin, 'addNewRole', 'ACME', 'PAYS', 5, false, false);
    await change(admin, 'addAccountToOrg', caller.address, 'ACME', 'CALLS');
    const to = `0x${'77'.repeat(20)}`;
    const allowed = (value) => rpc('quorumPermission_transactionAllowed', { from: caller.address, to, data: '0x01', value });
    const send = async (nonce, value) => rpc('eth_sendRawTransactionSync', await new Wallet(caller.privateKey).signTransaction(
        { chainId: 1337, type: 0, gasPrice: 0, gasLimit: 100_000, nonce, to, data: '0x01', value }));

    assert.deepEqual([await allowed('0x0'), await allowed('0x1')], [true, false]);
    await assert.rejects(send(0, 1), /account does not have permission for the transaction/);
    assert.equal((await send(0, 0)).status, '0x1');

    await change(admin, 'changeAccountRole', caller.address, 'ACME', 'PAYS');
    await send(1, 1);
    assert.equal(await rpc('eth_getBalance', to, 'latest'), '0x1');
});
