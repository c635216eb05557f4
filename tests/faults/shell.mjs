// Runs system programs such as ip, nft and mount.
import { execFileSync } from 'node:child_process';

/**
 * Runs a program and returns its standard output. Throws with its error output if it fails.
 * @param {string[]} words
 * @param {string} [input]
 */
export function run(words, input = '') {
    return execFileSync(words[0], words.slice(1), { input, stdio: ['pipe', 'pipe', 'pipe'], maxBuffer: 1 << 26 }).toString();
}
