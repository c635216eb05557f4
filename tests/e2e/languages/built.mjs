// Locates the programs that scripts/setup builds for the tests of web3.py, web3j and go-ethereum.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { check, ROOT, run } from '../support/lib.mjs';

const BUILT = join(ROOT, 'build/tools/clients');
const TIMEOUT_MS = 240_000;

/** Returns the path of a file in build/tools/clients. Throws if it is missing or was built from other sources. */
export function built(path) {
    const remedy = 'run scripts/setup --all-tests';
    const part = join(BUILT, path.split('/')[0]);
    check(existsSync(join(part, '.otento-sources')), `${part} is installed; ${remedy}`);
    for (const source of readFileSync(join(part, '.otento-sources'), 'utf8').trim().split('\n')) {
        check(readFileSync(join(ROOT, source)).equals(readFileSync(join(part, 'sources', source))),
            `${part} was built from the current ${source}; ${remedy}`);
    }
    return join(BUILT, path);
}

export const python = (...words) => [built('python/bin/python'), ...words];

/** The options suit a program that runs for only a few seconds. */
export const java = (name) => ['java', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-cp',
    `${built('java/classes')}:${built('java/lib')}/*`, name];

/** Runs a client program in the folder `cwd` with more environment variables. Returns its output, or throws if it fails. */
export async function runClient([program, ...words], cwd, variables) {
    const { code, stdout, stderr } = await run(program, words,
        { cwd, timeout: TIMEOUT_MS, env: { ...process.env, ...variables } });
    check(code === 0, `${program} succeeds, but its result is ${code}:\n${stdout}\n${stderr}`);
    return stdout + stderr;
}
