// Deploys deploy/aws/template.yaml on a third-party AWS emulator, with real nodes as its tasks. Events and a schedule
// start the workflow, whose function keeps the service registry and the target group up to date. The test reads the
// results with the AWS CLI. It uses the parameters and variables of release ec390ea, and starts and stops the tasks itself;
// stack-operations.mjs leaves that to a model of ECS.
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Wallet } from 'ethers';
import { Emulator } from '../support/aws/emulator.mjs';
import { Tasks } from '../support/aws/tasks.mjs';
import { ROOT, call, check, freePorts, parseOptions, run, removeFolder, sleep, until } from '../support/lib.mjs';
import { onFailure, step, suite, teardown } from '../support/suite.mjs';

const STACK = 'prod';
const SOURCE = 'test.ecs';  // The emulator, like AWS, rejects events that claim to come from aws.ecs.
const TOKEN = 'any-long-secret-of-this-test';
const options = parseOptions({});
const program = join(dirname(options.otento), 'otento-fleet');
const dir = mkdtempSync(join(tmpdir(), 'otento-aws-'));

const [api, ecs, http, operator, p2p, raft] = await freePorts(6);
const tasks = new Tasks({ program, dir, net: `127.${100 + process.pid % 100}.${process.pid % 250}`, ports: { http } });
await tasks.listen(ecs);
const cloud = new Emulator({ port: api, dir, ecs: tasks.url });
const ports = { OTENTO_HTTP_PORT: http, OTENTO_OPERATOR_PORT: operator, OTENTO_P2P_PORT: p2p, OTENTO_RAFT_PORT: raft };

async function deploy() {
    const made = await run(options.otento, ['devnet', '--dir', dir, '--node', '127.0.0.1:30303:50400']);
    check(made.code === 0, made.stderr);
    const packed = await run(join(ROOT, 'deploy/aws/pack-function'), [program, join(dir, 'otento-fleet.zip')],
        { timeout: 60_000 });
    check(packed.code === 0, packed.stderr);
    await cloud.ready();
    await cloud.aws('s3', 'mb', 's3://files');
    for (const file of ['otento-fleet.zip', 'genesis.json']) {
        await cloud.aws('s3', 'cp', join(dir, file), `s3://files/${file}`);
    }
    const { Vpc } = await cloud.aws('ec2', 'create-vpc', '--cidr-block', '10.0.0.0/16');
    const { Subnet } = await cloud.aws('ec2', 'create-subnet', '--vpc-id', Vpc.VpcId, '--cidr-block', '10.0.1.0/24');
    const names = await cloud.deploy(STACK, join(ROOT, 'deploy/aws/template.yaml'), {
        Vpc: Vpc.VpcId, Subnets: Subnet.SubnetId, BalancerSubnets: Subnet.SubnetId, ClientRange: '10.0.0.0/8',
            Image: 'otento', Files: 'files',
        JoinToken: TOKEN, StopEventSource: SOURCE });
    // Points the function at the fake ECS and at the node ports of this test.
    const { Environment } = await cloud.aws('lambda', 'get-function-configuration', '--function-name', names.Function);
    const variables = { ...Environment.Variables, ...ports, AWS_ENDPOINT_URL: cloud.url,
        AWS_ENDPOINT_URL_ECS: tasks.url };
    await cloud.aws('lambda', 'update-function-configuration', '--function-name', names.Function, '--environment',
        JSON.stringify({ Variables: Object.fromEntries(Object.entries(variables)
            .map(([name, value]) => [name, String(value)])) }));
    return names;
}

await suite('the AWS deployment on an emulator', async () => {
    onFailure(() => {
        for (const task of tasks.all) {
            console.error(`\n${task.id}:\n${readFileSync(join(dir, `${task.id}.log`), 'utf8').split('\n').slice(-15).join('\n')}`);
        }
    });
    teardown((failed) => {
        tasks.end();
        cloud.stop();
        if (failed) console.error(`kept ${dir}`);
        else removeFolder(dir);
    });

    step('the node program contains no AWS code', () => {
        check(!readFileSync(options.otento).includes('AWS4-HMAC-SHA256'),
            'the node program does not contain the AWS signing algorithm');
    });

    let names, cluster;
    /** Returns the environment that the template gives to a container. */
    const environment = (more = {}) =>
        ({ ...cloud.env, ...ports, OTENTO_ENVIRONMENT: STACK, OTENTO_REGISTRY: names.Registry, OTENTO_NODES: '3',
        OTENTO_GENESIS: 's3://files/genesis.json', OTENTO_ARCHIVE: `s3://${names.Archive}/ledger`,
            OTENTO_JOIN_TOKEN: TOKEN, ...more });
    const registry = async () =>
        (await cloud.aws('servicediscovery', 'list-instances', '--service-id', names.Registry)).Instances;
    const targets = async () =>
        (await cloud.aws('elbv2', 'describe-target-health', '--target-group-arn', names.Targets))
        .TargetHealthDescriptions.map(({ Target }) => Target.Id).sort();
    /** Waits until the registry and the target group list exactly these tasks, and all of them are voters. */
    const inStep = (expected, seconds) =>
        until(`${expected.map((task) => task.id)} are registered voters`, async () => {
        const hosts = expected.map((task) => task.host).sort().join();
        const entries = await registry();
        const agrees = (await targets()).join() === hosts && entries.map((one) => one.Attributes.IP).sort().join() === hosts
            && entries.every((one) => one.Attributes.role === 'voter' && one.Attributes.env === STACK);
        return agrees || sleep(2000);  // Each poll runs the AWS CLI twice.
    }, seconds);
    step('the template deploys', async () => {
        names = await deploy();
        cluster = `arn:aws:ecs:us-east-1:000000000000:cluster/${names.Cluster}`;
        console.log(`${Object.keys(names).length} resources are deployed`);
    });

    let wallet, to;
    let sent = 0;
    const pay = async (task) => {
        const hash = await call(task.rpc, 'eth_sendRawTransaction', [await wallet.signTransaction({
            chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000, value: 1, nonce: sent++, to })]);
        await until('the payment is mined', () => call(task.rpc, 'eth_getTransactionReceipt', [hash]));
    };
    const balance = async (task) => Number(await call(task.rpc, 'eth_getBalance', [to, 'latest']));
    const stopped = (task) => cloud.aws('events', 'put-events',
        '--entries', JSON.stringify([tasks.stopEvent(task, SOURCE, cluster)]));
    let first, second, third;
    step('three tasks bootstrap a cluster and appear in the registry and the target group', async () => {
        const accounts = JSON.parse(readFileSync(join(dir, 'accounts.json')));
        wallet = new Wallet(accounts[0].privateKey);
        to = `0x${'77'.repeat(20)}`;

        [first, second, third] = [1, 2, 3].map(() => tasks.start(environment()));
        await inStep([first, second, third], 120);
        await pay(first);
    });

    let fourth;
    step('a new task replaces one that was lost with its disk', async () => {
        tasks.kill(second);
        fourth = tasks.start(environment());
        await stopped(second);
        await inStep([first, third, fourth], 120);
        await pay(fourth);
    });

    let fifth;
    step('a new task replaces one that is stopped gracefully', async () => {
        fifth = tasks.start(environment());
        await until('the new node is in sync', async () => await balance(fifth) === sent);
        await tasks.stop(first);
        await stopped(first);
        await inStep([third, fourth, fifth], 120);
        await pay(fifth);
    });

    step('the cluster keeps mining while AWS is unavailable', async () => {
        process.kill(-cloud.process.pid, 'SIGSTOP');
        for (const task of tasks.running()) await pay(task);
        process.kill(-cloud.process.pid, 'SIGCONT');
        await inStep([third, fourth, fifth], 60);
    });

    step('the schedule alone refills an emptied registry and target group', async () => {
        for (const { Id } of await registry()) {
            await cloud.aws('servicediscovery', 'deregister-instance', '--service-id', names.Registry,
                '--instance-id', Id);
        }
        for (const host of await targets()) {
            await cloud.aws('elbv2', 'deregister-targets', '--target-group-arn', names.Targets,
                '--targets', `Id=${host}`);
        }
        await inStep([third, fourth, fifth], 130);
    });

    let last;
    step('after all disks are lost, a new task does not bootstrap a second chain', async () => {
        const place = `s3://${names.Archive}/ledger`;
        const head = Number(await call(fifth.rpc, 'eth_blockNumber'));
        const archived = async () => {
            const { code, stdout } = await run(options.otento, ['archive', 'verify', place, '--json'],
                { env: cloud.env });
            return code === 0 ? JSON.parse(stdout).number : 0;
        };
        await until('the archive has all blocks', async () => await archived() >= head || sleep(500));
        for (const task of tasks.running()) {
            tasks.kill(task);
            await stopped(task);
        }
        last = await archived();
        const waiting = tasks.start(environment());
        await until('the new node asks for a restore', () => /otento restore/.test(readFileSync(join(dir, `${waiting.id}.log`))), 60);
        tasks.kill(waiting);
    });

    step('new tasks restore the cluster from the archive', async () => {
        const restored = [1, 2, 3].map(() => tasks.start(environment({ OTENTO_RESTORE: String(last) })));
        await inStep(restored, 120);
        check(await balance(restored[0]) === sent, 'the restored chain has every payment');
        await pay(restored[1]);
    });
});
