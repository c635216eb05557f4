// A fake ECS service. Each task is a real `otento-fleet task` with its own loopback address and an ephemeral disk.
// Emulators need containers to give tasks their own addresses.
import { spawn } from 'node:child_process';
import { createServer } from 'node:http';
import { mkdirSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { removeFolder, until } from '../lib.mjs';

const CLUSTER = 'arn:aws:ecs:us-east-1:000000000000:cluster/ledger';
const arn = (task) => `${CLUSTER.replace(':cluster/', ':task/')}/${task.id}`;

export class Tasks {
    all = [];

    /// @param {{ program: string, dir: string, net: string, ports: Record<string, number> }} options
    constructor(options) {
        Object.assign(this, options);
        this.server = createServer((request, response) => this.#answer(request, response));
    }

    async listen(port) {
        await new Promise((done) => this.server.listen(port, '127.0.0.1', done));
        this.url = `http://127.0.0.1:${port}`;
    }

    /** Starts a task with the environment that the template gives to its container. */
    start(env) {
        const id = `task${this.all.length + 1}`;
        const host = `${this.net}.${this.all.length + 1}`;
        const folder = join(this.dir, id);
        mkdirSync(folder);
        const log = openSync(join(this.dir, `${id}.log`), 'a');
        const process = spawn(this.program, ['task', '--', '--listen.addr', host, '--http.addr', host,
            '--authrpc.addr', host, '--shutdown.delay', '0'], {
            stdio: ['ignore', log, log], detached: true,
                env: { ...env, OTENTO_FOLDER: folder, ECS_CONTAINER_METADATA_URI_V4: `${this.url}/${id}` } });
        const task = { id, host, folder, process, created: Date.now() / 1000, ended: null,
            rpc: `http://${host}:${this.ports.http}` };
        process.once('exit', () => { task.ended ??= Date.now(); });
        this.all.push(task);
        return task;
    }

    /** Simulates the loss of a task's machine and disk. */
    kill(task) {
        try { process.kill(-task.process.pid, 'SIGKILL'); } catch { /* It has ended. */ }
        task.ended ??= Date.now();
        removeFolder(task.folder);
    }

    /** Stops a task as ECS does: sends SIGTERM, waits for the exit, and deletes the disk. */
    async stop(task) {
        task.process.kill('SIGTERM');
        await until(`${task.id} has ended`, () => task.ended, 110);
        this.kill(task);
    }

    running() { return this.all.filter((task) => !task.ended); }

    /** Returns the event that ECS sends when a task has stopped, in the form that the template's rule matches. */
    stopEvent(task, source, cluster) {
        return { Source: source, DetailType: 'ECS Task State Change', Resources: [arn(task)],
            Detail: JSON.stringify({ clusterArn: cluster, taskArn: arn(task), lastStatus: 'STOPPED',
                desiredStatus: 'STOPPED' }) };
    }

    async #answer(request, response) {
        const chunks = [];
        for await (const chunk of request) chunks.push(chunk);
        const metadata = /^\/(task\d+)\/task$/.exec(request.url);
        const operation = String(request.headers['x-amz-target']).split('.').at(-1);
        const body = metadata ? this.#metadata(this.all.find((task) => task.id === metadata[1]))
            : this.#operation(operation, JSON.parse(Buffer.concat(chunks).toString() || '{}'));
        response.writeHead(body ? 200 : 400, { 'content-type': 'application/x-amz-json-1.1' });
        response.end(JSON.stringify(body ?? { __type: 'InvalidParameterException', message: operation }));
    }

    #metadata(task) {
        return task && { TaskARN: arn(task),
            Containers: [{ Networks: [{ NetworkMode: 'awsvpc', IPv4Addresses: [task.host] }] }] };
    }

    #operation(name, { desiredStatus, tasks }) {
        if (name === 'ListTasks') {
            return { taskArns: this.all.filter((task) => Boolean(task.ended) === (desiredStatus === 'STOPPED'))
                .map(arn) };
        }
        return name === 'DescribeTasks' ? { failures: [], tasks: this.all.filter((task) => tasks.includes(arn(task))).map((task) => ({
            taskArn: arn(task), lastStatus: task.ended ? 'STOPPED' : 'RUNNING', createdAt: task.created,
            attachments: [{ type: 'ElasticNetworkInterface',
                details: [{ name: 'privateIPv4Address', value: task.host }] }] })) } : null;
    }

    end() {
        this.running().forEach((task) => this.kill(task));
        this.server.close();
    }
}
