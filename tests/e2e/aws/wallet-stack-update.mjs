// Updates a wallet stack of release ec390ea on an AWS emulator, and compares its login rules with those of a new stack. It also
// rolls back a failed creation, and runs the function that rotates the database's master password.
// No wallet runs here; wallet-stack.mjs does that.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Emulator } from '../support/aws/emulator.mjs';
import { readBody, send, serve, startGate } from '../support/aws/network.mjs';
import { ROOT, freePorts, parseOptions, removeFolder, run, sleep, until } from '../support/lib.mjs';
import { step, suite, teardown } from '../support/suite.mjs';

parseOptions({});
const dir = mkdtempSync(join(tmpdir(), 'otento-wallet-update-'));
const [port] = await freePorts(1);
const cloud = new Emulator({ port, dir });

const STRICT = { mfa: 'ON', flows: 'ALLOW_REFRESH_TOKEN_AUTH', writable: 'locale', warns: false };
const cognito = (operation, input) => cloud.json('cognito-idp', `AWSCognitoIdentityProviderService.${operation}`, input);
const secrets = (operation, input) => cloud.json('secretsmanager', `secretsmanager.${operation}`, input);
const clientOf = async ({ People, Client }) => (await cognito('DescribeUserPoolClient', { UserPoolId: People, ClientId: Client })).UserPoolClient;
const passwordOf = async ({ DatabasePassword }) => (await secrets('GetSecretValue', { SecretId: DatabasePassword })).SecretString;

async function loginRules(stack, names) {
    const { UserPool } = await cognito('DescribeUserPool', { UserPoolId: names.People });
    const { ExplicitAuthFlows = [], WriteAttributes = [] } = await clientOf(names);
    return { mfa: UserPool.MfaConfiguration, flows: ExplicitAuthFlows.join(), writable: WriteAttributes.join(),
        warns: /need only a password/.test(await cloud.query('cloudformation', 'DescribeStacks', { StackName: stack })) };
}

/**
 * Starts a stand-in for RDS, because the emulator does not show a database's password. Like RDS, it lists a new password as
 * pending before it applies it: https://docs.aws.amazon.com/AmazonRDS/latest/APIReference/API_ModifyDBInstance.html
 */
async function startRds() {
    const rds = await serve(async (request, response) => {
        const input = new URLSearchParams(String(await readBody(request)));
        const action = input.get('Action');
        if (rds.busy) return response.writeHead(400).end('<ErrorResponse><Error><Code>InvalidDBInstanceState</Code></Error></ErrorResponse>');
        if (action === 'ModifyDBInstance') {
            Object.assign(rds, { instance: input.get('DBInstanceIdentifier'), pending: input.get('MasterUserPassword'), polls: 0 });
        } else if (rds.pending && rds.polls++ > 0) {
            Object.assign(rds, { password: rds.pending, pending: null });
        }
        const instance = '<DBInstance><DBInstanceStatus>available</DBInstanceStatus><PendingModifiedValues>'
            + `${rds.pending ? '<MasterUserPassword>****</MasterUserPassword>' : ''}</PendingModifiedValues></DBInstance>`;
        const result = action === 'ModifyDBInstance' ? instance : `<DBInstances>${instance}</DBInstances>`;
        return response.end(`<${action}Response><${action}Result>${result}</${action}Result></${action}Response>`);
    });
    return rds;
}

await suite("updating the wallet's stack on an emulator", async () => {
    const rds = await startRds();
    // The AWS CLI sleeps for 30 seconds if it finds a stack in progress, so its requests wait for the result instead.
    const gate = await startGate(cloud.url, () => until('the stacks have settled', async () =>
        !/(CREATE|UPDATE|CLEANUP|ROLLBACK)_IN_PROGRESS/.test(await cloud.query('cloudformation', 'DescribeStacks', {})) || sleep(200), 20).catch(() => {}));
    cloud.env.AWS_ENDPOINT_URL_CLOUDFORMATION = gate.url;
    teardown((failed) => {
        gate.close();
        rds.close();
        cloud.stop();
        if (failed) console.error(`kept ${dir}`);
        else removeFolder(dir);
    });
    const current = join(dir, 'current.yaml');
    writeFileSync(current, (await run(process.execPath, [join(ROOT, 'deploy/aws/wallet/pack.mjs')])).stdout
        .replace('DATABASE: !Ref Database', `DATABASE: !Ref Database, AWS_ENDPOINT_URL_RDS: "${rds.url}"`));
    // The old template gets today's schema and no resolvers, which do not matter here.
    const old = join(dir, 'old.yaml');
    writeFileSync(old, readFileSync(join(ROOT, 'tests/e2e/aws/wallet-template-ec390ea.yaml'), 'utf8').replace('schema.graphql',
        () => JSON.stringify(readFileSync(join(ROOT, 'deploy/aws/wallet/schema.graphql'), 'utf8'))));
    await cloud.ready();
    const [, Vpc] = /<vpcId>(.*?)</.exec(await cloud.query('ec2', 'CreateVpc', { CidrBlock: '10.0.0.0/16' }));
    const [, Subnets] = /<subnetId>(.*?)</.exec(await cloud.query('ec2', 'CreateSubnet', { VpcId: Vpc, CidrBlock: '10.0.1.0/24' }));
    const create = (stack, template, more = {}) => cloud.deploy(stack, template, { Vpc, Subnets, BalancerSubnets: Subnets, Image: 'otento-wallet:1',
        Ledger: 'http://ledger.example:8545', Domain: 'coin.example', Certificate: 'arn:aws:acm:us-east-1:1:certificate/x', LogInPrefix: stack, ...more });

    let names, relaxed;
    step('a stack of release ec390ea updates, keeps its data and login rules, and warns', async () => {
        const before = await create('old', old);
        const user = { UserPoolId: before.People, Username: 'aoi@example.com' };
        await cognito('AdminCreateUser', user);
        await cognito('AdminAddUserToGroup', { ...user, GroupName: 'coin-office' });
        // The operator has connected the company's directory outside CloudFormation.
        await cognito('UpdateUserPoolClient', { ...await clientOf(before), SupportedIdentityProviders: ['COGNITO', 'Company'] });
        const [client, password] = [await clientOf(before), await passwordOf(before)];
        relaxed = { ...await loginRules('old', before), warns: true };
        assert.equal(relaxed.mfa, 'OPTIONAL');

        names = await cloud.deploy('old', current, { Image: 'otento-wallet:2' });
        assert.deepEqual(Object.keys(before).filter((name) => before[name] !== names[name]), ['Task']);
        assert.deepEqual([await loginRules('old', names), await clientOf(names), await passwordOf(names)], [relaxed, client, password]);
        assert.equal((await cognito('ListUsersInGroup', { UserPoolId: names.People, GroupName: 'coin-office' })).Users.length, 1);
        assert.match(await cloud.query('rds', 'DescribeDBInstances', { DBInstanceIdentifier: names.Database }), /<DeletionProtection>true/);
    });

    step('it becomes strict on request, stays so under auto, and can be relaxed again', async () => {
        for (const [LoginSecurity, expected] of [['strict', STRICT], ['auto', STRICT], ['relaxed', { ...relaxed,
            flows: 'ALLOW_REFRESH_TOKEN_AUTH,ALLOW_USER_SRP_AUTH,ALLOW_CUSTOM_AUTH' }]]) {
            await cloud.deploy('old', current, { LoginSecurity });
            assert.deepEqual(await loginRules('old', names), expected, LoginSecurity);
            assert.deepEqual((await clientOf(names)).SupportedIdentityProviders, ['COGNITO', 'Company']);
        }
    });

    step('a new stack is strict by default, also after an update of its app client', async () => {
        const fresh = await create('new', current);
        assert.deepEqual(await loginRules('new', fresh), STRICT);
        await cloud.deploy('new', current, { Domain: 'pay.example' });
        assert.deepEqual([await loginRules('new', fresh), (await clientOf(fresh)).CallbackURLs], [STRICT, ['https://pay.example/callback']]);
    });

    step('a failed creation is rolled back, and leaves no database, user pool or usable key', async () => {
        const leftovers = async () => {
            const kms = (operation, input) => cloud.json('kms', `TrentService.${operation}`, input);
            const keys = await Promise.all((await kms('ListKeys', {})).Keys.map(({ KeyId }) => kms('DescribeKey', { KeyId })));
            return [keys.filter(({ KeyMetadata }) => KeyMetadata.KeyState === 'Enabled').length,
                (await cognito('ListUserPools', { MaxResults: 60 })).UserPools.length,
                (await cloud.query('rds', 'DescribeDBInstances', {})).match(/<DBInstanceArn>/g).length];
        };
        const before = await leftovers();
        const broken = join(dir, 'broken.yaml');
        writeFileSync(broken, readFileSync(current, 'utf8').replace(/^Outputs:/m, `  Failure:
    Type: AWS::CloudFormation::Stack
    DependsOn: [Service, Database, People, OfficeKey, MasterKey]
    Properties: { TemplateURL: "${cloud.url}/templates/missing.yaml" }
Outputs:`));
        // The manual turns the database's deletion protection off for the creation. The emulator does not enforce it.
        await assert.rejects(create('broken', broken, { ProtectDatabase: 'false' }), /^Failure: /m);
        const { StackEvents } = await cloud.aws('cloudformation', 'describe-stack-events', '--stack-name', 'broken');
        const seen = StackEvents.map((event) => `${event.LogicalResourceId} ${event.ResourceStatus}`);
        for (const event of ['Database CREATE_COMPLETE', 'broken ROLLBACK_COMPLETE']) assert.ok(seen.includes(event), event);
        assert.deepEqual(await leftovers(), before);
    });

    // The emulator does not call rotation functions, so the test sends the four documented events:
    // https://docs.aws.amazon.com/secretsmanager/latest/userguide/rotate-secrets_lambda-functions.html
    step('the secret gets a new master password only after the database has it', async () => {
        const event = { SecretId: names.DatabasePassword, ClientRequestToken: randomUUID() };
        const invoke = async (Step) => JSON.parse((await send(`${cloud.url}/2015-03-31/functions/${names.RotationFunction}/invocations`,
            { method: 'POST', body: JSON.stringify({ ...event, Step }) })).text || 'null')?.errorMessage;
        const before = await passwordOf(names);
        assert.equal(await invoke('createSecret'), undefined);
        rds.busy = true;
        assert.match(await invoke('setSecret'), /InvalidDBInstanceState/);
        rds.busy = false;
        for (const name of ['createSecret', 'setSecret', 'testSecret']) assert.equal(await invoke(name), undefined, name);  // The retry.
        assert.equal(await passwordOf(names), before);
        assert.deepEqual([rds.instance, rds.pending], [names.Database, null]);
        for (let i = 0; i < 2; i++) assert.equal(await invoke('finishSecret'), undefined);
        assert.equal(await passwordOf(names), rds.password);
        assert.ok(rds.password.length >= 40 && rds.password !== before);
    });
});
