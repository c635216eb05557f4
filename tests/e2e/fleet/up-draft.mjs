// The first scripts/up starts a cluster on the quickly built draft programs. A later run switches it to the optimized
// ones.
import { mkdtempSync, readFileSync, readlinkSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT, call, check, run } from '../support/lib.mjs';
import { step, suite, teardown } from '../support/suite.mjs';

const dir = mkdtempSync(join(tmpdir(), 'otento-draft-'));
async function succeed(program, ...words) {
    const { code, stdout, stderr } = await run(program, [...words, '--dir', dir], { timeout: 1_500_000 });
    check(code === 0, `${program} ${words.join(' ')}: ${stdout}${stderr}`);
    return stdout;
}
const up = async (...words) => JSON.parse(await succeed(join(ROOT, 'scripts/up'), '--json', ...words));
const allRun = (preset) => JSON.parse(readFileSync(join(dir, 'fleet.json'))).nodes
    .every((node) => readlinkSync(`/proc/${node.process.pid}/exe`).includes(`/${preset}/bin/otento`));

await suite('the first run of scripts/up', async () => {
    teardown(async () => {
        await run(join(ROOT, 'scripts/up'), ['--down', '--dir', dir], { timeout: 120_000 });
        rmSync(dir, { recursive: true, force: true });
    });

    let head;
    step('a cluster starts on the draft programs and mines blocks', async () => {
        const { balancer, nodes } = await up('--draft', '--any-ports');
        check(nodes.length === 3 && allRun('draft'), 'three nodes run the draft');
        await succeed(process.execPath, join(ROOT, 'examples/first-light/first-light.mjs'), '--transfers', '100');
        head = await call(balancer, 'eth_getBlockByNumber', ['latest', false]);
        check(Number(head.number) > 0, 'the draft nodes mine blocks');
    });

    step('the next run switches every node to the optimized program and keeps the chain', async () => {
        const after = await up();
        check(allRun('release'), 'the next start gives every node the optimized program');
        for (const node of after.nodes) {
            check(readlinkSync(`/proc/${node.pid}/exe`).includes('/release/'),
                `the output has the new process ID of ${node.name}`);
            check((await call(node.rpc, 'eth_getBlockByNumber', [head.number, false])).hash === head.hash,
                `${node.name} has kept the chain`);
        }
    });
});
