// An emulated AWS account in which an operator can follow the manual. It connects the third-party emulator to the model of
// ECS and to a load balancer, and runs the manual's commands in a folder that looks like the repository.
//
// The emulator's CloudFormation does not wait for ECS, so a command returns before its deployment has ended.
import { spawn } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { ROOT, check, freePorts, run, sleep, until } from '../lib.mjs';
import { Emulator } from './emulator.mjs';
import { startBalancer, startGate } from './network.mjs';
import { Service } from './service.mjs';

export const TEMPLATE = join(ROOT, 'deploy/aws/template.yaml');
const EVENT_SOURCE = 'test.ecs';  // The emulator, like AWS, rejects events that claim to come from aws.ecs.
const SNAPSHOT_BYTES = 12_000;  // About fifteen of the payer's blocks.
/** The properties that the model takes from the template. The emulator evaluates them as additional outputs. */
const MODELLED = ['DesiredCount', 'MinimumHealthyPercent', 'MaximumPercent', 'HealthCheckGracePeriodSeconds',
    'AvailabilityZoneRebalancing', 'Rollback', 'HealthCheckPath'];

/** The bytes of the Lambda package, which all accounts of this process share. */
let functionPackage = null;

const textsOf = (xml, tag) => [...xml.matchAll(new RegExp(`<${tag}>(.*?)</${tag}>`, 'gs'))].map(([, text]) => text);
const pairsOf = (xml, key, value) => Object.fromEntries(xml.split('<member>').filter((part) => part.includes(`<${key}>`))
    .map((part) => [textsOf(part, key)[0], textsOf(part, value)[0]]));

/** Returns `value` with the keys that ECS uses. The emulator keeps CloudFormation's spelling in nested objects. */
function inCamelCase(value) {
    if (Array.isArray(value)) return value.map(inCamelCase);
    if (value === null || typeof value !== 'object') return value;
    return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key[0].toLowerCase() + key.slice(1), inCamelCase(inner)]));
}

/** Returns the shell block number `index` below a heading of a how-to page. */
export function manual(page, heading, index = 0) {
    const text = readFileSync(join(ROOT, 'docs/how-to', `${page}.md`), 'utf8');
    const section = text.split(/^#+ /m).find((part) => part.startsWith(`${heading}\n`));
    const block = [...section?.matchAll(/```sh\n(.*?) *```/gs) ?? []][index];
    check(block, `${page}.md has a shell block ${index} under "${heading}"`);
    return block[1];
}

export class Account {
    stack = 'ledger';
    /** The physical IDs of the stack's resources by their logical IDs, and its outputs. Both are null without a stack. */
    names = null;
    outputs = null;
    /** The folders of programs that stand for images, by tag. Other tags use the programs under test. */
    images = {};
    /** If set, each request from a task to S3 waits for the promise that this function returns for it. */
    delayS3 = null;
    #shells = new Set();
    #changingShells = 0;
    #version = null;
    #closed = false;

    static async start({ otento, random }) {
        const account = new Account();
        const dir = mkdtempSync(join(tmpdir(), 'otento-aws-'));
        const [api, http, operator, p2p, raft] = await freePorts(5);
        const ports = { OTENTO_HTTP_PORT: http, OTENTO_OPERATOR_PORT: operator, OTENTO_P2P_PORT: p2p, OTENTO_RAFT_PORT: raft };
        Object.assign(account, { dir, ports, programs: dirname(otento), checkout: join(dir, 'checkout') });
        account.ecs = new Service({ dir, random, net: `127.${1 + process.pid % 99}.${process.pid % 250}`,
            programsOf: (image) => account.images[image.split(':').at(-1)] ?? account.programs,
            // The balancer here checks every second, so a node needs less time to drain than on AWS.
            nodeFlags: (host) => ['--listen.addr', host, '--http.addr', host, '--authrpc.addr', host, '--shutdown.delay', '3'],
            readSecret: (id) => until('the secret is readable', () => account.readSecret(id)),
            onStopped: (task) => account.#publishStop(task).catch(() => { /* The schedule makes up for a lost event. */ }) });
        await account.ecs.listen();
        account.cloud = new Emulator({ port: api, dir, ecs: account.ecs.server.url });
        [account.s3, account.events, account.balancer] =
            await Promise.all([startGate(account.cloud.url, (request) => account.delayS3?.(request)), startGate(account.cloud.url), startBalancer()]);
        // The AWS CLI sleeps for 30 seconds if it finds a stack in progress, so its requests wait for the result instead.
        account.cloudFormation = await startGate(account.cloud.url, () => until('the stack has settled', async () =>
            !/(CREATE|UPDATE|DELETE|CLEANUP)_IN_PROGRESS/.test(await account.#describeStack()) || sleep(200), 20).catch(() => {}));
        account.ecs.env = { ...account.cloud.env, ...ports, AWS_ENDPOINT_URL_S3: account.s3.url,
            AWS_ENDPOINT_URL_EVENTBRIDGE: account.events.url, OTENTO_REPORT_SECONDS: 10, OTENTO_SNAPSHOT_BYTES: SNAPSHOT_BYTES };
        return account;
    }

    /** Creates the VPC and the files that the manual expects, and starts following the stack. */
    async prepare() {
        for (const folder of ['deploy/aws', 'build/package']) mkdirSync(join(this.checkout, folder), { recursive: true });
        for (const file of ['deploy/aws/acceptance', 'deploy/aws/acceptance-transactions.txt']) {
            copyFileSync(join(ROOT, file), join(this.checkout, file));
        }
        this.useTemplate(TEMPLATE);
        const zip = join(this.checkout, 'build/package/otento-fleet.zip');
        if (functionPackage) {
            writeFileSync(zip, functionPackage);
        } else {
            const packed = await run(join(ROOT, 'deploy/aws/pack-function'), [join(this.programs, 'otento-fleet'), zip], { timeout: 300_000 });
            check(packed.code === 0, packed.stderr);
            functionPackage = readFileSync(zip);
        }
        await this.cloud.ready();
        const [vpc] = textsOf(await this.cloud.query('ec2', 'CreateVpc', { CidrBlock: '10.0.0.0/16' }), 'vpcId');
        const subnets = await Promise.all([1, 2, 3].map(async (n) =>
            textsOf(await this.cloud.query('ec2', 'CreateSubnet', { VpcId: vpc, CidrBlock: `10.0.${n}.0/24` }), 'subnetId')[0]));
        this.variables = { VPC: vpc, SUBNETS: subnets.join(), FILES: 'files', REGISTRY: 'registry.example' };
        this.#repeat(async () => this.#changingShells > 0 && this.refresh());
        this.#repeat(() => this.#checkTargets());
    }

    /** Copies a template to where the manual's commands expect it, with the changes that the emulator needs. */
    useTemplate(path) {
        const text = readFileSync(path, 'utf8');
        const resources = text.slice(text.indexOf('\nResources:'));
        const outputs = MODELLED.map((name) => [name, new RegExp(`\\b${name}: (!.*|[\\w/]+)`).exec(resources)?.[1]])
            .filter(([, value]) => value).concat([['Zones', '!Join [",", !Ref Subnets]']])
            .map(([name, value]) => `  Model${name}:\n    Value: !Sub ["\${Text}", { Text: ${value} }]\n`);
        const variables = Object.entries({ ...this.ports, AWS_ENDPOINT_URL_ECS: this.ecs.server.url })
            .map(([name, value]) => `          ${name}: "${value}"\n`);
        check(text.includes('Default: aws.ecs\n'), 'the stop rule listens to ECS by default');
        writeFileSync(join(this.checkout, 'deploy/aws/template.yaml'), text
            .replace('Default: aws.ecs\n', `Default: ${EVENT_SOURCE}\n`)
            .replace('DesiredCount: !Ref Nodes', 'DesiredCount: 0')
            .replace('        Variables:\n', (line) => line + variables.join('')) + outputs.join(''));
    }

    /** Runs shell commands as the operator, and returns { code, stdout, stderr }. */
    tryShell(script, variables = {}) {
        const env = { ...this.cloud.env, ...this.variables, ...variables, AWS_ENDPOINT_URL_CLOUDFORMATION: this.cloudFormation.url,
            PATH: `${this.programs}:${this.cloud.env.PATH}` };
        const child = spawn('bash', ['-euc', script], { cwd: this.checkout, env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
        const result = { stdout: '', stderr: '' };
        for (const stream of ['stdout', 'stderr']) child[stream].on('data', (data) => { result[stream] += data; });
        this.#shells.add(child);
        return new Promise((done) => child.on('close', (code) => {
            this.#shells.delete(child);
            done({ ...result, code });
        }));
    }

    /** Runs shell commands that must succeed, lets the model see their effect, and returns their output. */
    async shell(script, variables) {
        this.#changingShells++;
        const stdout = await this.read(script, variables).finally(() => this.#changingShells--);
        await this.refresh();
        return stdout;
    }

    /** Runs shell commands that must succeed and do not change the stack, and returns their output. */
    async read(script, variables) {
        const { code, stdout, stderr } = await this.tryShell(script, variables);
        check(code === 0, `${script}\nexited with ${code}:\n${stdout}${stderr}`);
        return stdout;
    }

    async explain() { return JSON.parse(await this.read(`otento-fleet explain ${this.stack} --json`)); }
    async readSecret(id) { return (await this.cloud.json('secretsmanager', 'secretsmanager.GetSecretValue', { SecretId: id })).SecretString; }
    urlOf(task) { return `http://${task.host}:${this.ports.OTENTO_HTTP_PORT}`; }

    /** Returns the EventBridge event that ECS sends when `task` has stopped. */
    stopEvent(task) {
        return { source: EVENT_SOURCE, 'detail-type': 'ECS Task State Change', resources: [this.ecs.arnOf(task)],
            detail: this.ecs.describe(task) };
    }

    /** Passes the stack's settings to the model of ECS, if the stack was created, updated or deleted. */
    refresh() {
        this.refreshing = Promise.resolve(this.refreshing).catch(() => {}).then(() => this.#readStack());
        return this.refreshing;
    }

    #describeStack() { return this.cloud.query('cloudformation', 'DescribeStacks', { StackName: this.stack }); }

    async #readStack() {
        const xml = await this.#describeStack();
        const [status] = textsOf(xml, 'StackStatus');
        if (status?.startsWith('DELETE') || (!status && xml.includes('does not exist'))) {
            if (this.ecs.settings) this.ecs.settings.desired = 0;
            this.names = this.outputs = this.#version = null;
        }
        if (!/^(CREATE|UPDATE)_COMPLETE$/.test(status) || xml.replace(/<RequestId>.*/s, '') === this.#version) return;
        const resources = await this.cloud.query('cloudformation', 'DescribeStackResources', { StackName: this.stack });
        const names = pairsOf(resources, 'LogicalResourceId', 'PhysicalResourceId');
        const outputs = pairsOf(xml, 'OutputKey', 'OutputValue');
        const { taskDefinition } = await this.cloud.json('ecs', 'AmazonEC2ContainerServiceV20141113.DescribeTaskDefinition',
            { taskDefinition: names.Task });
        this.ecs.configure({ cluster: names.Cluster, definition: inCamelCase(taskDefinition), desired: Number(outputs.ModelDesiredCount),
            minimumPercent: Number(outputs.ModelMinimumHealthyPercent), maximumPercent: Number(outputs.ModelMaximumPercent),
            graceSeconds: Number(outputs.ModelHealthCheckGracePeriodSeconds ?? 0), zones: outputs.ModelZones.split(','),
            rebalancing: outputs.ModelAvailabilityZoneRebalancing === 'ENABLED',
            circuitBreaker: outputs.ModelRollback?.toLowerCase() === 'true' });
        Object.assign(this, { names, outputs });
        this.#version = xml.replace(/<RequestId>.*/s, '');
    }

    async #checkTargets() {
        if (!this.names) return;
        const { Targets } = this.names;
        const { ModelHealthCheckPath } = this.outputs;
        const xml = await this.cloud.query('elasticloadbalancing', 'DescribeTargetHealth', { TargetGroupArn: Targets });
        const targets = Object.entries(pairsOf(xml, 'Id', 'Port')).filter(([host]) => host.startsWith(`${this.ecs.net}.`));
        await this.balancer.check(targets.map(([host, port]) => `http://${host}:${port}`), ModelHealthCheckPath);
    }

    async #publishStop(task) {
        const event = this.stopEvent(task);
        if (!this.events.available) return;
        await this.cloud.json('events', 'AWSEvents.PutEvents', { Entries: [{ Source: event.source,
            DetailType: event['detail-type'], Resources: event.resources, Detail: JSON.stringify(event.detail) }] });
    }

    async #repeat(work) {
        while (!this.#closed) {
            await work().catch((error) => this.#closed || console.error(`the emulator did not respond: ${error.message}`));
            await sleep(1000);
        }
    }

    /** Prints the end of each recent task's log. */
    describe() {
        for (const task of this.ecs.tasks.slice(-8)) {
            const lines = this.ecs.logOf(task).split('\n').filter((line) => !line.startsWith('{')).slice(-12);
            console.error(`\n${task.id} (${task.health}, ${task.stoppedAt === undefined ? 'running' : 'stopped'}):\n${lines.join('\n')}`);
        }
    }

    close() {
        this.#closed = true;
        for (const child of this.#shells) {
            try { process.kill(-child.pid, 'SIGKILL'); } catch { /* It has ended. */ }
        }
        for (const server of [this.ecs, this.s3, this.events, this.balancer, this.cloudFormation]) server.close();
        this.cloud.stop();
    }
}
