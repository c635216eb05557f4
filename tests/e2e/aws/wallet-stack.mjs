// Deploys deploy/aws/wallet on a third-party AWS emulator. The wallets run the template's own command on empty disks.
// Users log in with Cognito tokens, and apps call AppSync, whose resolvers call the wallet.
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Emulator } from '../support/aws/emulator.mjs';
import { WalletTask } from '../support/aws/wallet-task.mjs';
import { ROOT, check, freePorts, parseOptions, run, removeFolder, until } from '../support/lib.mjs';
import { onFailure, step, suite, teardown } from '../support/suite.mjs';
import { Postgres } from '../support/wallet/wallet.mjs';

const PASSWORD = 'Only for this test 1!';
const options = parseOptions({});
const programs = dirname(options.otento);
const dir = mkdtempSync(join(tmpdir(), 'otento-wallet-aws-'));

const [api, databasePort, ...ports] = await freePorts(4);
const cloud = new Emulator({ port: api, dir });
const wallets = [];
let database = null;

const fleet = async (...words) => {
    const { code, stdout, stderr } = await run(join(programs, 'otento-fleet'),
        [...words, '--dir', join(dir, 'ledger'), '--json'], { timeout: 120_000 });
    check(code === 0, `otento-fleet ${words.join(' ')}: ${stderr}`);
    return JSON.parse(stdout);
};

/** Deploys the wallet's template. Its status function, if there is one, calls the first local wallet. */
async function deploy(stack = 'coin', parameters = {}) {
    const template = join(dir, 'otento-wallet.yaml');
    writeFileSync(template, (await run(process.execPath, [join(ROOT, 'deploy/aws/wallet/pack.mjs')])).stdout
        .replace('!Sub "https://${Domain}/api/status"', `"http://127.0.0.1:${ports[0]}/api/status"`));
    await cloud.ready();
    const { Vpc } = await cloud.aws('ec2', 'create-vpc', '--cidr-block', '10.0.0.0/16');
    const { Subnet } = await cloud.aws('ec2', 'create-subnet', '--vpc-id', Vpc.VpcId, '--cidr-block', '10.0.1.0/24');
    return cloud.deploy(stack, template,
        { Vpc: Vpc.VpcId, Subnets: Subnet.SubnetId, BalancerSubnets: Subnet.SubnetId, Image: 'otento-wallet',
        Ledger: 'http://ledger.example:8545', Domain: 'coin.example',
            Certificate: 'arn:aws:acm:us-east-1:1:certificate/x', LogInPrefix: `company-${stack}`,
            IgnoreEmailCase: 'true', ProtectDatabase: 'false', ...parameters });
}

await suite("the wallet's AWS deployment on an emulator", async () => {
    onFailure(() => {
        for (const port of ports) {
            try { console.error(`${port}: ${readFileSync(join(dir, `wallet${port}.log`), 'utf8').slice(-1500)}`); } catch { /* It was not started. */ }
        }
    });
    teardown(async (failed) => {
        for (const wallet of wallets) wallet.kill('SIGKILL');
        database?.process.kill('SIGKILL');
        cloud.stop();
        await fleet('down').catch(() => {});
        if (failed) console.error(`kept ${dir}`);
        else removeFolder(dir);
    });
    database = await Postgres.start(join(dir, 'postgres'), databasePort);

    let names, balancer;
    step('the template deploys', async () => {
        [names, { balancer }] = await Promise.all([deploy(), fleet('up', '--any-ports', '--nodes', '1')]);
        console.log(`${Object.keys(names).length} resources are deployed`);
    });

    const containersOf = async ({ Task }) => (await cloud.json('ecs', 'AmazonEC2ContainerServiceV20141113.DescribeTaskDefinition',
        { taskDefinition: Task })).taskDefinition.containerDefinitions;
    const cognito = (operation, input) => cloud.json('cognito-idp', `AWSCognitoIdentityProviderService.${operation}`, input);
    step("the manual's parameters require MFA, protect email addresses and verify the database", async () => {
        const { UserPool } = await cognito('DescribeUserPool', { UserPoolId: names.People });
        check(UserPool.MfaConfiguration === 'ON', `MFA is ${UserPool.MfaConfiguration}`);
        check(UserPool.UsernameConfiguration?.CaseSensitive === false, 'logins ignore the case of an address');
        check(String(UserPool.UserAttributeUpdateSettings?.AttributesRequireVerificationBeforeUpdate) === 'email',
            'a new address applies only after it is verified');
        const { UserPoolClient } = await cognito('DescribeUserPoolClient', { UserPoolId: names.People, ClientId: names.Client });
        check(`${UserPoolClient.ExplicitAuthFlows} ${UserPoolClient.WriteAttributes}` === 'ALLOW_REFRESH_TOKEN_AUTH locale',
            JSON.stringify(UserPoolClient));
        const [wallet, , certificates] = await containersOf(names);
        const file = /sslmode=verify-full&sslrootcert=(\S+)/.exec(wallet.command.join(' '))?.[1];
        check(certificates.command.includes(file), `the second container downloads ${file}`);
        // The later steps log in with a password only.
        await cognito('SetUserPoolMfaConfig', { UserPoolId: names.People, MfaConfiguration: 'OFF' });
    });

    let task;
    step('two wallets that start at the same time create one coin', async () => {
        task = await WalletTask.create({ cloud, database, dir, programs, containers: await containersOf(names) });
        await Promise.all(ports.map(() => task.setUpRole()));
        const env = await task.environmentOf('wallet');
        // Runs the container's command, with only the addresses replaced by local ones.
        const [{ command }] = await containersOf(names);
        const start = (port) => {
            const here = { '--database': task.walletUrl, '--nodes': balancer, '--listen': `127.0.0.1:${port}` };
            const words = command.map((word, i) => here[command[i - 1]] ?? word);
            check(Object.keys(here).every((flag) => command.includes(flag)),
                `the container's command has the address flags: ${command.join(' ')}`);
            const disk = join(dir, `disk${port}`);
            mkdirSync(disk);
            const log = openSync(join(dir, `wallet${port}.log`), 'a');
            wallets.push(spawn(join(programs, 'otento-wallet'), ['--dir', disk, ...words,
                '--discovery', `${cloud.url}/${names.People}/.well-known/openid-configuration`],
                { stdio: ['ignore', log, log], env }));
        };
        ports.forEach(start);
        const coins = await Promise.all(ports.map((port) => until(`the wallet at ${port} serves`,
            () => fetch(`http://127.0.0.1:${port}/api/start`).then((answer) => answer.json()))));
        check(coins[0].coin.contract === coins[1].coin.contract && coins[0].coin.name === 'Sun',
            `both wallets have the same coin: ${JSON.stringify(coins)}`);
    });

    step('the master key has an encryption context, and one without it still decrypts',
        () => task.checkMasterKey(join(dir, `disk${ports[0]}`), balancer));
    step("the wallet's database role has no privileges, takes over older tables and gets a new password",
        () => task.checkRole());

    const logIn = async (email, client) =>
        (await cloud.aws('cognito-idp', 'admin-initiate-auth', '--user-pool-id', names.People, '--client-id', client,
        '--auth-flow', 'ADMIN_USER_PASSWORD_AUTH',
            '--auth-parameters', `USERNAME=${email},PASSWORD=${PASSWORD}`)).AuthenticationResult;
    let office, chidori, daichi, me;
    step('Cognito users log in and read their profiles through AppSync', async () => {
        await cloud.aws('cognito-idp', 'update-user-pool-client', '--user-pool-id', names.People,
            '--client-id', names.Client, '--explicit-auth-flows', 'ALLOW_ADMIN_USER_PASSWORD_AUTH');
        await cloud.aws('appsync', 'update-data-source', '--api-id', names.Api, '--name', 'wallet', '--type', 'HTTP',
            '--http-config', `endpoint=http://127.0.0.1:${ports[1]}`);
        /** Creates a Cognito user, logs in, and returns functions that send GraphQL requests with the user's tokens. */
        const person = async (email, ...groups) => {
            const user = ['--user-pool-id', names.People, '--username', email];
            await cloud.aws('cognito-idp', 'admin-create-user', ...user,
                '--user-attributes', `Name=email,Value=${email}`, 'Name=email_verified,Value=true',
                `Name=name,Value=${email.split('@')[0]}`);
            await cloud.aws('cognito-idp', 'admin-set-user-password', ...user, '--password', PASSWORD, '--permanent');
            for (const group of groups) {
                await cloud.aws('cognito-idp', 'admin-add-user-to-group', ...user, '--group-name', group);
            }
            const tokens = await logIn(email, names.Client);
            const ask = async (token, query, variables = {}) => {
                const answer = await fetch(`${cloud.url}/v1/apis/${names.Api}/graphql`,
                    { method: 'POST', headers: { authorization: token, 'content-type': 'application/json' },
                    body: JSON.stringify({ query, variables }) });
                const { data, errors } = await answer.json();
                if (errors) throw new Error(errors[0].message);
                return data;
            };
            // After a few seconds the wallet responds with the state "sending". An app then repeats the request.
            const settle = (mutation, variables) => until('the payment has ended', async () =>
                Object.values(await ask(tokens.IdToken, mutation, variables)).find(({ state }) => state !== 'sending'));
            return { settle, ask: (query, variables) => ask(tokens.IdToken, query, variables),
                access: (query) => ask(tokens.AccessToken, query) };
        };
        office = await person('aoi@example.com', 'coin-office');
        chidori = await person('chidori@example.com');
        daichi = await person('daichi@example.com');
        ({ me } = await chidori.ask('{ me { balance person { id name role } } }'));
        check(me.balance === '0.00' && me.person.name === 'chidori' && me.person.role === 'user', JSON.stringify(me));
        check((await chidori.access('{ me { person { name } } }')).me.person.name === 'chidori',
            'a token without a name does not erase the stored name');
    });

    let to;
    const pay = 'mutation($to: String!) { pay(once: "lunch", to: $to, amount: "２．５０", message: "昼ごはん") { state amount } }';
    step('an administrator mints coins, and a repeated payment is made once', async () => {
        to = (await daichi.ask('{ me { person { id } } }')).me.person.id;
        const minted = await office.settle('mutation($to: String!) { mint(once: "m", person: $to, amount: "10") { state } }', { to: me.person.id });
        check(minted.state === 'done', 'the administrator mints coins');
        for (let i = 0; i < 2; i++) {
            check((await chidori.settle(pay, { to })).amount === '2.50', 'the payment has the requested amount');
        }
        const after = await daichi.ask('{ me { balance } history { from message amount } }');
        check(after.me.balance === '2.50' && after.history.length === 1 && after.history[0].message === '昼ごはん',
            JSON.stringify(after));
    });

    step('a missing role and insufficient funds are rejected', async () => {
        for (const [pattern, question] of [[/your role/, ['{ audit { agrees } }']], [/available balance is 7\.50/, [pay.replace('lunch', 'all').replace('２．５０', '8'), { to }]]]) {
            const error = await chidori.ask(...question).then(() => null, (e) => e);
            check(error && pattern.test(error.message), `the request is rejected with ${pattern}: ${error?.message}`);
        }
    });

    step('an employee import adds only new users', async () => {
        await office.ask('mutation($table: String!) { importPeople(table: $table) { people } }',
            { table: 'name,email\nDaichi,daichi@example.com\nEmi,emi@example.com' });
        const colleagues = (await chidori.ask('{ people { name } }')).people.map(({ name }) => name).sort().join(' ');
        check(colleagues === 'Daichi Emi aoi', `the import adds only new users, and its names replace those of a login: ${colleagues}`);
    });

    step('a payroll is previewed and paid, and a new administrator needs approval', async () => {
        const { uploadPayroll: preview } = await office.ask(
            'mutation($table: String!) { uploadPayroll(name: "May", table: $table) { state upload due lines { name } } }',
            { table: 'email,amount\nemi@example.com,5' });
        check(preview.state === 'ready' && preview.due === '5.00' && preview.lines[0].name === 'Emi', JSON.stringify(preview));
        await office.ask('mutation($upload: String!) { confirmPayroll(name: "May", upload: $upload) { state } }',
            { upload: preview.upload });
        await until('the batch is paid', async () => (await office.ask('{ payrolls { state } }')).payrolls[0].state === 'done');
        await office.ask('mutation { setLimit(amount: "100") { state } }');
        const error = await office.ask('mutation($to: String!) { changeUser(person: $to, role: "admin") { role } }', { to })
            .then(() => null, (e) => e);
        check(/second administrator/.test(error?.message), `the change is only proposed: ${error?.message}`);
        const { userChanges } = await office.ask('{ userChanges { kind user { id } } }');
        check(userChanges.length === 1 && userChanges[0].user.id === to, JSON.stringify(userChanges));
    });

    step('tokens for another application are rejected and audited', async () => {
        const { UserPoolClient: other } = await cloud.aws('cognito-idp', 'create-user-pool-client', '--user-pool-id',
            names.People, '--client-name', 'other', '--explicit-auth-flows', 'ALLOW_ADMIN_USER_PASSWORD_AUTH');
        const foreign = await logIn('chidori@example.com', other.ClientId);
        for (const token of [foreign.IdToken, foreign.AccessToken]) {
            const answer = await fetch(`http://127.0.0.1:${ports[0]}/api/me`,
                { headers: { authorization: `Bearer ${token}` } });
            check(answer.status === 403,
                `a token for another application is rejected: ${answer.status} ${await answer.text()}`);
        }
        const { refusals } = await office.ask('{ refusals { what by } }');
        check(refusals.some((one) => /invalid identity provider token/.test(one.what)) && refusals.some((one) => one.by === 'chidori' && /role/.test(one.what)), JSON.stringify(refusals));
    });

    // The emulator omits query arguments, although AppSync is documented to send them. wallet/graphql-api.mjs tests those,
    // and that GraphQL covers the HTTP API.
    step('posts, profiles, allowances, rewards and notifications work through AppSync', async () => {
        const { saveReward: reward } = await office.ask('mutation { saveReward(name: "Tea", price: "1", active: true) { id stock } }');
        const redeemed = await chidori.settle(
            'mutation($id: String!) { redeem(once: "tea", reward: $id, price: "1") { state status } }', { id: reward.id });
        check(reward.stock === null && redeemed.status === 'open', JSON.stringify([reward, redeemed]));
        await office.settle('mutation($to: String!) { grantAllowances(once: "a", people: [$to], amount: "5") { state } }', { to });
        await daichi.ask('mutation { changeProfile(reading: "だいち") { reading } }');
        await daichi.settle('mutation($to: String!) { createPost(once: "p", to: [$to], amount: "1", message: "Thanks") { state } }',
            { to: me.person.id });
        const home = await until('the recipient is notified', async () => {
            const data = await chidori.ask(
                '{ posts { items { from { reading } } } allowance { interval } notifications { items { type } } company { timeZone } }');
            return data.notifications.items.some(({ type }) => type === 'bonus.received') && data;
        });
        check(home.posts.items[0].from.reading === 'だいち' && home.allowance.interval === 'off', JSON.stringify(home));
    });

    step('a new stack uses the keys and users of a deleted one, and its status function reads the backlog', async () => {
        const { IdToken } = await logIn('daichi@example.com', names.Client);
        const { ARN } = await cloud.json('secretsmanager', 'secretsmanager.CreateSecret', { Name: 'status', SecretString: IdToken });
        const [before] = await containersOf(names);
        await cloud.query('cloudformation', 'DeleteStack', { StackName: 'coin' });
        await until('the stack is deleted', async () =>
            /does not exist|DELETE_COMPLETE/.test(await cloud.query('cloudformation', 'DescribeStacks', { StackName: 'coin' })));
        const { Users } = await cognito('ListUsersInGroup', { UserPoolId: names.People, GroupName: 'coin-office' });
        check(Users.length === 1, 'the administrator is still in the group');
        for (const KeyId of [names.OfficeKey, names.MasterKey]) {
            const { KeyMetadata } = await cloud.json('kms', 'TrentService.DescribeKey', { KeyId });
            check(KeyMetadata.KeyState === 'Enabled', `the key ${KeyId} is kept`);
        }
        // The emulator accepts the snapshot's name, but restores nothing from it.
        const second = await deploy('second', { ExistingTreasuryKey: names.OfficeKey, ExistingMasterKey: names.MasterKey,
            ExistingUserPool: names.People, DatabaseSnapshot: 'coin-final', StatusToken: ARN });
        check(!second.OfficeKey && !second.MasterKey && !second.People, 'the second stack creates no keys and no user pool');
        const [after] = await containersOf(second);
        for (const flag of ['--treasury-key', '--master-key', '--issuer', '--admins']) {
            const valueIn = ({ command }) => command[command.indexOf(flag) + 1];
            check(valueIn(before) === valueIn(after), `${flag} is ${valueIn(after)}, and was ${valueIn(before)}`);
        }
        const response = await fetch(`${cloud.url}/2015-03-31/functions/${second.StatusFunction}/invocations`, { method: 'POST', body: '{}' });
        const report = await response.json();
        check(report.oldestPaymentSeconds === 0, JSON.stringify(report));
    });
});
