// Checks the Go and Python code of the client tests and examples with gofmt, go vet and ruff. scripts/setup compiles the
// Java code with -Xlint -Werror.
import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';

const ROOT = resolve(import.meta.dirname, '../..');
const CLIENTS = join(ROOT, 'build/tools/clients');
const FOLDERS = ['examples/clients', 'tests/e2e/languages'];
const RUFF_OPTIONS = ['--quiet', '--isolated', '--no-cache', '--line-length', '120', '--target-version', 'py311'];
const env = { ...process.env, CGO_ENABLED: '0', PATH: `${join(ROOT, 'build/tools/go/bin')}:${process.env.PATH}` };

/**
 * Runs a checker, which must succeed without any output.
 * @param {string} program
 * @param {string[]} words
 */
function lint(program, words, cwd = ROOT) {
    const { status, error, stdout, stderr } = spawnSync(program, words, { cwd, env, encoding: 'utf8' });
    const findings = error ? `${error.message}; run scripts/setup --all-tests` : stdout + stderr;
    const passed = status === 0 && findings === '';
    console.log(`${program} ${words[0]}: ${passed ? 'no findings' : `failed\n${findings}`}`);
    if (!passed) process.exitCode = 1;
}

lint('gofmt', ['-d', ...FOLDERS, 'tests/e2e/attest']);
// The code compiles only together with the generated bindings, so go vet reads the copy that scripts/setup has built.
lint('go', ['vet', './...'], join(CLIENTS, 'go/module'));
lint(join(CLIENTS, 'python/bin/ruff'), ['check', ...RUFF_OPTIONS, '--select', 'B,E,F,I,UP,W', ...FOLDERS]);
lint(join(CLIENTS, 'python/bin/ruff'), ['format', '--diff', ...RUFF_OPTIONS, ...FOLDERS]);
