// Follows a newcomer's path: clones the repository, runs the README's first command, installs with CMake, and runs the
// installed programs without the checkout. It builds the committed sources and uses the compiler cache.
import { appendFileSync, existsSync, mkdtempSync, readFileSync, readlinkSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT, check, run, until } from '../e2e/support/lib.mjs';
import { step, suite, teardown } from '../e2e/support/suite.mjs';

if (!existsSync(join(ROOT, '.git'))) {
    console.log('skipped: there is no git repository to clone');
    process.exit(77);
}
const dir = mkdtempSync(join(tmpdir(), 'otento-clone-'));
const checkout = join(dir, 'checkout');
const up = join(checkout, 'scripts/up');
const SMALL_SOURCE = 'src/common/cli/version.cpp';  // It compiles alone, so changing it costs little.
const prefix = join(dir, 'any prefix');

async function succeed(program, ...words) {
    const { code, stdout, stderr } = await run(program, words, { timeout: 0 });
    check(code === 0, `${program} ${words.join(' ')}: ${stdout}${stderr}`);
    return stdout;
}

const job = () => Number(readFileSync(join(checkout, 'build/up/optimize.pid'), 'utf8'));
function isRunning(group) {
    try {
        return process.kill(-group, 0);
    } catch {
        return false;
    }
}

/** Returns the presets of the programs that the cluster's nodes and wallet run, without repetitions. */
function presets() {
    const { nodes, walletProcess } = JSON.parse(readFileSync(join(checkout, 'build/up/fleet.json')));
    const programs = [...nodes.map((node) => node.process), walletProcess].filter((one) => one?.pid)
        .map(({ pid }) => readlinkSync(`/proc/${pid}/exe`));
    return [...new Set(programs.map((program) => program.split('/').at(-3)))].join();
}

await suite('building and installing from a fresh clone', async () => {
    teardown(async () => {
        if (existsSync(join(checkout, 'build/up'))) await run(up, ['--down'], { timeout: 120_000 });
        rmSync(dir, { recursive: true, force: true });
    });
    await succeed('git', 'clone', '--quiet', '--depth', '1', pathToFileURL(ROOT).href, checkout);

    step('scripts/up starts a cluster on the draft, and returns while the optimized build continues', async () => {
        appendFileSync(join(checkout, SMALL_SOURCE), '#ifdef __OPTIMIZE__\n#error only the optimized build fails\n#endif\n');
        const shown = await succeed(up, '--any-ports');
        console.log(shown);
        check(shown.match(/in sync/g)?.length === 3 && shown.includes('Try next'), 'the output shows three nodes in sync');
        check(presets() === 'draft' && isRunning(job()), 'the draft serves, and the optimized build runs');
    });

    step('--draft ends the optimized build', async () => {
        const first = job();
        await succeed(up, '--draft');
        await until('no process of the build is left', () => !isRunning(first));
    });

    step('a wallet can be added while the optimized build runs', async () => {
        await succeed(up);
        await succeed(up, '--wallet');
        check(existsSync(join(checkout, 'build/up/wallet')) && presets() === 'draft' && isRunning(job()), 'the draft of the wallet serves');
    });

    step('a second scripts/up starts no second build, and --down ends the first', async () => {
        const first = job();
        await succeed(up);
        check(job() === first, 'the same build runs');
        await succeed(up, '--down');
        await until('no process of the build is left', () => !isRunning(first));
        const { code, stderr } = await run(up, ['--wait']);
        check(code === 1 && stderr.includes('no build is running'), stderr);
    });

    step('a failure of the optimized build is shown, and the draft keeps serving', async () => {
        await succeed(up);
        for (const when of ['during', 'after']) {
            const { code, stderr } = await run(up, ['--wait'], { timeout: 0 });
            check(code === 1 && stderr.includes('the optimized build failed'), `--wait ${when} the build: ${stderr}`);
        }
        check(readFileSync(join(checkout, 'build/up/optimize.log'), 'utf8').includes('only the optimized build fails'), 'the log has the cause');
        check(presets() === 'draft', 'the draft still serves');
    });

    step('the next scripts/up completes the build beside another one, and switches the nodes and the wallet', async () => {
        await succeed('git', '-C', checkout, 'checkout', SMALL_SOURCE);
        const { code, stderr } = await run(up, [], { timeout: 0 });
        check(code === 0 && stderr.includes('the last optimized build did not finish'), stderr);
        const other = await succeed(join(checkout, 'scripts/build'), '--', 'otento', 'otento-fleet', 'otento-wallet');
        await succeed(up, '--wait');
        check(presets() === 'release', 'the nodes and the wallet run the optimized programs');
        const objects = (other + readFileSync(join(checkout, 'build/up/optimize.log'), 'utf8')).match(/(?<=Building CXX object )\S+/g);
        check(new Set(objects).size === objects.length, `nothing is compiled twice: ${objects}`);
        const { wallet } = JSON.parse(await succeed(up, '--json'));
        const { people } = await (await fetch(`${wallet}/api/start`)).json();
        check(people.some((person) => person.department), 'the wallet has kept the demo company');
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
