// First inputs for fuzz_tlog: one valid text of each transparency-log format.
import { Signer, checkpointText } from '../e2e/support/attest/tlog-reference.mjs';

/** @returns {string[]} */
export function tlogSeeds() {
    const origin = `ledger.example/${'ab'.repeat(32)}/0`;
    const log = new Signer(origin, 1, Buffer.alloc(32, 1));
    const member = new Signer(`${origin}/member/1`, 4, Buffer.alloc(32, 2));
    const checkpoint = checkpointText(origin, [Buffer.alloc(32), Buffer.alloc(32, 1)]);
    const signature = log.sign(checkpoint);
    const note = `${checkpoint}\n${signature}`;
    return [origin, checkpoint, signature, note, log.verifierKey, log.signerKey,
        `log ${log.verifierKey}\n# Members\nwitness m1 ${member.verifierKey} https://a.example\ngroup g 1 m1\nquorum g\n`,
        `c2sp.org/tlog-proof@v1\nextra e30=\nindex 1\n${Buffer.alloc(32).toString('base64')}\n\n${note}`];
}
