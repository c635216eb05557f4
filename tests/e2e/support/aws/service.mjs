// An ECS service whose tasks are real processes. scheduler.mjs makes the decisions, and this file carries them out and
// serves the ECS API and the task metadata on loopback. Each task has its own loopback address and an ephemeral disk.
//
// The model's clock follows real time, so a slow machine meets the template's real limits. Only skip() accelerates it.
// Stop timeouts and task protection always use real time, because real processes must meet and renew them.
import { spawn } from 'node:child_process';
import { mkdirSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { removeFolder, run, sleep, until } from '../lib.mjs';
import { readBody, serve } from './network.mjs';
import { afterHealthCheck, failureThreshold, isListed, isLive, isSteady, nextAction } from './scheduler.mjs';

const TICK_MS = 1000;
const EARLY_CHECK_SECONDS = 2;
const SKIP_STEP_SECONDS = 600;
const ARN_PREFIX = 'arn:aws:ecs:us-east-1:000000000000';

export class Service {
    tasks = [];
    now = 0;
    /** The service as scheduler.mjs describes it, or null before the first configure(). */
    settings = null;
    failedDeployments = 0;
    lostZones = new Set();
    #definitions = new Map();
    #failedTasks = 0;
    #skipUntil = 0;
    #closed = false;

    /**
     * `options` has `dir`, `net` (the first three bytes of the tasks' addresses), `random`, `env` (added to each container's
     * variables), and the functions `programsOf(image)`, `nodeFlags(host)`, `readSecret(id)` and `onStopped(task)`.
     */
    constructor(options) { Object.assign(this, options); }

    async listen() {
        this.server = await serve((request, response) => this.#respond(request, response));
        this.#run();  // An error in the loop rejects this promise, which fails the suite.
    }

    /** Applies the settings of a created or updated stack. A changed task definition starts a deployment. */
    configure({ cluster, definition, ...settings }) {
        const revision = JSON.stringify([definition.containerDefinitions, definition.cpu, definition.memory]);
        this.#definitions.set(revision, definition.containerDefinitions[0]);
        const before = this.settings?.desired > 0 ? this.settings : {};
        const previous = before.revision === revision ? before.previous : before.previous ?? before.revision;
        this.#failedTasks = 0;
        this.cluster = cluster;
        this.settings = { ...settings, revision, previous };
    }

    get clusterArn() { return `${ARN_PREFIX}:cluster/${this.cluster}`; }
    arnOf(task) { return `${ARN_PREFIX}:task/${this.cluster}/${task.id}`; }
    running() { return this.tasks.filter((task) => task.stoppedAt === undefined); }
    logOf(task) { return readFileSync(join(this.dir, `${task.id}.log`), 'utf8'); }

    /** Returns whether no task is starting or stopping, and the zones are as balanced as the service makes them. */
    isSteady() {
        return isSteady(this.settings, this.tasks) && this.running().length === this.settings.desired
            && !nextAction(this.#scheduled(), this.tasks, this.now, () => 0);
    }

    /** Lets `seconds` pass on the model's clock. The clock stands still while a new task's node has not started. */
    async skip(seconds) {
        this.#skipUntil = this.now + seconds;
        await until(`${seconds} s have passed on the model's clock`, () => this.now >= this.#skipUntil, 500);
    }

    /** Simulates the loss of a task's machine and disk. */
    kill(task) {
        if (task.stoppedAt !== undefined) return;
        task.stoppedAt = this.now;
        clearTimeout(task.stopTimer);
        try { process.kill(-task.process.pid, 'SIGKILL'); } catch { /* It has ended. */ }
        removeFolder(task.folder);
        if (!this.#closed) this.onStopped(task);
    }

    /** Stops a task as ECS does: sends SIGTERM, and SIGKILL after the container's stop timeout. */
    stop(task, reason) {
        if (!isLive(task)) return;
        Object.assign(task, { stopping: true, reason });
        task.process.kill('SIGTERM');
        task.stopTimer = setTimeout(() => this.kill(task), 1000 * (task.container.stopTimeout ?? 30));
    }

    close() {
        this.#closed = true;
        this.running().forEach((task) => this.kill(task));
        this.server.close();
    }

    #scheduled() { return { ...this.settings, zones: this.settings.zones.filter((zone) => !this.lostZones.has(zone)) }; }

    async #run() {
        while (!this.#closed) {
            const skipping = this.now < this.#skipUntil && this.tasks.filter(isLive).every((task) => this.#hasStarted(task));
            await sleep(skipping ? 1 : TICK_MS);
            this.now += skipping ? SKIP_STEP_SECONDS : TICK_MS / 1000;
            if (!this.settings) continue;
            await Promise.all(this.tasks.filter(isLive).map((task) => this.#checkHealth(task)));
            for (const task of this.tasks) task.protected = Date.now() < task.protectedUntil;
            for (let action; !this.#closed && (action = nextAction(this.#scheduled(), this.tasks, this.now, this.random));) {
                await this.#act(action);
            }
            if (isSteady(this.settings, this.tasks)) this.settings.previous = undefined;
        }
    }

    #hasStarted(task) {
        task.started ||= task.health === 'HEALTHY' || /"phase":"(?!starting)/.test(this.logOf(task));
        return task.started;
    }

    /**
     * Runs the container's health checks that are due. Several are due after a skip, and one run then stands for all of them,
     * unless a healthy task fails it. A task that is not healthy is also checked early, to save time.
     */
    async #checkHealth(task) {
        const { interval, retries, startPeriod } = task.container.healthCheck;
        const due = Math.floor((this.now - task.checkedAt) / interval);
        if (due === 0 && (task.health === 'HEALTHY' || (this.now - task.startedAt) % EARLY_CHECK_SECONDS !== 0)) return;
        let passed = await this.#passesHealthCheck(task);
        if (due === 0 && !passed) return;
        for (let left = Math.max(due, 1) - 1; left >= 0; left--) {
            Object.assign(task, afterHealthCheck(task, passed, this.now - left * interval, { retries, startPeriod }));
            if (left > 0 && !passed && task.health === 'HEALTHY') passed = await this.#passesHealthCheck(task);
        }
        task.checkedAt = this.now;
    }

    async #passesHealthCheck(task) {
        const [kind, ...words] = task.container.healthCheck.command;
        const [program, ...args] = kind === 'CMD-SHELL' ? ['sh', '-c', ...words]
            : words.map((word) => word.replace('/var/lib/otento', task.folder));
        return (await run(program, args, { env: task.env })).code === 0;
    }

    async #act({ start, stop, reason }) {
        if (start) {
            await this.#start(start);
            return;
        }
        const task = this.tasks.find(({ id }) => id === stop);
        this.stop(task, reason);
        if (reason === 'unhealthy') this.#countFailure(task);
    }

    /** Applies the deployment circuit breaker. */
    #countFailure(task) {
        const { settings } = this;
        if (!settings.circuitBreaker || settings.previous === undefined || task.revision !== settings.revision) return;
        if (++this.#failedTasks < failureThreshold(settings.desired)) return;
        this.failedDeployments++;
        Object.assign(settings, { revision: settings.previous, previous: undefined });
    }

    async #start({ revision, zone, replaces }) {
        const container = this.#definitions.get(revision);
        const secrets = await Promise.all(container.secrets.map(async ({ name, valueFrom }) =>
            [name, await this.readSecret(valueFrom)]));
        if (this.#closed) return;
        const id = `task${this.tasks.length + 1}`;
        const host = `${this.net}.${this.tasks.length % 250 + 1}`;
        const folder = join(this.dir, id);
        mkdirSync(folder);
        const env = { ...Object.fromEntries([...container.environment.map(({ name, value }) => [name, String(value)]), ...secrets]),
            ...this.env, PATH: `${this.programsOf(container.image)}:${process.env.PATH}`, OTENTO_FOLDER: folder,
            ECS_CONTAINER_METADATA_URI_V4: `${this.server.url}/${id}` };
        const log = openSync(join(this.dir, `${id}.log`), 'a');
        const [program, ...args] = [...container.entryPoint, ...container.command ?? ['--'], ...this.nodeFlags(host)];
        const task = { id, revision, zone, replaces, host, folder, env, container, startedAt: this.now, checkedAt: this.now,
            createdAt: Date.now() / 1000, health: 'UNKNOWN', failures: 0, protectedUntil: 0,
            process: spawn(program, args, { stdio: ['ignore', log, log], detached: true, env }) };
        task.process.once('exit', () => {
            if (isLive(task) && task.health !== 'HEALTHY') this.#countFailure(task);
            this.kill(task);
        });
        this.tasks.push(task);
    }

    async #respond(request, response) {
        const input = JSON.parse((await readBody(request)).toString() || '{}');
        const own = this.tasks.find((task) => request.url === `/${task.id}/task`);
        const operation = String(request.headers['x-amz-target']).split('.').at(-1);
        const body = own ? { TaskARN: this.arnOf(own), Containers: [{ Networks: [{ IPv4Addresses: [own.host] }] }] }
            : this.#operation(operation, input);
        response.writeHead(body ? 200 : 400, { 'content-type': 'application/x-amz-json-1.1' });
        response.end(JSON.stringify(body ?? { __type: 'InvalidParameterException', message: operation }));
    }

    #operation(name, input) {
        if (!this.settings || input.cluster !== this.cluster) return null;
        const listed = this.tasks.filter((task) => isListed(task, this.now));
        const named = listed.filter((task) => (input.tasks ?? [input.task]).some((one) => one?.split('/').at(-1) === task.id));
        switch (name) {
            case 'ListTasks':
                return { taskArns: listed.filter((task) => isLive(task) === (input.desiredStatus !== 'STOPPED'))
                    .map((task) => this.arnOf(task)) };
            case 'DescribeTasks':
                return { failures: [], tasks: named.map((task) => this.describe(task)) };
            case 'DescribeServices':
                return { failures: [], services: [{ desiredCount: this.settings.desired }] };
            case 'UpdateService':
                this.settings.desired = input.desiredCount;
                return { service: { desiredCount: input.desiredCount } };
            case 'StopTask':
                named.forEach((task) => this.stop(task, 'operator'));
                return named[0] && { task: this.describe(named[0]) };
            case 'UpdateTaskProtection':
                for (const task of named) {
                    task.protectedUntil = input.protectionEnabled ? Date.now() + 60_000 * (input.expiresInMinutes ?? 120) : 0;
                }
                return { failures: [], protectedTasks: [] };
            default:
                return null;
        }
    }

    /** Returns the task as DescribeTasks and the event "ECS Task State Change" show it. */
    describe(task) {
        return { taskArn: this.arnOf(task), clusterArn: this.clusterArn, availabilityZone: task.zone, createdAt: task.createdAt,
            desiredStatus: isLive(task) ? 'RUNNING' : 'STOPPED', lastStatus: task.stoppedAt === undefined ? 'RUNNING' : 'STOPPED',
            attachments: [{ type: 'ElasticNetworkInterface', details: [{ name: 'privateIPv4Address', value: task.host }] }] };
    }
}
