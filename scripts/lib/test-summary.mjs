// Reads ctest's JUnit reports, names the tests that were skipped or failed, and prints one line of counts.
// Exits with 1 if a test failed or none ran.
// usage: test-summary.mjs REPORT.xml…
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';

/** @typedef {{ name: string, sanitized: boolean, outcome: 'passed' | 'failed' | 'skipped', output: string }} TestResult */

/** @type {Record<string, string>} */
const ENTITIES = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };

/**
 * Returns the results in one report. ctest also marks a test as skipped when its program is missing; that counts as a failure.
 * @param {string} file
 * @returns {TestResult[]}
 */
function readReport(file) {
    const cases = readFileSync(file, 'utf8').matchAll(/<testcase name="([^"]*)"[^>]* status="(\w+)"(.*?)<\/testcase>/gs);
    return [...cases].map(([, name, status, body]) => ({
        name,
        sanitized: basename(file) === 'sanitizers.xml',
        outcome: status === 'run' ? 'passed' : body.includes('<skipped message="SKIP_') ? 'skipped' : 'failed',
        output: (/<system-out>(.*)<\/system-out>/s.exec(body)?.[1] ?? '').replace(/&(\w+);/g, (all, key) => ENTITIES[key] ?? all),
    }));
}

/**
 * Returns the reason that a skipped test printed: in a "skipped:" line, in GoogleTest's format, or in its last line.
 * @param {string} output
 */
function skipReason(output) {
    return /^skipped: (.*)|: Skipped\n(.+)/m.exec(output)?.slice(1).join('') ?? output.trim().split('\n').at(-1);
}

const results = process.argv.slice(2).flatMap(readReport);
const [passed, failed, skipped] = ['passed', 'failed', 'skipped']
    .map((outcome) => results.filter((result) => result.outcome === outcome));
console.log();
for (const { name, sanitized, output } of skipped) console.log(`SKIPPED ${name}${sanitized ? ' (with sanitizers)' : ''}: ${skipReason(output)}`);
if (skipped.length > 0) console.log('Tests that lack an archive or a vector file need OTENTO_VECTORS: see docs/internals/test-vectors.md.');
for (const { name, sanitized } of failed) console.log(`FAILED ${name}: run it again with scripts/test${sanitized ? ' asan-ubsan' : ''} -- -R '^${name}$'`);
console.log(`${passed.length} passed, ${failed.length} failed, ${skipped.length} skipped`);
process.exitCode = failed.length > 0 || results.length === 0 ? 1 : 0;
