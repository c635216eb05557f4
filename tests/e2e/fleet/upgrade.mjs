// A failed upgrade is rolled back and reports its cause, also when the fleet's host is killed meanwhile.
import assert from 'node:assert/strict';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { TestFleet, assertAllRun, otento } from '../support/fleet/harness.mjs';
import { until } from '../support/lib.mjs';

const HANG = 'echo "loading forever"; exec sleep 600';
const pids = ({ nodes }) => nodes.map((node) => node.pid);

it('rolls back and reports the cause', async (t) => {
    const fleet = new TestFleet(t);
    await fleet.up();
    const failUpgrade = async (program, ...words) => {
        const error = await fleet.fail('upgrade', '--binary', program, '--wait', ...words);
        assertAllRun(await fleet.status(), otento);
        return error;
    };

    await t.test('a program that exits at start', async () => {
        const before = pids(await fleet.status());
        const error = await failUpgrade(fleet.program('exits', 'echo first; echo second >&2; exit 70'));
        assert.match(error, /was rolled back to .*: node\d exited with code 70; its log ends with: first \| second$/);
        assert.equal(pids(await fleet.status()).filter((pid) => before.includes(pid)).length, 2, 'two nodes were never stopped');
    });
    await t.test('a program that crashes silently', async () => {
        assert.match(await failUpgrade(fleet.program('crashes', 'ulimit -c 0; kill -SEGV $$')), /signal 11 \(SIGSEGV\); it logged nothing$/);
    });
    await t.test('a program that never becomes ready', async () => {
        assert.match(await failUpgrade(fleet.program('hangs', HANG), '--timeout', '1'), /was not ready within 1 s .*loading forever$/);
    });
    await t.test('a failure at the second node', async () => {
        const error = await failUpgrade(fleet.program('once', `mkdir "${fleet.dir}/started" || exit 71`));
        assert.match(error, /exited with code 71/);
    });
    await t.test('a working program afterwards', async () => {
        const program = fleet.program('works', ':');
        assertAllRun(await fleet.succeed('upgrade', '--binary', program, '--wait'), program);
    });
});

it('survives restarts of nodes and of the host during an upgrade and its rollback', async (t) => {
    const fleet = new TestFleet(t);
    // The old program waits while the file `hold` exists, and the new one until the file `crash` exists.
    const [hold, crash, started] = ['hold', 'crash', 'started'].map((name) => join(fleet.dir, name));
    const old = fleet.program('old', `while [ -e "${hold}" ]; do sleep 0.1; done`);
    const bad = fleet.program('bad', `touch "${started}"; while [ ! -e "${crash}" ]; do sleep 0.1; done; echo broken; exit 72`);
    await fleet.up('--binary', old);
    await fleet.succeed('upgrade', '--binary', bad, '--timeout', '600');
    await until('the new program has started', () => existsSync(started));

    const bystander = (await fleet.status()).nodes.find((node) => node.binary === old);
    process.kill(bystander.pid, 'SIGKILL');
    const restarted = await until('the killed node runs again', async () => (await fleet.status()).nodes
        .find((node) => node.name === bystander.name && node.pid && node.pid !== bystander.pid));
    assert.equal(restarted.binary, old);

    await fleet.killHost();
    writeFileSync(hold, '');
    writeFileSync(crash, '');
    const firstUp = fleet.run('up');
    await until('the rollback has begun', async () => (await fleet.status()).upgrade.state === 'rollingBack');
    await fleet.killHost();
    assert.match((await firstUp).stderr, /the fleet's host process exited/);
    rmSync(hold);
    const status = await fleet.succeed('up');
    assertAllRun(status, old);
    assert.equal(status.upgrade.state, 'rolledBack');
    assert.match(status.upgrade.error, /exited with code 72; its log ends with: broken$/);
});

it('rolls back the upgrade of a stopped fleet at its next start', async (t) => {
    const fleet = new TestFleet(t);
    await fleet.up();
    await fleet.succeed('down');
    await fleet.succeed('upgrade', '--binary', fleet.program('exits', 'exit 70'));
    const status = await fleet.succeed('up');
    assertAllRun(status, otento);
    assert.match(status.upgrade.error, /exited with code 70/);
});
