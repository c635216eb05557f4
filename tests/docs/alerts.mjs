// Checks the Prometheus alert rules: their syntax and unit tests with promtool, and their metric names against a real cluster.
// promtool is taken from build/tools/bin, where scripts/setup puts it, or from the PATH.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { describe, it } from 'node:test';
import { Cluster, ROOT, parseOptions, run } from '../e2e/support/lib.mjs';

const options = parseOptions({});
const folder = join(ROOT, 'deploy/prometheus');
const read = (path) => readFileSync(join(ROOT, path), 'utf8');
const rules = read('deploy/prometheus/alerts.yml');
const alertsIn = (text, pattern) => [...new Set([...text.matchAll(pattern)].map((match) => match[1]))].sort();

async function promtool(...words) {
    const env = { ...process.env, PATH: join(ROOT, 'build/tools/bin') + delimiter + process.env.PATH };
    const { code, stdout, stderr } = await run('promtool', words, { cwd: folder, env });
    assert.notEqual(code, 'ENOENT', 'promtool is not installed: run scripts/setup --all-tests');
    assert.equal(code, 0, stdout + stderr);
}

describe('alert rules', () => {
    it('are valid', () => promtool('check', 'rules', 'alerts.yml'));

    it('fire when their unit tests expect it', () => promtool('test', 'rules', 'alerts_test.yml'));

    it('each have a unit test and a row in the manual', () => {
        const alerts = alertsIn(rules, /- alert: (\w+)/g);
        assert.deepEqual(alertsIn(read('deploy/prometheus/alerts_test.yml'), /alertname: (\w+)/g), alerts);
        assert.deepEqual(alertsIn(read('docs/how-to/monitor.md'), /^\| `(Otento\w+)` \|/gm), alerts);
    });

    it('use only metrics that a node exports', async (t) => {
        const cluster = await Cluster.start({ otento: options.otento, nodes: 3 });
        t.after(() => cluster.stop({ keep: false }));
        await cluster.waitForLeader();
        // tests/e2e/attest/tampering.mjs checks the last group against a publisher.
        const used = new Set(rules.split('- name: otento-publisher')[0].match(/\botento_\w+/g));
        assert.ok(used.size > 0);
        for (const node of cluster.nodes) {
            const exported = new Set((await (await fetch(`${node.rpc}/metrics`)).text()).match(/^otento_\w+/gm));
            assert.deepEqual([...used].filter((name) => !exported.has(name)), [], `metrics that ${node.name} lacks`);
        }
    });
});
