// Deploys the AWS template with a publisher and Object Lock on an emulator, and runs the publisher's container command
// against a real node, a real witness and the locked bucket.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { it } from 'node:test';
import { OTENTO } from '../../cases/helpers.mjs';
import { AttestedLog } from '../support/attest/log.mjs';
import { Witness } from '../support/attest/witness.mjs';
import { Emulator } from '../support/aws/emulator.mjs';
import { ROOT, freePorts, run, until } from '../support/lib.mjs';
import { Scenario } from '../support/cluster/scenario.mjs';

const SECRET = 'arn:aws:secretsmanager:us-east-1:000000000000:secret:log-key-AbCdEf';

/** Returns a field of the emulator's task definitions, which mix the spellings of ECS and CloudFormation. */
const field = (object, name) => object[name] ?? object[name[0].toUpperCase() + name.slice(1)];

it('publishes checkpoints into a locked bucket from a task of its own', async (t) => {
    const scenario = new Scenario(t);
    const cloud = new Emulator({ port: (await freePorts(1))[0], dir: scenario.dir });
    const witness = await Witness.create(join(scenario.dir, 'witness'));
    t.after(() => witness.close().then(() => cloud.stop()));
    const node = await scenario.createNode();
    scenario.start(node, '--bootstrap-expect', '1', '--attest.domain', 'ledger.example');
    await node.waitUntilReady();
    const log = await AttestedLog.create({ otento: OTENTO, dir: join(scenario.dir, 'log'), urls: [node.url], witnesses: [witness], pinMembers: false });

    const zip = join(scenario.dir, 'otento-fleet.zip');
    const packed = await run(join(ROOT, 'deploy/aws/pack-function'), [join(dirname(OTENTO), 'otento-fleet'), zip], { timeout: 120_000 });
    assert.equal(packed.code, 0, packed.stderr);
    await cloud.ready();
    await cloud.aws('s3', 'mb', 's3://files');
    await cloud.aws('s3', 'cp', zip, 's3://files/otento-fleet.zip');
    const { Vpc } = await cloud.aws('ec2', 'create-vpc', '--cidr-block', '10.0.0.0/16');
    const { Subnet } = await cloud.aws('ec2', 'create-subnet', '--vpc-id', Vpc.VpcId, '--cidr-block', '10.0.1.0/24');
    const names = await cloud.deploy('ledger', join(ROOT, 'deploy/aws/template.yaml'), {
        Vpc: Vpc.VpcId, Subnets: Subnet.SubnetId, BalancerSubnets: Subnet.SubnetId, Image: 'otento', Files: 'files',
        StopEventSource: 'test.ecs', AttestDomain: 'ledger.example', LogKeySecret: SECRET, Witnesses: witness.flag, ObjectLockDays: 30 });
    const containerOf = async (taskDefinition) => (await cloud.json('ecs', 'AmazonEC2ContainerServiceV20141113.DescribeTaskDefinition',
        { taskDefinition })).taskDefinition.containerDefinitions[0];
    const [nodeContainer, container] = await Promise.all([names.Task, names.PublisherTask].map(containerOf));
    assert.match(JSON.stringify(nodeContainer), /OTENTO_ATTEST_DOMAIN/);
    assert.ok(!JSON.stringify(nodeContainer).includes(SECRET) && JSON.stringify(container).includes(SECRET));

    // The emulator's CloudFormation ignores a bucket's Object Lock properties, but its S3 enforces them.
    await cloud.aws('s3api', 'put-object-lock-configuration', '--bucket', names.Archive, '--object-lock-configuration',
        JSON.stringify({ ObjectLockEnabled: 'Enabled', Rule: { DefaultRetention: { Mode: 'COMPLIANCE', Days: 30 } } }));
    const variables = Object.fromEntries(field(container, 'environment').map((one) => [field(one, 'name'), field(one, 'value')]));
    const env = { ...cloud.env, ...variables, PATH: `${dirname(OTENTO)}:${process.env.PATH}`, TMPDIR: scenario.dir,
        ENDPOINT: node.url, LOG_KEY: readFileSync(log.key, 'utf8').trim() };
    await scenario.commit(node);
    const [shell, ...words] = [...field(container, 'entryPoint'), ...field(container, 'command')];
    const publisher = spawn(shell, words, { env });
    t.after(() => publisher.kill('SIGKILL'));
    let output = '';
    for (const stream of [publisher.stdout, publisher.stderr]) stream.on('data', (text) => { output += text; });
    await until('a checkpoint is published', () => assert.match(output, /"state":"published".*"size":2,.*"witnessesDown":0/) ?? true);
    publisher.kill();
    await once(publisher, 'close');

    // A second checkpoint replaces the first, whose version stays locked.
    const succeed = async (...flags) => {
        const { code, stdout, stderr } = await run(OTENTO, flags, { env });
        assert.equal(code, 0, stderr);
        return stdout;
    };
    await scenario.commit(node);
    await succeed(...log.publisherArguments({ archive: env.ARCHIVE }), '--once', '--attest.timeout', '30s');
    assert.match(await succeed('archive', 'verify', env.ARCHIVE, '--policy', log.policy), /Blocks 0 to 2 are attested/);
    const { Versions } = await cloud.aws('s3api', 'list-object-versions', '--bucket', names.Archive, '--prefix', 'ledger/checkpoint');
    const old = Versions.find((one) => one.Key === 'ledger/checkpoint' && !one.IsLatest);
    await assert.rejects(cloud.aws('s3api', 'delete-object', '--bucket', names.Archive, '--key', old.Key, '--version-id', old.VersionId), /AccessDenied/);
});
