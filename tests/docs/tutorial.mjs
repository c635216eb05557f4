// Runs the commands of docs/tutorial.md and the README's client example on real nodes.
//
// Each `sh` block runs in one shared shell and must succeed. If a `text` block follows it, that is its exact standard output.
// The commands run in a temporary stand-in for a clone, which has the real scripts/up and links to the programs under test.
// They differ from the page only in their ports, so that the test can run beside other clusters.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { after, before, describe, it } from 'node:test';
import { ROOT, call, freePorts, parseOptions, run, until } from '../e2e/support/lib.mjs';

const STEP_TIMEOUT_MS = 180_000;
const BALANCER_PORT = '8500';
const RESTORED_NODE_PORTS = ['9545', '31303', '31400'];

const programs = dirname(resolve(parseOptions({}).otento));
const clone = mkdtempSync(join(tmpdir(), 'otento-tutorial-'));
/** Maps each port in the manual to the port that this run uses. */
const ports = new Map();

/** Returns the fenced code blocks of a page, each with its language and the heading above it. */
function codeBlocks(page) {
    const blocks = [];
    let heading = '';
    const parts = readFileSync(join(ROOT, page), 'utf8').matchAll(/^## ([^\n]*)$|^```(\w*)\n(.*?)^```$/gms);
    for (const [, title, language, code] of parts) {
        if (title) heading = title;
        else blocks.push({ heading, language, code });
    }
    return blocks;
}

const withTestPorts = (code) => code
    .replace(/^scripts\/up$/m, 'scripts/up --any-ports')
    .replace(/\b\d{4,5}\b/g, (number) => ports.get(number) ?? number);

function prepareClone() {
    const modules = 'examples/first-light/node_modules';
    for (const path of ['scripts/up', 'scripts/lib', 'examples/first-light']) {
        cpSync(join(ROOT, path), join(clone, path), { recursive: true, filter: (from) => from !== join(ROOT, modules) });
    }
    symlinkSync(join(ROOT, modules), join(clone, modules));
    writeFileSync(join(clone, 'scripts/build'), '#!/bin/sh\n# The programs are already built.\n', { mode: 0o755 });
    mkdirSync(join(clone, 'build/release'), { recursive: true });
    symlinkSync(programs, join(clone, 'build/release/bin'));
}

/** A bash process that keeps its variables and background jobs between blocks, like the reader's terminal. */
class Shell {
    constructor() {
        const env = { ...process.env, HOME: clone, PATH: `${dirname(process.execPath)}:${process.env.PATH}` };
        this.process = spawn('bash', ['-euo', 'pipefail'], { cwd: clone, env, detached: true, stdio: ['pipe', 'pipe', 'inherit'] });
        this.process.stdin.on('error', () => {});  // The shell exits at the first command that fails.
        this.closed = once(this.process, 'close');
        this.lines = createInterface({ input: this.process.stdout })[Symbol.asyncIterator]();
    }

    /** Runs a block and returns its standard output. Fails if one of its commands fails. */
    async run(code) {
        const [script, stdout, stderr] = ['sh', 'out', 'err'].map((suffix) => join(clone, `step.${suffix}`));
        writeFileSync(script, code);
        this.process.stdin.write(`. '${script}' </dev/null >'${stdout}' 2>'${stderr}'; echo finished\n`);
        const { done } = await this.lines.next();
        const output = readFileSync(stdout, 'utf8');
        assert.ok(!done, `a command failed in:\n${code}\n${output}${readFileSync(stderr, 'utf8')}`);
        return output;
    }

    /** Kills the shell and its background jobs, which share its process group. */
    async kill() {
        try {
            process.kill(-this.process.pid, 'SIGKILL');
        } catch { /* They have all exited. */ }
        await this.closed;
    }
}

const fleet = (...words) => run(join(programs, 'otento-fleet'), [...words, '--dir', join(clone, 'build/up'), '--json']);

async function fleetStatus() {
    const { code, stdout, stderr } = await fleet('status');
    assert.equal(code, 0, stderr);
    return JSON.parse(stdout);
}

async function runReadmeExample(shell) {
    const balancer = `http://127.0.0.1:${ports.get(BALANCER_PORT)}`;
    const example = codeBlocks('README.md').find((block) => block.language === 'js');
    writeFileSync(join(clone, 'examples/first-light/pay.js'), withTestPorts(example.code));
    const [hash] = (await shell.run('node examples/first-light/pay.js')).match(/0x[0-9a-f]{64}/);
    assert.equal((await call(balancer, 'eth_getTransactionReceipt', [hash])).status, '0x1');
}

/** Further actions and checks after the tutorial's sections, by section number. */
const AFTER_SECTION = {
    2: runReadmeExample,
    3: async () => {
        assert.deepEqual((await fleetStatus()).nodes.map((node) => node.name), ['node1', 'node3', 'node4']);
        await until("node2's data is deleted", () => !existsSync(join(clone, 'build/up/node2')));
    },
    5: () => assert.rejects(fetch(`http://127.0.0.1:${ports.get(BALANCER_PORT)}/readyz`), 'the original cluster is stopped'),
    6: () => assert.ok(existsSync(join(clone, 'build/up/node1')) && !existsSync(join(clone, 'build/tutorial'))),
};

describe('the tutorial and the README example', () => {
    const blocks = codeBlocks('docs/tutorial.md');
    const headings = [...new Set(blocks.map((block) => block.heading))];
    let shell;
    let completed = 0;

    before(async () => {
        assert.deepEqual(headings.map((heading) => parseInt(heading)), [1, 2, 3, 4, 5, 6]);
        prepareClone();
        (await freePorts(RESTORED_NODE_PORTS.length)).forEach((port, i) => ports.set(RESTORED_NODE_PORTS[i], String(port)));
        shell = new Shell();
    });

    after(async () => {
        await shell?.kill();
        await fleet('down');
        if (completed === headings.length) rmSync(clone, { recursive: true });
        else console.error(`kept ${clone}`);
    });

    headings.forEach((heading, section) => it(heading, { timeout: STEP_TIMEOUT_MS }, async () => {
        assert.equal(completed, section, 'an earlier section failed');
        let output;
        for (const { language, code } of blocks.filter((block) => block.heading === heading)) {
            if (language === 'text') {
                assert.equal(output, code);
                continue;
            }
            assert.equal(language, 'sh');
            output = await shell.run(withTestPorts(code));
            if (!ports.has(BALANCER_PORT)) ports.set(BALANCER_PORT, new URL((await fleetStatus()).balancer).port);
        }
        await AFTER_SECTION[section + 1]?.(shell);
        completed++;
    }));
});
