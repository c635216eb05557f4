// Helpers shared by the benchmarks of running nodes.
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';

export function percentile(values, p) {
    const sorted = [...values].sort((a, b) => a - b);
    return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * p / 100))];
}

/// Runs a program and resolves to its standard output. Rejects if the program fails.
export const run = (program, words) => new Promise((done, fail) => execFile(program, words, { maxBuffer: 1 << 24 },
    (error, stdout, stderr) => error ? fail(new Error(stderr || error.message)) : done(stdout)));

export const residentMb = (pid) => Number(readFileSync(`/proc/${pid}/status`, 'utf8').match(/VmRSS:\s+(\d+)/)[1]) / 1024;
