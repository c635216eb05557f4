// Runs `otento bench block` for native and ERC-20 transfers at two state sizes, and prints a table of medians.
// Run it with `scripts/bench engine`.
import { parseOptions } from '../e2e/support/lib.mjs';
import { percentile, run } from './load/measure.mjs';

const options = parseOptions({ rounds: 3, blocks: 100 });
const STAGES = ['recover', 'execute', 'root', 'persist'];
/** @type {(...words: string[]) => Promise<any>} */
const bench = async (...words) => JSON.parse(await run(options.otento, ['bench', ...words]));

const rows = [];
for (const accounts of [100_000, 1_000_000]) {
    for (const kind of ['native', 'erc20']) {
        /** @type {number[][]} */
        const rounds = [];
        for (let i = 1; i <= options.rounds; i++) {
            console.error(`${kind}, ${accounts} accounts, round ${i} of ${options.rounds}`);
            const result = await bench('block', '--kind', kind, '--accounts', String(accounts), '--count', String(options.blocks), '--txs', '1000', '--json');
            rounds.push([...STAGES.map((stage) => result.stages[stage]), result.cpu_us_per_tx, (await bench('calibrate')).libsecp256k1_recover_cpu_us]);
        }
        const medians = rounds[0].map((_, column) => percentile(rounds.map((round) => round[column]), 50).toFixed(1));
        rows.push(`| ${kind} | ${accounts} | ${medians.join(' | ')} |`);
    }
}
console.log(`\n| CPU µs per transfer | accounts | ${STAGES.join(' | ')} | total | calibration |\n|${'---|'.repeat(STAGES.length + 4)}\n${rows.join('\n')}`);
