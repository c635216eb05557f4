// The scenario in which all disks are lost and only an archive remains.
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Fleet } from '../fleet.mjs';
import { run } from '../shell.mjs';
import { until } from '../wait.mjs';

/** @typedef {import('../stage.mjs').Stage} Stage */

/** An `otento archive` process that runs in the clients' network. */
class Archiver {
    /** The newest archived block and the lag behind the head, as the archiver last reported them. */
    said = { number: 0, lag: 0 };
    #stage;
    #process;
    #ended;

    /** @param {Stage} stage @param {string} place */
    constructor(stage, place) {
        this.#stage = stage;
        const { otento, nodes } = stage.cluster;
        this.#process = spawn(otento, ['archive', '--from', nodes.map((node) => node.rpc.base).join(','), '--to', place, '--json'],
            { stdio: ['ignore', 'pipe', 'ignore'] });
        this.#ended = new Promise((done) => { this.#process.once('exit', done); });
        createInterface(this.#process.stdout).on('line', (line) => { this.said = { ...this.said, ...JSON.parse(line) }; });
    }

    /** @param {number} number */
    async reaches(number) {
        const reached = await until(async () => this.said.number >= number, this.#stage.patience);
        if (!reached) this.#stage.giveUp(`the archive does not reach block ${number}: ${JSON.stringify(this.said)}`);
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
        async play(s) {
            const nodes = new Fleet(s);
            const place = join(s.cluster.folder, 'archive');
            const killed = new Archiver(s, place);
            await s.progress(100);
            await killed.reaches(1);
            await killed.end('SIGKILL');
            const archiver = new Archiver(s, place);
            await archiver.reaches(s.watch.head);
            await s.pass(s.chance.between(2, 10));

            const { number, lag } = archiver.said;
            await Promise.all(s.ids.map((id) => s.wipe(id)));
            await s.load.stop();
            const had = s.watch.head;
            await archiver.end(s.chance.pick(['SIGTERM', 'SIGKILL']));
            for (const id of s.ids) nodes.restore(id, place);
            s.start(...s.chance.shuffle(s.ids));
            await s.ready(...s.ids);
            const left = await s.inventory(1);
            s.say(`restored ${left.head} of ${had} blocks; the archiver had reported block ${number} with a lag of ${lag}`);
            s.expect(left.head >= number, `block ${number} was reported as archived, but only ${left.head} blocks were restored`);
            s.forgive(left);

            const next = new Archiver(s, place);
            await s.load.start(1);
            await s.progress(50);
            await next.reaches(s.watch.head);
            await next.end('SIGTERM');
            s.say(run([s.cluster.otento, 'archive', 'verify', place]).trim());
        },
    },
};
