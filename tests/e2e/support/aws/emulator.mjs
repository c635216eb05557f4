// Runs a third-party AWS emulator on loopback, and calls it with the AWS CLI.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT, check, sleep, until } from '../lib.mjs';
import { send } from './network.mjs';

const PROGRAMS = join(ROOT, 'build/tools/aws/bin');

/** The `folder` that holds the program `aws`, and the promise `ready`. All emulators of this process share it. */
let cli = null;

/** Starts cli-server.py, which ends with this process. */
function startCli() {
    const folder = mkdtempSync(join(tmpdir(), 'otento-aws-cli-'));
    const server = spawn(join(PROGRAMS, 'python3'), [join(ROOT, 'tests/e2e/support/aws/cli-server.py'), folder],
        { stdio: ['pipe', 'pipe', 'inherit'], detached: true, env: { PATH: process.env.PATH, HOME: folder } });
    const ready = Promise.race([once(server.stdout, 'data'), once(server, 'exit')]).then(() => {
        check(server.exitCode === null, 'the server of the AWS CLI has started');
        for (const handle of [server, server.stdin, server.stdout]) handle.unref();
    });
    return { folder, ready };
}

export class Emulator {
    /** @param {{ port: number, dir: string, ecs?: string }} options  `ecs` is the URL of a fake ECS to use instead. */
    constructor({ port, dir, ecs }) {
        cli ??= startCli();
        this.dir = dir;
        this.url = `http://127.0.0.1:${port}`;
        // Every endpoint points at the emulator and the keys are fake, so that no request can reach AWS.
        this.env = {
            PATH: `${cli.folder}:${PROGRAMS}:${process.env.PATH}`, HOME: dir, AWS_ENDPOINT_URL: this.url,
                AWS_ENDPOINT_URL_ECS: ecs ?? this.url, AWS_ACCESS_KEY_ID: 'test',
            AWS_SECRET_ACCESS_KEY: 'test', AWS_DEFAULT_REGION: 'us-east-1', AWS_DISABLE_HOST_PREFIX_INJECTION: 'true',
                AWS_EC2_METADATA_DISABLED: 'true',
        };
        const log = openSync(join(dir, 'emulator.log'), 'a');
        this.process = spawn(join(PROGRAMS, 'ministack'), [], { stdio: ['ignore', log, log], detached: true, env: {
            ...this.env, BIND_HOST: '127.0.0.1', MINISTACK_HOST: '127.0.0.1', GATEWAY_PORT: String(port), IOT_MTLS_ENABLED: '0', SFTP_ENABLED: '0',
                LAMBDA_EXECUTOR: 'local', TMPDIR: dir } });
    }

    async ready() {
        await cli.ready;
        await until('the emulator is running', () => send(`${this.url}/_ministack/health`).then(({ ok }) => ok, () => sleep(200)));
    }

    /** Runs the AWS CLI with these arguments, and returns its output, parsed if it is JSON. */
    async aws(...args) {
        const { code, stdout, stderr } = await new Promise((done) =>
            execFile(join(cli.folder, 'aws'), [...args, '--output', 'json'],
            { env: this.env, maxBuffer: 1 << 24 },
                (error, out, err) => done({ code: error ? error.code : 0, stdout: out, stderr: err })));
        check(code === 0, `aws ${args.slice(0, 2).join(' ')}: ${stderr}`);
        return stdout.trim().startsWith('{') ? JSON.parse(stdout) : stdout;
    }

    /** Sends an unsigned request that the emulator routes to `service`. That takes far less CPU time than the AWS CLI. */
    #request(service, path, { method = 'POST', headers, body }) {
        const authorization = `AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/${service}/aws4_request, SignedHeaders=host, Signature=0`;
        return send(this.url + path, { method, headers: { authorization, ...headers }, body });
    }

    /** Calls an operation with the Query protocol, and returns the XML of its result or error. */
    async query(service, action, fields) {
        return (await this.#request(service, '/', { headers: { 'content-type': 'application/x-www-form-urlencoded' },
            body: String(new URLSearchParams({ Action: action, ...fields })) })).text;
    }

    /** Calls an operation with the JSON protocol, and returns its result. */
    async json(service, target, input) {
        const { ok, text } = await this.#request(service, '/',
            { headers: { 'x-amz-target': target, 'content-type': 'application/x-amz-json-1.1' }, body: JSON.stringify(input) });
        check(ok, `${target}: ${text}`);
        return JSON.parse(text);
    }

    /** Deploys a CloudFormation template, and returns the physical resource IDs by their logical IDs. */
    async deploy(stack, template, parameters) {
        // The emulator needs a number here, where AWS also accepts a parameter's string value.
        const text = readFileSync(template, 'utf8').replace(/DesiredCount: !Ref \w+/, `DesiredCount: ${parameters.Nodes ?? 3}`)
            .replace(/^ {2}RotationSchedule:\n( {4}.*\n)+/m, '');  // It does not know this type of resource.
        const file = join(this.dir, 'template.yaml');
        writeFileSync(file, text);
        await this.#request('s3', '/templates', { method: 'PUT' });
        await this.aws('cloudformation', 'deploy', '--stack-name', stack, '--template-file', file, '--s3-bucket', 'templates',
            '--capabilities', 'CAPABILITY_NAMED_IAM',
            '--parameter-overrides', ...Object.entries(parameters).map(([name, value]) => `${name}=${value}`))
                .catch(async (error) => {
            const { StackEvents } = await this.aws('cloudformation', 'describe-stack-events', '--stack-name', stack);
            const reasons = StackEvents.filter((one) => one.ResourceStatus.endsWith('FAILED'))
                .map((one) => `${one.LogicalResourceId}: ${one.ResourceStatusReason}`);
            throw new Error([error.message, ...reasons].join('\n'));
        });
        const { StackResources } = await this.aws('cloudformation', 'describe-stack-resources', '--stack-name', stack);
        return Object.fromEntries(StackResources.map((one) => [one.LogicalResourceId, one.PhysicalResourceId]));
    }

    stop() {
        try { process.kill(-this.process.pid, 'SIGKILL'); } catch { /* It has ended. */ }
    }
}
