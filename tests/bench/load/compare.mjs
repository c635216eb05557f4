// Measures two builds in interleaved pairs on one machine, and prints each pair's ratio: this build divided by the other.
// With --together, both builds of a pair run at once. They then share the cores, so the rates are halved, but other load on the host
// affects both equally and the ratios vary less.
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { ROOT, parseOptions } from '../../e2e/support/lib.mjs';

const options = parseOptions({ other: '', rev: '', pairs: 3, count: 10_000, senders: 5000, kills: 5, latencySeconds: 20, together: false });
/** @type {[string, string, number][]} Name, field, and 1 where more is better. */
const FIGURES = [
    ['native transfers/s', 'native', 1], ['ERC-20 transfers/s', 'erc20', 1], ['send to receipt p50, ms', 'latencyP50', -1],
    ['CPU per native transfer, µs', 'nativeCpuUs', -1], ['CPU per ERC-20 transfer, µs', 'erc20CpuUs', -1],
    ['send to receipt p99, ms', 'latencyP99', -1], ['fail-over p50, ms', 'failoverP50', -1], ['memory after the load, MB', 'loadedMb', -1],
];
const LOAD = join(ROOT, 'build/release/bin/otento-load');

/** @type {(otento: string) => Promise<Record<string, number>>} */
const measure = (otento) => new Promise((done, fail) => {
    const child = execFile(process.execPath, [join(ROOT, 'tests/bench/load/cluster.mjs'), '--otento', otento, '--load', LOAD, '--json', '--idleSeconds', '1',
        '--count', String(options.count), '--senders', String(options.senders), '--kills', String(options.kills), '--latencySeconds', String(options.latencySeconds)],
    (error, stdout) => error ? fail(error) : done(JSON.parse(stdout)));
    child.stderr?.pipe(process.stderr);
});
/** @type {(values: number[]) => number} */
function median(values) {
    const sorted = [...values].sort((a, b) => a - b);
    return (sorted[Math.floor((sorted.length - 1) / 2)] + sorted[Math.floor(sorted.length / 2)]) / 2;
}

const pairs = [];
for (let i = 0; i < options.pairs; i++) {
    console.error(`pair ${i + 1} of ${options.pairs}`);
    const order = i % 2 === 0 ? [options.other, options.otento] : [options.otento, options.other];  // The order alternates.
    const measured = new Map();
    if (options.together) {
        await Promise.all(order.map(async (otento) => measured.set(otento, await measure(otento))));
    } else {
        for (const otento of order) measured.set(otento, await measure(otento));
    }
    pairs.push([measured.get(options.other), measured.get(options.otento)]);
}
console.log(`\n| figure | ${options.rev} | this | ratio, pair by pair | median |\n|---|---|---|---|---|`);
for (const [name, field, better] of FIGURES) {
    const ratios = pairs.map(([other, ours]) => ours[field] / other[field]);
    // A difference counts only if all pairs show it.
    const word = ratios.every((ratio) => ratio > 1.03) ? ['worse', 'better'] : ratios.every((ratio) => ratio < 0.97) ? ['better', 'worse'] : ['alike', 'alike'];
    /** @type {(side: number) => string} */
    const value = (side) => median(pairs.map((pair) => pair[side][field])).toFixed(field.endsWith('P50') ? 1 : 0);
    console.log(`| ${name} | ${value(0)} | ${value(1)} | ${ratios.map((ratio) => ratio.toFixed(2)).join(' ')} | ${median(ratios).toFixed(2)}, ${word[better > 0 ? 1 : 0]} |`);
}
process.exit(0);
