// Runs system programs such as ip, nft and mount.
import { execFileSync } from 'node:child_process';

/**
 * Runs a program and returns its standard output. Throws with its error output if it fails.
 * @param {string[]} args
 * @param {string} [input]
 */
export function run(args, input = '') {
    return execFileSync(args[0], args.slice(1), { input, stdio: ['pipe', 'pipe', 'pipe'], maxBuffer: 1 << 26 })
        .toString();
}
