// Checks that otento-fleet reports each common mistake promptly, in one line that names the cause and the remedy.
import { mkdtempSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { check, freePorts, parseOptions, run, removeFolder, until } from '../support/lib.mjs';
import { independentStep, step, suite, teardown } from '../support/suite.mjs';

const options = parseOptions({});
const program = join(dirname(options.otento), 'otento-fleet');
const base = mkdtempSync(join(tmpdir(), 'otento-fleet-mistakes-'));
const fleet = (dir, ...words) => run(program, [...words, '--dir', join(base, dir)], { timeout: 60_000 });

async function refused(pattern, dir, ...words) {
    const began = Date.now();
    const { code, stderr } = await fleet(dir, ...words);
    const lines = stderr.trim().split('\n');
    check(code !== 0 && lines.length === 1 && pattern.test(stderr),
        `otento-fleet ${words.join(' ')} fails with one line that matches ${pattern}: ${stderr}`);
    check(Date.now() - began < 10_000, 'the error is reported within 10 seconds');
}

const [port] = await freePorts(1);
const somebody = createServer().listen(port, '127.0.0.1');
await suite('operator mistakes with otento-fleet', async () => {
    teardown(async () => {
        somebody.close();
        for (const dir of ['one', 'other']) await fleet(dir, 'down');
        removeFolder(base);
    });

    independentStep('a balancer port that is in use is reported', async () => {
        await refused(/the address 127\.0\.0\.1:\d+ is already in use.*--random-ports/, 'a', 'up', '--balancer', `127.0.0.1:${port}`, '--page', 'none');
    });

    independentStep('a missing node program is reported', async () => {
        await refused(/the node program .*nothing is missing or not executable: .*--binary/, 'b', 'up', '--any-ports', '--binary', 'nothing');
    });

    independentStep('a folder that cannot be created is reported', async () => {
        writeFileSync(join(base, 'file'), '');
        await refused(/cannot create the directory/, 'file/c', 'up', '--any-ports');
    });

    independentStep('too many nodes are rejected', async () => {
        await refused(/must be a number from 1 to 9/, 'd', 'up', '--nodes', '12');
    });

    independentStep('a command for a fleet that is not running is rejected', async () => {
        await refused(/no fleet is running in/, 'e', 'add');
    });

    independentStep('a missing argument is reported', async () => {
        await refused(/missing argument HOST:PORT/, 'f', 'balance');
    });

    if (process.getuid() === 0) {
        independentStep('a missing HAProxy is reported with its installation command', async () => {
            // Hides HAProxy behind an empty file, for this process only.
            const { stderr } = await run('unshare', ['--mount', 'sh', '-c',
                'mount --bind "$1" /usr/sbin/haproxy && shift && exec "$@"', 'sh', join(base, 'file'),
                program, 'up', '--any-ports', '--dir', join(base, 'g')]);
            check(/HAProxy is not installed: run 'apt install haproxy'/.test(stderr), stderr);
        });
    }

    step('the fleet reports a node folder of another chain, and recovers once it is removed', async () => {
        for (const dir of ['one', 'other']) {
            const { code, stderr } = await fleet(dir, 'up', '--any-ports', '--balancer', 'none', '--page', 'none');
            check(code === 0, stderr);
            check((await fleet(dir, 'down')).code === 0, 'the fleet stops');
        }
        removeFolder(join(base, 'one/node3'));
        const { code, stderr } = await run('cp', ['-r', join(base, 'other/node3'), join(base, 'one/node3')]);
        check(code === 0, stderr);
        const up = fleet('one', 'up');
        await until('the fleet reports the wrong folder', async () => /node3 belongs to another ledger: .*, unlike node1: move that directory away/
            .test(JSON.parse((await fleet('one', 'status', '--json')).stdout).waits), 60);
        removeFolder(join(base, 'one/node3'));
        check((await up).code === 0, 'up succeeds after the folder is removed');
    });
});
