// Follows a newcomer's path: clones the repository, runs the README's first command, installs with CMake, and runs the
// installed programs without the checkout. It builds the committed sources and uses the compiler cache.
import { existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT, check, run } from '../e2e/lib.mjs';
import { step, suite, teardown } from '../e2e/suite.mjs';

if (!existsSync(join(ROOT, '.git'))) {
    console.log('skipped: there is no git repository to clone');
    process.exit(77);
}
const dir = mkdtempSync(join(tmpdir(), 'otento-clone-'));
const checkout = join(dir, 'checkout');
const up = join(checkout, 'scripts/up');
const prefix = join(dir, 'any prefix');

async function succeed(program, ...words) {
    const { code, stdout, stderr } = await run(program, words, { timeout: 0 });
    check(code === 0, `${program} ${words.join(' ')}: ${stdout}${stderr}`);
    return stdout;
}

await suite('building and installing from a fresh clone', async () => {
    teardown(async () => {
        if (existsSync(join(checkout, 'build/up'))) await run(up, ['--down'], { timeout: 120_000 });
        rmSync(dir, { recursive: true, force: true });
    });
    await succeed('git', 'clone', '--quiet', '--depth', '1', pathToFileURL(ROOT).href, checkout);

    step('scripts/up builds the programs and starts a cluster', async () => {
        const shown = await succeed(up, '--any-ports');
        console.log(shown);
        check(shown.match(/in sync/g)?.length === 3 && shown.includes('Try next'),
            'the output shows three nodes in sync');
        const { nodes } = JSON.parse(await succeed(join(checkout, 'build/release/bin/otento-fleet'), 'status', '--json',
            '--dir', join(checkout, 'build/up')));
        check(nodes.length === 3 && nodes.every((node) => node.binary.endsWith('/release/bin/otento')),
            'the nodes run the optimized program');
        await succeed(up, '--down');
    });

    step('the installed programs work after the checkout is moved away', async () => {
        await succeed('cmake', '--install', join(checkout, 'build/release'), '--prefix', prefix);
        renameSync(checkout, join(dir, 'moved'));
        const otento = join(prefix, 'bin/otento');
        await succeed(process.execPath, join(ROOT, 'examples/first-light/first-light.mjs'), '--fresh',
            '--transfers', '100', '--otento', otento);
        for (const command of ['attach', 'export']) {
            check((await succeed(otento, command, '--help')).startsWith('usage: otento'),
                `otento ${command} is installed`);
        }
    });
});
