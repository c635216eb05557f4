// The scenario in which all disks are lost and only an archive remains.
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Fleet } from '../fleet.mjs';
import { run } from '../shell.mjs';
import { until } from '../wait.mjs';

/** @typedef {import('../context.mjs').ScenarioContext} ScenarioContext */

/** An `otento archive` process that runs in the clients' network. */
class Archiver {
    /** The newest archived block and the lag behind the head, as the archiver last reported them. */
    progress = { number: 0, lag: 0 };
    #context;
    #process;
    #ended;

    /** @param {ScenarioContext} context @param {string} destination */
    constructor(context, destination) {
        this.#context = context;
        const { otento, nodes } = context.cluster;
        this.#process = spawn(otento,
            ['archive', '--from', nodes.map((node) => node.rpc.base).join(','), '--to', destination, '--json'],
            { stdio: ['ignore', 'pipe', 'ignore'] });
        this.#ended = new Promise((done) => { this.#process.once('exit', done); });
        createInterface(this.#process.stdout)
            .on('line', (line) => { this.progress = { ...this.progress, ...JSON.parse(line) }; });
    }

    /** @param {number} number */
    async reaches(number) {
        const reached = await until(async () => this.progress.number >= number, this.#context.timeoutSeconds);
        if (!reached) {
            this.#context.abort(`the archive does not reach block ${number}: ${JSON.stringify(this.progress)}`);
        }
    }

    /** @param {NodeJS.Signals} signal */
    async end(signal) {
        this.#process.kill(signal);
        await this.#ended;
    }
}

/** @type {import('../scenarios.mjs').Scenarios} */
export const archive = {
    archive: {
        about: 'All nodes lose their disks at once. The archive restores every block that it reported as archived.',
        expect: 3,
        async run(s) {
            const nodes = new Fleet(s);
            const destination = join(s.cluster.folder, 'archive');
            const killed = new Archiver(s, destination);
            await s.progress(100);
            await killed.reaches(1);
            await killed.end('SIGKILL');
            const archiver = new Archiver(s, destination);
            await archiver.reaches(s.watch.head);
            await s.runFor(s.random.between(2, 10));

            const { number, lag } = archiver.progress;
            await Promise.all(s.ids.map((id) => s.wipe(id)));
            await s.load.stop();
            const had = s.watch.head;
            await archiver.end(s.random.pick(['SIGTERM', 'SIGKILL']));
            for (const id of s.ids) nodes.restore(id, destination);
            s.start(...s.random.shuffle(s.ids));
            await s.ready(...s.ids);
            const left = await s.inventory(1);
            s.log(`restored ${left.head} of ${had} blocks; the archiver had reported block ${number} with a lag of ${lag}`);
            s.expect(left.head >= number,
                `block ${number} was reported as archived, but only ${left.head} blocks were restored`);
            s.acceptLoss(left);

            const next = new Archiver(s, destination);
            await s.load.start(1);
            await s.progress(50);
            await next.reaches(s.watch.head);
            await next.end('SIGTERM');
            s.log(run([s.cluster.otento, 'archive', 'verify', destination]).trim());
        },
    },
};
