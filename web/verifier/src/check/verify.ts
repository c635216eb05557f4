// Checks a proof against a policy, from the signatures down to one transaction or balance.
import { bytesToHex } from '@ethereumjs/util';
import { accountFacts, type AccountFacts, type TokenFacts } from './account';
import { verifyCheckpoint, type Freshness, type Witness } from './checkpoint';
import { parseEvidence } from './evidence';
import { decodeHeader } from './ledger';
import { parsePolicy, shortfallOf } from './policy';
import { includes, parseProof } from './proof';
import { Rejection } from './rejection';
import { transactionFacts, type TransactionFacts } from './transaction';

/** What a valid proof establishes. Every value is derived from signed or hashed data. */
export interface Verified {
    subject: TransactionFacts | AccountFacts | TokenFacts;
    block: { number: bigint; hash: string; timeMs: number | null };
    origin: string;
    /** The number of the last block that the checkpoint covers. */
    lastBlock: bigint;
    witnesses: Witness[];
    /** True if a witness cosigned that is not a member of the ledger's cluster. */
    hasOutsideWitness: boolean;
    /** True if the quorum's cosignatures had to be younger than a maximum age. */
    isAgeChecked: boolean;
}

/** Returns the facts that the proof establishes under the policy. Throws a Rejection if it establishes none. */
export async function verify(proofText: string, policyText: string, freshness: Freshness): Promise<Verified> {
    const proof = parseProof(proofText);
    const policy = parsePolicy(policyText);
    const witnesses = verifyCheckpoint(proof.checkpoint, policy, freshness);
    const evidence = parseEvidence(proof.extra);
    const header = decodeHeader(evidence.header);
    if (header.number !== proof.index) {
        throw new Rejection('wrong_block', { number: header.number, index: proof.index });
    }
    if (!includes(proof, header.hash)) {
        throw new Rejection('not_included', { number: header.number });
    }
    return {
        subject: await ('account' in evidence
            ? accountFacts(header, evidence.account)
            : transactionFacts(header, evidence.transaction)),
        block: { number: header.number, hash: bytesToHex(header.hash), timeMs: header.timeMs },
        origin: proof.checkpoint.origin,
        lastBlock: proof.checkpoint.size - 1n,
        witnesses,
        hasOutsideWitness: witnesses.some(({ timeS, isMember }) => timeS !== null && !isMember),
        isAgeChecked: freshness.ageMaxS !== null && shortfallOf(policy, []) !== null,
    };
}
