// Compares a node's bn254 precompiles with gnark-crypto on seeded random and edge inputs (docs/internals/test-vectors.md).
// usage: bn254.mjs [--otento PATH] [--seed N] [--full]
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { ROOT, parseOptions, run } from '../e2e/support/lib.mjs';

const options = parseOptions({ seed: 1, full: false });
// The helpers parse the command line too, and know only --otento.
process.argv.splice(2, Infinity, '--otento', options.otento);
const { Workspace } = await import('../cases/helpers.mjs');

const COUNTS = options.full ? { add: 100_000, mul: 100_000, pairing: 1_000 } : { add: 2_000, mul: 2_000, pairing: 100 };
const ADDRESSES = { add: 6, mul: 7, pairing: 8 };
const BATCH_SIZE = 200;

/** Builds the Go program that prints the test cases, and returns its path. */
async function buildGenerator(directory) {
    const program = join(directory, 'bn254-cases');
    const built = await run('go', ['build', '-mod=readonly', '-buildvcs=false', '-o', program, '.'],
        { cwd: join(ROOT, 'tests/conformance/bn254'), timeout: 900_000, env: { ...process.env, CGO_ENABLED: '0' } });
    assert.notEqual(built.code, 'ENOENT', 'this test needs Go: install the Debian package golang-go');
    assert.equal(built.code, 0, built.stderr);
    return program;
}

/** Yields the test cases of one precompile in batches. */
async function* generateBatches(t, program, precompile) {
    const child = spawn(program, ['-seed', `${options.seed}`, `-${precompile}`, `${COUNTS[precompile]}`],
        { stdio: ['ignore', 'pipe', 'inherit'] });
    t.after(() => child.kill());
    let batch = [];
    for await (const line of createInterface({ input: child.stdout })) {
        if (batch.push(JSON.parse(line)) < BATCH_SIZE) continue;
        yield batch;
        batch = [];
    }
    if (batch.length > 0) yield batch;
}

/** Calls the precompile with each input. Returns the outputs, with null where the precompile rejected the input. */
async function callPrecompile(node, precompile, batch) {
    const to = `0x${ADDRESSES[precompile].toString(16).padStart(40, '0')}`;
    const requests = batch.map(({ input }, id) =>
        ({ jsonrpc: '2.0', id, method: 'eth_call', params: [{ to, data: input, gas: '0x100000' }, 'latest'] }));
    const response = await fetch(node.url, { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(requests) });
    return (await response.json()).sort((a, b) => a.id - b.id).map(({ result, error }) => {
        // Any other error, such as an overloaded node, must not count as a rejection.
        if (error) assert.match(error.message, /precompile/);
        return error ? null : result;
    });
}

/** Returns the class of an expected output, for the summary. */
function outcomeOf(precompile, output) {
    if (output === null) return 'rejected';
    if (precompile === 'pairing') return BigInt(output) === 1n ? 'true' : 'false';
    return BigInt(output) === 0n ? 'infinity' : 'point';
}

test(`the bn254 precompiles agree with gnark-crypto (seed ${options.seed})`, async (suite) => {
    const workspace = new Workspace(suite);
    const program = await buildGenerator(workspace.dir);
    const node = await workspace.startSingleNode();
    for (const precompile of Object.keys(COUNTS)) {
        await suite.test(precompile, async (t) => {
            const outcomes = {};
            let count = 0;
            for await (const batch of generateBatches(t, program, precompile)) {
                const outputs = await callPrecompile(node, precompile, batch);
                batch.forEach(({ input, output }, i) => {
                    assert.equal(outputs[i], output, `case ${count} of seed ${options.seed}: input ${input}: Otento ${outputs[i]}, gnark-crypto ${output}`);
                    const outcome = outcomeOf(precompile, output);
                    outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
                    count++;
                });
            }
            assert.equal(count, COUNTS[precompile], 'the generator ended early');
            assert.equal(Object.keys(outcomes).length, 3, 'the cases must cover all three outcomes');
            t.diagnostic(`${count} cases agree: ${JSON.stringify(outcomes)}`);
        });
    }
});
