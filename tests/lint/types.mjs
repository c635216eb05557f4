// Type-checks the scripts with tsc --checkJs. Ignores findings in the untyped test helpers that the benchmarks import.
import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';

const PROJECTS = [{ path: 'tests/lint' }, { path: 'tests/faults' }, { path: 'tests/lint/tsconfig.tools.json', except: 'tests/e2e/' }];
const tsc = join(import.meta.dirname, 'node_modules/typescript/bin/tsc');

for (const { path, except } of PROJECTS) {
    const { status, stdout, stderr } = spawnSync(process.execPath, [tsc, '--pretty', 'false', '-p', path],
        { cwd: resolve(import.meta.dirname, '../..'), encoding: 'utf8' });
    const all = stdout.split(/\n(?=\S)/).filter((finding) => finding.trim());
    const findings = all.filter((finding) => !except || !finding.startsWith(except));
    console.log([...findings, `${stderr}${path}: ${findings.length} findings`].join('\n'));
    if (findings.length > 0 || (status !== 0 && all.length === 0)) process.exitCode = 1;
}
