// The events in the life of a stack. Each one runs the manual's commands under load, waits until the stack is healthy again,
// and checks that no confirmed transaction is lost beyond what the manual allows.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { call, check, sleep, until } from '../lib.mjs';
import { manual } from './account.mjs';
import { Payer } from './payer.mjs';

const WAIT_SECONDS = 400;
const HOUR = 3600;
const CHAIN_ID = 4242;

const deployPage = (heading, index) => manual('deploy-on-aws', heading, index);
const operatePage = (heading) => manual('operate-on-aws', heading);

/** Returns `script` with the manual's example value replaced. */
function withValue(script, example, value) {
    check(script.includes(example), `the manual's command has ${example}`);
    return script.replace(example, value);
}

export class Operations {
    #tags = 1;
    #tokenVersion = 1;
    image = '1';

    constructor(account, random) {
        Object.assign(this, { account, random, ecs: account.ecs, payer: new Payer(account.balancer.url, CHAIN_ID) });
    }

    #pick(list) { return list[Math.floor(this.random() * list.length)]; }
    #ids() { return this.ecs.running().map((task) => task.id); }
    #assertReplaced(ids) { assert.deepEqual(this.#ids().filter((id) => ids.includes(id)), [], 'no old task runs'); }
    #reportsOf(task) { return this.ecs.logOf(task).split('\n').filter((line) => /^\{.*\}$/.test(line)).map((line) => JSON.parse(line)); }

    /** Adds an image whose `otento-fleet` is the given shell script. */
    addImage(tag, script) {
        const folder = join(this.account.dir, `image-${tag}`);
        mkdirSync(folder);
        writeFileSync(join(folder, 'otento-fleet'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
        symlinkSync(join(this.account.programs, 'otento'), join(folder, 'otento'));
        this.account.images[tag] = folder;
    }

    /** Waits until `explain` reports `state`, and returns its output. */
    state(state) {
        return until(`the stack's state is ${state}`, async () => {
            const explained = await this.account.explain();
            if (explained.state === state) return explained;
            await sleep(2000);
            throw new Error(explained.summary);
        }, WAIT_SECONDS);
    }

    /** Waits until ECS is steady and all tasks serve clients, and checks the ledger on each of them. */
    async settle({ explain = true } = {}) {
        const urls = () => this.ecs.running().map((task) => this.account.urlOf(task)).sort();
        await until('ECS is steady and the balancer uses exactly its tasks',
            () => this.ecs.isSteady() && this.account.balancer.healthy.toSorted().join() === urls().join(), WAIT_SECONDS);
        if (explain) await this.state('healthy');
        await this.payer.progress();
        await this.payer.verify(urls());
    }

    /** Returns the warnings of `explain`, except those that depend on this machine's disk and speed. */
    async warnings() { return (await this.account.explain()).warnings.filter((text) => !/^The (disk|archive) /.test(text)); }

    async archiveHead() {
        // The command can fail while the archiver merges files.
        return Number(await until('the archive is readable',
            () => this.account.read(`otento archive head s3://${this.account.outputs.ArchiveBucket}/ledger`)));
    }

    /** Waits until the archive has every transaction that is confirmed now. */
    async archived() {
        const { number } = this.payer.confirmed.at(-1);
        await until(`the archive has block ${number}`, async () => await this.archiveHead() >= number || sleep(1500), WAIT_SECONDS);
    }

    upload() { return this.account.shell(deployPage('Prepare', 2)); }

    async create() {
        await this.account.shell(deployPage('Create the cluster'));
        this.payer.start();
        await this.settle();
    }

    async repeatCreation() {
        const [ids, token] = [this.#ids(), await this.account.readSecret(this.account.names.Token)];
        await this.account.shell(withValue(deployPage('Create the cluster'), 'otento:1', `otento:${this.image}`));
        await this.settle();
        assert.deepEqual(this.#ids(), ids, 'no task was replaced');
        assert.equal(await this.account.readSecret(this.account.names.Token), token);
    }

    /** Changes parameters of the stack, and does not wait for ECS. */
    deploy(parameters) { return this.account.shell(withValue(operatePage('Change the number of nodes'), 'Nodes=5', parameters)); }

    #deployImage(tag) { return this.account.shell(withValue(operatePage('Upgrade'), 'otento:2', `otento:${tag}`)); }

    async upgrade(tag = String(++this.#tags), options = {}) {
        const ids = this.#ids();
        this.image = tag;
        await this.#deployImage(tag);
        await this.settle(options);
        this.#assertReplaced(ids);
    }

    /** Deploys an image that exits at once, or one that runs but never becomes healthy. */
    async upgradeToBrokenImage(hangs = this.random() < 0.5) {
        const [ids, failed, tag] = [this.#ids(), this.ecs.failedDeployments, `broken${++this.#tags}`];
        this.addImage(tag, hangs ? '[ "$1" = task ] || exit 1; echo \'{"phase":"waiting"}\'; exec sleep 1000' : 'exit 1');
        await this.#deployImage(tag);
        if (hangs) await this.ecs.skip(3 * HOUR);  // CloudFormation waits about that long.
        await until('the circuit breaker has ended the deployment', () => this.ecs.failedDeployments > failed, WAIT_SECONDS);
        await this.#deployImage(this.image);  // On AWS, CloudFormation rolls the parameter back.
        await this.settle();
        assert.deepEqual(this.#ids(), ids, 'the old tasks still run');
    }

    async rotateToken(parameters = '') {
        const { account } = this;
        const [ids, before] = [this.#ids(), await account.readSecret(account.names.Token)];
        await account.shell(withValue(operatePage('Rotate the join token'), 'TokenVersion=2',
            `TokenVersion=${++this.#tokenVersion} ${parameters}`));
        await this.settle();
        this.#assertReplaced(ids);
        const after = await account.readSecret(account.names.Token);
        assert.notEqual(after, before);
        assert.deepEqual(new Set(this.ecs.running().map((task) => task.env.OTENTO_JOIN_TOKEN)), new Set([after]));
    }

    /** Runs `otento fork` as the manual describes it: on a task's operator port, with the secret that the join token gives. */
    async fork(command, flags = '') {
        const { account } = this;
        const url = `http://${this.#pick(this.ecs.running()).host}:${account.ports.OTENTO_OPERATOR_PORT}`;
        return account.shell(withValue(operatePage('Call operator methods'), 'status http://10.0.1.17:8551', `${command} ${url} ${flags}`)
            .replace('TOKEN_SECRET', account.outputs.TokenSecret));
    }

    async scale(nodes = this.ecs.settings.desired === 3 ? 5 : 3) {
        await this.deploy(`Nodes=${nodes}`);
        await this.settle();
        const voters = nodes === 4 ? 3 : Math.min(nodes, 5);
        // A cluster that shrinks to four nodes keeps four voters.
        await until(`${voters} nodes vote`, () => this.ecs.running().every((task) => this.#reportsOf(task).at(-1).voters >= voters),
            WAIT_SECONDS);
        assert.equal(this.#ids().length, nodes);
    }

    async loseZone() {
        const { zone } = this.#pick(this.ecs.running());
        this.ecs.lostZones.add(zone);
        this.ecs.running().filter((task) => task.zone === zone).forEach((task) => this.ecs.kill(task));
        await this.settle();
        this.ecs.lostZones.clear();
        await this.settle();
        assert.ok(this.ecs.running().some((task) => task.zone === zone), 'a task has returned to the zone');
        assert.deepEqual((await this.warnings()).filter((text) => text.includes('zone')), []);
    }

    async #assertRejected(command) {
        const { code, stderr } = await this.account.tryShell(`otento-fleet ${command} ledger`);
        assert.equal(code, 1);
        assert.match(stderr, /FLEET_REQUEST_REJECTED/);
    }

    async rejectNeedlessRequests() {
        await this.#assertRejected('restore');
        await this.#assertRejected('recover');
    }

    /** Suspends the node that `task` starts after its recovery, until the task has reported that it has no leader. */
    async #delayRestart(task) {
        const { pid } = task.process;
        const nodeOf = () => readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim().split(' ')
            .find((child) => child && readFileSync(`/proc/${child}/cmdline`, 'utf8').includes('--leave-on-terminate'));
        const [before, { request }] = [nodeOf(), this.#reportsOf(task).at(-1)];
        const node = await until('the node starts again', () => [nodeOf()].find((one) => one !== before), WAIT_SECONDS);
        process.kill(Number(node), 'SIGSTOP');
        const isWaiting = (report) => report.request !== request && report.phase === 'no leader';
        await until('the task reports twice that it has no leader', () => this.#reportsOf(task).filter(isWaiting).length >= 2, WAIT_SECONDS);
        process.kill(Number(node), 'SIGCONT');
    }

    /**
     * Loses a majority for two hours. With `behind`, the archive gets blocks that the survivor lacks. With `slow`, the archive
     * has none of those, and the recovered node takes long to start.
     */
    async loseMajority({ behind = false, slow = false } = {}) {
        if (slow) await this.payer.stop();
        const tasks = this.ecs.running();
        const survivors = tasks.splice(Math.floor(this.random() * 2), behind ? 1 : Math.floor((tasks.length - 1) / 2));
        await this.archived();
        if (behind) {
            process.kill(-survivors[0].process.pid, 'SIGSTOP');
            await this.payer.progress(5);
            await this.archived();
        }
        tasks.forEach((task) => this.ecs.kill(task));
        if (behind) process.kill(-survivors[0].process.pid, 'SIGCONT');
        await this.state('majority-lost');
        await until('the survivors are protected', () => survivors.every((task) => task.protected), WAIT_SECONDS);
        await this.ecs.skip(2 * HOUR);
        assert.ok(survivors.every((task) => this.ecs.running().includes(task) && task.health === 'HEALTHY'), 'ECS kept the survivors');
        assert.ok(this.ecs.tasks.some((task) => task.reason === 'unhealthy'), 'ECS replaced waiting tasks meanwhile');
        await this.state('majority-lost');
        await this.#assertRejected('restore');
        const heads = await Promise.all(survivors.map(async (task) => Number(await call(`${this.account.urlOf(task)}/?fresh=false`, 'eth_blockNumber'))));
        this.payer.allowLossAfter(Math.max(await this.archiveHead(), ...heads));
        const [recovered] = await Promise.all([this.account.tryShell(operatePage('Recover after a majority is lost')),
            slow && this.#delayRestart(survivors[0])]);
        if (slow) this.payer.start();
        if (recovered.code !== 0) {
            const { state, commands } = await this.account.explain();
            assert.equal(state, 'survivors-behind', recovered.stderr);
            await this.account.shell(commands.join('\n'));
        }
        await this.settle();
        return recovered.code === 0 ? 'recovered' : 'restored';
    }

    /** Waits until the archive has a snapshot. */
    async snapshotted() {
        const prefix = `s3://${this.account.outputs.ArchiveBucket}/ledger/snapshots/`;
        await until('the archive has a snapshot', async () =>
            /\.json/.test((await this.account.tryShell(`aws s3 ls ${prefix}`)).stdout) || sleep(3000), WAIT_SECONDS);
    }

    /** Returns whether each running task has logged a line that matches `pattern`. */
    allLogged(pattern) { return this.ecs.running().every((task) => pattern.test(this.ecs.logOf(task))); }

    /** Runs the manual's restore while S3 withholds the snapshots for two hours longer than the health check's grace period. */
    async #restoreSlowly() {
        const tasks = this.ecs.running();
        let release;
        const released = new Promise((done) => { release = done; });
        this.account.delayS3 = ({ url }) => url.includes('snapshots') && released;
        const outlast = async () => {
            await until('every task restores', () => this.allLogged(/restoring the archive up to block/), WAIT_SECONDS);
            await this.ecs.skip(this.ecs.settings.graceSeconds + 2 * HOUR);
            assert.ok(tasks.every((task) => !/the restored chain in/.test(this.ecs.logOf(task))), 'no restore has ended yet');
            assert.deepEqual(this.ecs.running().map(({ id, health }) => [id, health]), tasks.map(({ id }) => [id, 'HEALTHY']));
            await this.state('restoring');
        };
        await Promise.all([this.account.shell(operatePage('Restore after all nodes are lost')), outlast().finally(release)]);
        this.account.delayS3 = null;
    }

    /**
     * Loses all tasks. If `unarchived` is given, it runs last, and the archive does not get the blocks that it causes.
     * With `slow`, the restore takes hours.
     */
    async loseAllTasks({ unarchived, slow = false } = {}) {
        await this.archived();
        const guaranteed = await this.archiveHead();
        this.account.s3.available = !unarchived;
        await unarchived?.();
        this.ecs.running().forEach((task) => this.ecs.kill(task));
        this.account.s3.available = true;
        const { archiveBlock } = await this.state('all-lost');
        assert.ok(archiveBlock >= guaranteed);
        this.payer.allowLossAfter(archiveBlock);
        const [ids, revision] = [this.#ids(), this.ecs.settings.revision];
        await (slow ? this.#restoreSlowly() : this.account.shell(operatePage('Restore after all nodes are lost')));
        await this.settle();
        assert.deepEqual([this.#ids(), this.ecs.settings.revision], [ids, revision], 'the waiting tasks restored in place');
        return archiveBlock;
    }

    /**
     * Stops all tasks at once. New tasks may join while those leave, so the operator does whatever `explain` says.
     * With `interrupt`, the old tasks are lost as soon as they have admitted a new one.
     */
    async stopAllTasks(interrupt = this.random() < 0.5) {
        await this.payer.stop();
        await this.archived();
        const tasks = this.ecs.running();
        tasks.forEach((task) => this.ecs.stop(task, 'operator'));
        const hasAdmitted = () => this.ecs.running().some((task) => !tasks.includes(task) && /now has raft ID/.test(this.ecs.logOf(task)));
        await until('the tasks have stopped', () => (interrupt && hasAdmitted()) || tasks.every((task) => task.stoppedAt !== undefined),
            WAIT_SECONDS);
        tasks.forEach((task) => this.ecs.kill(task));
        await until('the stack is healthy', async () => {
            const { state, commands } = await this.account.explain();
            await (commands.length > 0 ? this.account.tryShell(commands.join('\n')) : sleep(2000));
            return state === 'healthy';
        }, WAIT_SECONDS);
        this.payer.start();
        await this.settle();
    }

    /** Replaces every task while no task can publish events, so that only such tasks can write the archive. */
    async loseEventBridge() {
        this.account.events.available = false;
        for (const task of this.ecs.running()) {
            this.ecs.stop(task, 'operator');
            await until(`${task.id} is replaced`, () => this.ecs.isSteady(), WAIT_SECONDS);
        }
        await this.settle();
        await this.archived();
        this.account.events.available = true;
    }

    async loseS3() {
        const lags = () => this.ecs.running().map((task) => this.#reportsOf(task).at(-1).archiveLagSeconds);
        this.account.s3.available = false;
        await this.payer.progress();
        await until('every task logs an archive lag', async () => lags().every((lag) => lag > 0) || sleep(500), WAIT_SECONDS);
        await this.payer.progress();
        this.account.s3.available = true;
        await this.archived();
        await until('the lag has ended', async () => lags().every((lag) => lag === 0) || sleep(500), WAIT_SECONDS);
        await this.settle();
    }

    /** Deletes the stack, and returns the name of the bucket that it has kept. */
    async delete() {
        const { ArchiveBucket } = this.account.outputs;
        await this.payer.stop();
        await this.archived();
        await this.account.shell(operatePage('Delete the stacks'));
        await until('all tasks have stopped', () => this.#ids().length === 0, WAIT_SECONDS);
        await this.account.shell(`otento archive verify s3://${ArchiveBucket}/ledger`);
        return ArchiveBucket;
    }

    async createFromArchive(bucket) {
        this.image = '1';
        this.#tokenVersion = 1;
        await this.account.shell(deployPage('Start from an existing ledger'), { ARCHIVE: bucket });
        this.payer.start();
        await this.settle();
    }

    /** Creates a stack from an archive with a RestoreBlock that is not its last block. */
    async createWithWrongBlock(bucket) {
        const script = withValue(deployPage('Start from an existing ledger'), '$(otento archive head s3://$ARCHIVE/ledger)', '1');
        await this.account.shell(withValue(script, 'otento-fleet explain ledger --wait', ''), { ARCHIVE: bucket });
        await until('explain warns about the block', async () =>
            (await this.state('all-lost')).warnings.some((text) => text.includes('RestoreBlock names block 1,')) || sleep(2000), WAIT_SECONDS);
        await this.account.shell(operatePage('Restore after all nodes are lost'));
        this.payer.start();
        await this.settle();
    }

    /** Runs one of the events, chosen at random. */
    async randomEvent() {
        const name = this.#pick(['repeatCreation', 'upgrade', 'upgradeToBrokenImage', 'rotateToken', 'scale', 'loseZone',
            'loseMajority', 'loseAllTasks', 'stopAllTasks', 'loseEventBridge', 'loseS3']);
        console.log(`event: ${name}`);
        await this[name]();
    }
}
