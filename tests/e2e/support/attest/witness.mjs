// Runs litewitness, an independent C2SP witness, on loopback, and checks proofs with the verifier of the same Go module.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { built } from '../../languages/built.mjs';
import { freePorts, run, until } from '../lib.mjs';

const running = new Set();
process.on('exit', () => { for (const child of running) child.kill('SIGKILL'); });

export class Witness {
    /** Everything that the witness has logged since its last start. */
    log = '';
    #agent;
    #server;

    /** Creates a witness with a new key in the folder `dir`, and starts it. */
    static async create(dir, name = 'witness.example') {
        mkdirSync(dir, { recursive: true });
        const [port] = await freePorts(1);
        const witness = Object.assign(new Witness(), { dir, name, url: `http://127.0.0.1:${port}` });
        await witness.#run('ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', 'key');
        witness.#agent = witness.#spawn('ssh-agent', '-D', '-a', 'agent.sock');
        await until("the witness's ssh-agent has the key", () => witness.#run('ssh-add', '-q', 'key').then(() => true));
        await witness.start();
        return witness;
    }

    /** The value of `--witness` for this witness. */
    get flag() { return `${this.vkey} ${this.url}`; }

    /** Starts the server, which keeps its key and the checkpoints that it has seen. */
    async start() {
        const fingerprint = (await this.#run('ssh-keygen', '-l', '-f', 'key.pub')).split(' ')[1];
        this.log = '';
        this.#server = this.#spawn(built('witness/litewitness'), '-name', this.name, '-db', 'witness.db', '-key', fingerprint,
            '-ssh-agent', 'agent.sock', '-listen', new URL(this.url).host);
        this.vkey = await until('the witness serves', async () => {
            assert.equal(this.#server.exitCode, null, this.log);
            await (await fetch(this.url)).text();
            return /vkey=(\S+)/.exec(this.log)?.[1];
        });
    }

    /** Makes the witness accept the checkpoints of the log with this verifier key. */
    async enrol(logKey) {
        const origin = ['-db', 'witness.db', '-origin', logKey.split('+')[0]];
        await this.#run(built('witness/witnessctl'), 'add-log', ...origin);
        await this.#run(built('witness/witnessctl'), 'add-key', ...origin, '-key', logKey);
    }

    /** Suspends the server, so that it accepts connections but does not respond. */
    suspend() { this.#server.kill('SIGSTOP'); }
    resume() { this.#server.kill('SIGCONT'); }

    /** Stops the server. `start` starts it again. */
    async stop() {
        if (running.has(this.#server) && this.#server.kill('SIGKILL')) await once(this.#server, 'close');
    }

    /** Stops the server and its ssh-agent. */
    async close() {
        await this.stop();
        this.#agent.kill('SIGKILL');
    }

    async #run(program, ...words) {
        const { code, stdout, stderr } = await run(program, words, { cwd: this.dir, env: { ...process.env, SSH_AUTH_SOCK: 'agent.sock' } });
        assert.equal(code, 0, `${program}: ${stderr}`);
        return stdout;
    }

    #spawn(program, ...words) {
        const child = spawn(program, words, { cwd: this.dir, stdio: ['ignore', 'ignore', 'pipe'] });
        child.stderr.setEncoding('utf8').on('data', (text) => { this.log += text; });
        running.add(child);
        return child.on('close', () => running.delete(child));
    }
}

/** Runs torchwood.VerifyProof on a proof file for the block with this hash, and returns `{code, stderr}`. */
export const verifyWithTorchwood = (policyFile, proofFile, blockHash) => run(built('witness/verifyproof'), [policyFile, proofFile, blockHash]);
