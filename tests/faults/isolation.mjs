// Starts runs in their own network, mount and process namespaces, so that nothing of a run outlives it.
import { spawn, spawnSync } from 'node:child_process';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';

/** The exit code that ctest counts as skipped. */
export const CANNOT_RUN = 77;

const NAMESPACES = ['unshare', '--net', '--mount', '--propagation', 'private', '--pid', '--fork', '--kill-child',
    '--mount-proc'];
const TOOLS = ['unshare', 'nsenter', 'ip', 'nft', 'mount', 'cc', 'faketime'];

const children = new Set();

/**
 * Returns why this machine cannot start a run, or an empty string if it can.
 * @param {string[]} [otherTools]  Further programs that the runs need.
 */
export function findMissingRequirement(otherTools = []) {
    const missing = [...TOOLS, ...otherTools].filter((tool) =>
        spawnSync('sh', ['-c', `command -v ${tool}`]).status !== 0);
    if (missing.length > 0) return `${missing.join(', ')} not installed; run scripts/setup --tests`;
    const { status, stderr } = spawnSync(NAMESPACES[0], [...NAMESPACES.slice(1), 'ip', 'link', 'set', 'lo', 'up']);
    return status === 0 ? '' : `creating a network namespace failed; run as root, outside a container (${String(stderr).trim()})`;
}

/**
 * Empties the run's folder and runs a script with `run` as its JSON argument.
 * @param {string} script
 * @param {{ folder: string }} run
 * @param {boolean} toTerminal  If false, the output goes to output.log in the folder.
 * @returns {Promise<any>}  The content of the result.json that the script wrote, or null if there is none.
 */
export async function runIsolated(script, run, toTerminal) {
    rmSync(run.folder, { recursive: true, force: true });
    mkdirSync(run.folder, { recursive: true });
    const output = toTerminal ? 'inherit' : openSync(join(run.folder, 'output.log'), 'w');
    const child = spawn(NAMESPACES[0], [...NAMESPACES.slice(1), process.execPath, script, JSON.stringify(run)],
        { stdio: ['pipe', output, output] });
    if (typeof output === 'number') closeSync(output);
    children.add(child);
    await new Promise((done) => { child.on('exit', done); });
    children.delete(child);
    const path = join(run.folder, 'result.json');
    return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : null;
}

/** Ends all runs. A run exits when its standard input closes. */
export function endRuns() {
    for (const child of children) child.stdin.end();
}

/** Deletes everything in a run's folder except logs and JSON files. @param {string} folder */
export function deleteData(folder) {
    for (const name of readdirSync(folder)) {
        if (!/\.(log|json)$/.test(name)) rmSync(join(folder, name), { recursive: true });
    }
}
