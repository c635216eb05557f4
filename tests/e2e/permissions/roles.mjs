// Tests the permission contracts on three nodes, through web3js-quorum where it has the method: the states of
// organisations, accounts and nodes, and what each access level allows.
import { createRequire } from 'node:module';
import { Wallet } from 'ethers';
import { call, check, own, parseOptions, run, until } from '../support/lib.mjs';
import { clusterSuite, step } from '../support/suite.mjs';

const require = createRequire(new URL('../libraries/package.json', import.meta.url));
const Web3 = require('web3');
const Web3Quorum = require('web3js-quorum');
const options = parseOptions({});
const FLAGS = '--http.api eth,net,web3,raft,otento,personal,quorumPermission --allow-insecure-unlock --lightkdf';
const DONE = 'Action completed successfully';

/** The transaction fields for each kind of action that an access level can allow. */
const ACTS = { transfer: { value: 1 }, deploy: { data: '0x00' }, call: { data: '0x01' } };
/** The actions that each access level allows. See docs/reference/permission-contracts.md. */
const ACCESS = [[], ['transfer'], ['deploy'], ['transfer', 'deploy', 'call'], ['call'], ['transfer', 'call'],
    ['transfer', 'deploy'], ['deploy', 'call']];

await clusterSuite('on-chain permissions', { otento: options.otento, nodes: 3, permissioned: 'ACME', flags: FLAGS },
    async (cluster) => {
    const [first, second, third] = cluster.nodes;
    const { accounts } = cluster;
    const web3 = new Web3Quorum(new Web3(first.rpc));
    const { permission } = web3;

    const unlock = async ({ address, privateKey }) => {
        await call(first.rpc, 'personal_importRawKey', [privateKey.slice(2), 'x'], 30_000);
        await call(first.rpc, 'personal_unlockAccount', [address, 'x', 0], 30_000);
    };
    const refused = async (pattern, work) => {
        const error = await work()
            .then((result) => ({ message: `unexpected success: ${JSON.stringify(result)}` }), (e) => e);
        check(pattern.test(error.message), `the call is rejected with ${pattern}: ${error.message}`);
    };
    /** Calls a permission method with an explicit sender, which the library cannot do. */
    const by = (from, method, ...words) =>
        call(first.rpc, `quorumPermission_${method}`, [...words, { from: from.address }], 30_000);
    const both = async (work) => { for (let i = 0; i < 2; i++) check(await work() === DONE, 'the approval succeeds'); };
    const state = async (list, key, value) =>
        (await permission[list]()).find((one) => one[key].toLowerCase() === value.toLowerCase())?.status;
    const org = (id) => state('orgList', 'fullOrgId', id);
    const account = (one) => state('acctList', 'acctId', one.address);
    const node = async (url) =>
        (await permission.nodeList()).find((one) => own({ enode: one.url }) === own({ enode: url }));
    const pending = async () => (await call(first.rpc, 'otento_permissions')).pending;

    /** Sends a transaction through the given node, and waits until it is mined. */
    const send = async (one, act, rpc = first.rpc) => {
        const nonce = Number(await call(rpc, 'eth_getTransactionCount', [one.address, 'pending']));
        const raw = await new Wallet(one.privateKey)
            .signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 100_000, nonce,
            ...(act === 'deploy' ? {} : { to: accounts[0].address }), ...ACTS[act] });
        const receipt = await call(rpc, 'eth_sendRawTransactionSync', [raw]);
        check(Number(receipt.status) === 1, `${act} succeeds`);
    };
    const NO = /account does not have permission for the transaction/;

    let ada, ben, cleo, dan, others;
    step('the genesis defines one organisation, and only its administrators can send', async () => {
        [ada, ben, cleo, dan, ...others] = accounts;
        for (const one of [ada, ben]) await unlock(one);
        const orgs = await permission.orgList();
        check(JSON.stringify(orgs) === JSON.stringify([{ fullOrgId: 'ACME', orgId: 'ACME', parentOrgId: '',
            ultimateParent: 'ACME', level: 1, subOrgList: [], status: 2 }]), JSON.stringify(orgs));
        const nodes = await permission.nodeList();
        check(nodes.length === 3 && nodes.every((one) => one.orgId === 'ACME' && one.status === 2)
            && nodes[0].url === first.enode, JSON.stringify(nodes));
        check((await permission.acctList()).length === 2 && (await permission.roleList())[0].isAdmin,
            'there are two administrators with an admin role');
        await send(ada, 'transfer');
        await refused(NO, () => send(cleo, 'transfer', second.rpc));
        check(await permission.transactionAllowed({ from: cleo.address, to: ada.address }) === false
            && await permission.connectionAllowed(own(first), '127.0.0.1', 1),
            'transactionAllowed and connectionAllowed report the permissions');
    });

    let fourth, fifth;
    step('a new organisation needs the approval of a majority of administrators', async () => {
        fourth = await cluster.prepare('node4');
        fifth = await cluster.prepare('node5');
        await refused(/special characters/, () => permission.addOrg('SUN & CO', fourth.enode, cleo.address));
        await refused(/Invalid enode id/, () => permission.addOrg('SUN', 'enode://12@h:1', cleo.address));
        check(await permission.addOrg('SUN', fourth.enode, cleo.address) === DONE, 'the proposal succeeds');
        check(await org('SUN') === 1 && (await node(fourth.enode)).status === 1 && await account(cleo) === 1,
            'the organisation, node and account await approval');
        check((await pending()).kind === 1 && (await pending()).voters === 2,
            'otento_permissions lists the pending operation');
        await refused(/Pending approvals/, () => permission.addOrg('MOON', fifth.enode, dan.address));
        await refused(/Nothing to approve/, () => permission.approveOrg('SUN', fourth.enode, dan.address));
        await refused(/network admin only/, () => by(ada, 'approveOrg', 'SUN', fourth.enode, cleo.address).then(() => unlock(cleo)).then(() => by(cleo, 'approveOrg', 'SUN', fourth.enode, cleo.address)));
        await refused(/double vote/, () => by(ada, 'approveOrg', 'SUN', fourth.enode, cleo.address));
        check(await org('SUN') === 1, 'one approval of two is not a majority');
        // The second administrator pastes the command that `otento permission` prints.
        const { stdout: told } = await run(options.otento, ['permission', first.datadir]);
        check(/^SUN {2}proposed$/m.test(told) && /1 of 2 administrators have approved/.test(told), told);
        const line = told.trimEnd().split('\n').at(-1).replace('otento', `"$0"`).replace('YOUR ADDRESS', ben.address);
        const pasted = await run('sh', ['-c', line, options.otento]);
        check(pasted.stdout.includes(DONE), `${line}: ${pasted.stdout}${pasted.stderr}`);
        check(await org('SUN') === 2 && (await node(fourth.enode)).status === 2 && await account(cleo) === 2
            && await pending() === null, 'the organisation, node and account are approved together');
        await refused(/Org already exists/, () => permission.addOrg('SUN', fifth.enode, dan.address));
        await refused(/Invalid account id/, () => by(dan, 'addOrg', 'X', fifth.enode, dan.address));
    });

    step('each access level allows exactly its actions, through every node', async () => {
        for (const [access, acts] of ACCESS.entries()) {
            const holder = others[access];
            await permission.addNewRole('SUN', `ROLE${access}`, access, false, false);
            check(await permission.addAccountToOrg(holder.address, 'SUN', `ROLE${access}`) === DONE,
                'the account gets its role');
            for (const [i, act] of Object.keys(ACTS).entries()) {
                const { rpc } = cluster.nodes[(access + i) % 3];
                await call(rpc, 'otento_awaitBlock', []);
                if (acts.includes(act)) await send(holder, act, rpc);
                else await refused(NO, () => send(holder, act, rpc));
            }
        }
    });

    step('roles can be changed, and removed only when they are unused', async () => {
        await refused(/Account does not exists/, () => by(cleo, 'changeAccountRole', dan.address, 'SUN', 'ROLE1'));
        check(await by(cleo, 'changeAccountRole', others[0].address, 'SUN', 'ROLE1') === DONE,
            "an account's role can be changed");
        await refused(/Role exists/, () => by(cleo, 'addNewRole', 'SUN', 'ROLE1', 1, false, false));
        await refused(/Accounts linked to the role/, () => by(cleo, 'removeRole', 'SUN', 'ROLE1'));
        await refused(/Admin role cannot be removed/, () => by(cleo, 'removeRole', 'SUN', 'ORGADMIN'));
        await permission.addNewRole('SUN', 'IDLE', 1, false, false);
        check(await permission.removeRole('SUN', 'IDLE') === DONE, 'an unused role can be removed');
        check((await permission.roleList()).find((one) => one.roleId === 'IDLE').active === false,
            'the removed role is listed as inactive');
    });

    let clerk;
    step('an account can be suspended, blacklisted and recovered', async () => {
        clerk = others[3];
        const update = async (action, status) => {
            check(await permission.updateAccountStatus('SUN', clerk.address, action) === DONE
                && await account(clerk) === status, `action ${action} sets the status to ${status}`);
        };
        await update(1, 4);
        await refused(NO, () => send(clerk, 'transfer'));
        await refused(/Operation not allowed/, () => by(cleo, 'updateAccountStatus', 'SUN', clerk.address, 1));
        await update(2, 2);
        await send(clerk, 'transfer');
        await update(3, 5);
        await refused(/Blacklisted account/, () => by(cleo, 'updateAccountStatus', 'SUN', clerk.address, 2));
        await permission.recoverBlackListedAccount('SUN', clerk.address);
        check(await account(clerk) === 7 && (await pending()).kind === 6, "the account's recovery is pending");
        await both(() => permission.approveBlackListedAccountRecovery('SUN', clerk.address));
        check(await account(clerk) === 2, 'the account is recovered');
        await send(clerk, 'transfer');
        await refused(/Operation not allowed/, () => by(cleo, 'updateAccountStatus', 'SUN', cleo.address, 1));
    });

    step('a new organisation administrator takes over only after approval', async () => {
        await permission.assignAdminRole('SUN', clerk.address, 'ORGADMIN');
        check(await account(clerk) === 2 && (await pending()).kind === 4,
            'the account keeps its status until the approval');
        await send(clerk, 'transfer');
        await refused(/org admin only/, () => unlock(clerk).then(() => by(clerk, 'addNewRole', 'SUN', 'MORE', 3, false, false)));
        await both(() => permission.approveAdminRole('SUN', clerk.address));
        check(await account(cleo) === 6 && await by(clerk, 'addNewRole', 'SUN', 'MORE', 3, false, false) === DONE,
            'the new administrator replaces the previous one');
        // The role's name alone gives no rights in another organisation.
        await refused(/org admin only/, () => by(clerk, 'addNewRole', 'ACME', 'MORE', 3, false, false));
        await refused(/Invalid role/, () => by(clerk, 'addAccountToOrg', dan.address, 'SUN', 'ORGADMIN'));
    });

    step('a proposed network administrator has no rights, and the proposer can withdraw', async () => {
        await permission.assignAdminRole('ACME', dan.address, 'ADMIN');
        await unlock(dan);
        await refused(/network admin only/, () => by(dan, 'withdrawPendingOp'));
        await refused(/for a day only/, () => by(ben, 'withdrawPendingOp'));
        check(await by(ada, 'withdrawPendingOp') === DONE && await pending() === null
            && await account(dan) === undefined, 'the proposer can withdraw the proposal');
    });

    step('sub-organisations own their nodes and are limited in depth and breadth', async () => {
        check(await permission.addSubOrg('SUN', 'RAY', fifth.enode) === DONE
            && (await node(fifth.enode)).orgId === 'SUN.RAY', 'the node belongs to the sub-organisation');
        for (const [above, name] of [['SUN.RAY', 'A'], ['SUN.RAY.A', 'B']]) await permission.addSubOrg(above, name, '');
        await refused(/Max depth/, () => by(clerk, 'addSubOrg', 'SUN.RAY.A.B', 'C', ''));
        for (const name of ['S2', 'S3', 'S4']) await permission.addSubOrg('SUN', name, '');
        await refused(/Max breadth/, () => by(clerk, 'addSubOrg', 'SUN', 'S5', ''));
        const details = await permission.getOrgDetails('SUN.RAY');
        check(details.nodeList.length === 1 && details.acctList === null && details.subOrgList[0] === 'SUN.RAY.A',
            JSON.stringify(details));
    });

    step('an organisation can be suspended and reactivated', async () => {
        await permission.updateOrgStatus('SUN', 1);
        check(await org('SUN') === 3 && (await pending()).kind === 2, 'the suspension is pending');
        await send(clerk, 'transfer');
        await both(() => permission.approveOrgStatus('SUN', 1));
        check(await org('SUN') === 4, 'the organisation is suspended');
        await refused(NO, () => send(clerk, 'transfer', third.rpc));
        await permission.updateOrgStatus('SUN', 2);
        check(await org('SUN') === 5 && (await pending()).kind === 3, 'the reactivation is pending');
        await both(() => permission.approveOrgStatus('SUN', 2));
        check(await org('SUN') === 2, 'the organisation is active again');
        await send(clerk, 'transfer', third.rpc);
        await refused(/Operation not allowed/, () => permission.updateOrgStatus('ACME', 1));
    });

    step('an approved node joins, and a blacklisted node joins only after its recovery', async () => {
        const change = async (action, status) => {
            check(await permission.updateNodeStatus('SUN.RAY', fifth.enode, action) === DONE
                && (await node(fifth.enode)).status === status, `action ${action} sets the status to ${status}`);
        };
        await change(1, 3);
        await change(2, 2);
        await change(3, 4);
        cluster.launch('node5');
        const says = async (one, pattern) => pattern.test(await (await fetch(`${one.rpc}/readyz`)).text());
        cluster.launch('node4');
        await until('the approved node joins', () => says(fourth, /"ready":true/));
        check(!(await call(first.rpc, 'raft_cluster')).some((one) => one.nodeId === own(fifth)),
            'the blacklisted node does not join');
        await permission.recoverBlackListedNode('SUN.RAY', fifth.enode);
        check((await node(fifth.enode)).status === 5 && (await pending()).kind === 5, "the node's recovery is pending");
        await both(() => call(first.rpc, 'quorumPermission_approveBlackListedNodeRecovery', ['SUN.RAY', fifth.enode]));
        await until('the recovered node joins', () => says(fifth, /"ready":true/));
    });

    step('a deactivated node is removed from the cluster, and returns when it is activated', async () => {
        const members = async () => (await call(first.rpc, 'raft_cluster')).map((one) => one.nodeId);
        await until('the cluster has five members', async () => (await members()).length === 5);
        check(await permission.updateNodeStatus('ACME', third.enode, 1) === DONE, 'the deactivation succeeds');
        await until('the node is no longer a member', async () => !(await members()).includes(own(third)), 90);
        await send(ada, 'transfer');
        check(await permission.updateNodeStatus('ACME', third.enode, 2) === DONE, 'the activation succeeds');
        await until('the node is a member again', async () => (await members()).includes(own(third)), 90);
        for (const name of ['node4', 'node5']) await cluster.drop(name);
    });
});
