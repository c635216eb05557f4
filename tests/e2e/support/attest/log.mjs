// Sets up the attestation of a running cluster as an operator does: a log key, a policy, an archive and a publisher.
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { JsonProcess, call, run, until } from '../lib.mjs';

export class AttestedLog {
    /**
     * Creates a log key and a policy in `dir`, and enrols the log with the witnesses.
     * `urls` are the nodes. With `pinMembers`, the policy also requires the cosignatures of a majority of them.
     */
    static async create({ otento, dir, urls, witnesses = [], pinMembers = true, generation = 0 }) {
        mkdirSync(dir, { recursive: true });
        const log = Object.assign(new AttestedLog(),
            { otento, dir, urls, key: join(dir, 'log.key'), policy: join(dir, 'policy'), archive: join(dir, 'archive') });
        log.vkey = (await log.#succeed('attest', 'key', '--from', urls.join(), '--generation', `${generation}`,
            '--log-key', log.key)).trim();
        for (const witness of witnesses) await witness.enrol(log.vkey);
        writeFileSync(log.policy, await log.#succeed('attest', 'policy', '--log-key', log.key,
            ...(pinMembers ? ['--from', urls.join()] : []), ...witnesses.flatMap((witness) => ['--witness', witness.flag])));
        return log;
    }

    /** Returns the arguments of `otento` that run the publisher. */
    publisherArguments({ urls = this.urls, archive = this.archive, policy = this.policy } = {}) {
        return ['archive', '--from', urls.join(), '--to', archive, '--attest', policy, '--log-key', this.key];
    }

    /** Waits until all nodes have the same head, archives it and publishes one checkpoint. Returns the head's number. */
    async publish() {
        const [head] = await until('all nodes have the same head', async () => {
            const heads = await Promise.all(this.urls.map((url) => call(url, 'eth_blockNumber')));
            return heads.every((one) => one === heads[0]) && heads;
        });
        await this.#succeed(...this.publisherArguments(), '--once', '--attest.timeout', '30s');
        return Number(head);
    }

    /** Starts a publisher that keeps running. Its JSON lines with the field `attestation` report each attempt. */
    startPublisher(...flags) {
        return new JsonProcess(this.otento, [...this.publisherArguments(), '--json', '--attest.interval', '200ms', ...flags]);
    }

    /** Runs `otento proof` with flags such as `--tx HASH`, and returns the path of the proof file `name`. */
    async proof(name, ...flags) {
        const path = join(this.dir, `${name}.tlog-proof`);
        writeFileSync(path, await this.#succeed('proof', '--from', this.urls[0], ...flags));
        return path;
    }

    async #succeed(...words) {
        const { code, stdout, stderr } = await run(this.otento, words, { timeout: 120_000 });
        assert.equal(code, 0, `otento ${words.join(' ')}:\n${stderr}`);
        return stdout;
    }
}
