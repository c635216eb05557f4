// Turns the two inputs into the outcome that the page shows.
import { Rejection } from './check/rejection';
import { verify, type Verified } from './check/verify';
import type { Input } from './inputs';

export type Outcome =
    | { state: 'waiting'; message: 'needBoth' | 'needProof' | 'needPolicy' | 'checking' }
    | { state: 'valid'; verified: Verified }
    /** `invalid` is a verdict on the proof. `unusable` means that the page has no verdict. */
    | { state: 'invalid' | 'unusable'; rejection: Rejection; fileName: string | null }
    | { state: 'internal'; error: string };

const NO_VERDICT = /^(file_|policy_|proof_is_policy|proof_format|evidence_version|transaction_type)/;

export async function outcomeOf(proof: Input | null, policy: Input | null, ageMaxS: number | null): Promise<Outcome> {
    for (const input of [proof, policy]) {
        if (input?.rejection) {
            return { state: 'unusable', rejection: input.rejection, fileName: input.fileName };
        }
    }
    if (!proof || !policy) {
        return { state: 'waiting', message: proof ? 'needPolicy' : policy ? 'needProof' : 'needBoth' };
    }
    try {
        const verified = await verify(proof.text, policy.text, { nowS: Date.now() / 1000, ageMaxS });
        return { state: 'valid', verified };
    } catch (error) {
        if (error instanceof Rejection) {
            return { state: NO_VERDICT.test(error.code) ? 'unusable' : 'invalid', rejection: error, fileName: null };
        }
        return { state: 'internal', error: String(error) };
    }
}
