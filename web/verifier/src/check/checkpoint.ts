// Parses a signed checkpoint and checks it against a policy.
// Source: c2sp.org/signed-note, c2sp.org/tlog-checkpoint and c2sp.org/tlog-cosignature.
import { bytesToBigInt, bytesToHex } from '@ethereumjs/util';
import { ed25519 } from '@noble/curves/ed25519.js';
import { fromBase64, fromDecimal, utf8 } from './encoding';
import { shortfallOf, type Key, type Policy } from './policy';
import { Rejection } from './rejection';

const SIGNATURES_MAX = 100;
const KEY_ID_BYTES = 4;
const TIME_BYTES = 8;
const SIGNATURE_BYTES = 64;
const HASH_BYTES = 32;
/** How far a witness's clock may be ahead of the user's clock. */
export const CLOCK_SKEW_MAX_S = 300;

interface Signature {
    name: string;
    keyId: string;
    bytes: Uint8Array;
}

export interface Checkpoint {
    origin: string;
    size: bigint;
    root: Uint8Array;
    /** The signed text, with its final newline. */
    text: string;
    signatures: Signature[];
}

/** A witness of the policy, and the time in Unix seconds of its cosignature. The time is null if it did not sign. */
export interface Witness {
    name: string;
    keyName: string;
    timeS: number | null;
    /** True if the key's name is that of a member of the ledger's own cluster. */
    isMember: boolean;
}

/** The current time, and the maximum age of the cosignatures that count. A null age means no limit. */
export interface Freshness {
    nowS: number;
    ageMaxS: number | null;
}

function parseSignature(text: string, line: number): Signature {
    const [, name, encoded] = /^\u2014 ([^+\s]+) (\S+)$/.exec(text) ?? [];
    const bytes = fromBase64(encoded ?? '');
    if (!name || !bytes || bytes.length <= KEY_ID_BYTES) {
        throw new Rejection('checkpoint_syntax', { line });
    }
    return { name, keyId: bytesToHex(bytes.subarray(0, KEY_ID_BYTES)), bytes: bytes.subarray(KEY_ID_BYTES) };
}

/** Parses the lines of a signed checkpoint. `first` is the number of its first line in the file. */
export function parseCheckpoint(lines: string[], first: number): Checkpoint {
    const [origin, sizeText, rootText] = lines;
    const size = fromDecimal(sizeText ?? '');
    const root = fromBase64(rootText ?? '');
    const invalid = (index: number) => new Rejection('checkpoint_syntax', { line: first + index });
    if (!origin || size === null || root?.length !== HASH_BYTES) {
        throw invalid(!origin ? 0 : size === null ? 1 : 2);
    }
    const control = lines.findIndex((line) => /[\u0000-\u001f]/.test(line));
    if (control >= 0) {
        throw invalid(control);
    }
    // Otento's checkpoints have no extension lines.
    if (lines[3] !== '') {
        throw invalid(3);
    }
    if (lines.length > 4 + SIGNATURES_MAX) {
        throw invalid(4 + SIGNATURES_MAX);
    }
    const signatures = lines.slice(4).map((text, i) => parseSignature(text, first + 4 + i));
    return { origin, size, root, text: `${origin}\n${sizeText}\n${rootText}\n`, signatures };
}

const signaturesBy = (key: Key, checkpoint: Checkpoint) =>
    checkpoint.signatures.filter(({ name, keyId }) => name === key.name && keyId === key.id).map(({ bytes }) => bytes);

function checkSignature(key: Key, message: string, signature: Uint8Array): void {
    const isValid =
        signature.length === SIGNATURE_BYTES &&
        ed25519.verify(signature, utf8(message), key.publicKey, { zip215: false });
    if (!isValid) {
        throw new Rejection('bad_signature', { name: key.name });
    }
}

function checkLogSignature(checkpoint: Checkpoint, policy: Policy): void {
    const logs = policy.logs.filter(({ name }) => name === checkpoint.origin);
    if (logs.length === 0) {
        throw new Rejection('unknown_log', { origin: checkpoint.origin });
    }
    const signed = logs.flatMap((key) => signaturesBy(key, checkpoint).map((signature) => ({ key, signature })));
    if (signed.length === 0) {
        throw new Rejection('log_signature_missing');
    }
    for (const { key, signature } of signed) {
        checkSignature(key, checkpoint.text, signature);
    }
}

/** Returns the time of the newest cosignature by `key`, or null if there is none. Throws if one is invalid. */
function cosignatureTime(key: Key, checkpoint: Checkpoint): number | null {
    const times = signaturesBy(key, checkpoint).map((bytes) => {
        const time = bytesToBigInt(bytes.subarray(0, TIME_BYTES));
        checkSignature(key, `cosignature/v1\ntime ${time}\n${checkpoint.text}`, bytes.subarray(TIME_BYTES));
        return Number(time);
    });
    return times.length > 0 ? Math.max(...times) : null;
}

/**
 * Checks the log's signature and the quorum, and returns the policy's witnesses. It ignores signatures by unknown keys.
 * With a maximum age, the cosignatures that are recent enough must satisfy the quorum on their own.
 */
export function verifyCheckpoint(checkpoint: Checkpoint, policy: Policy, { nowS, ageMaxS }: Freshness): Witness[] {
    checkLogSignature(checkpoint, policy);
    const witnesses = [...policy.witnesses].map(([name, key]) => ({
        name,
        keyName: key.name,
        timeS: cosignatureTime(key, checkpoint),
        isMember: key.name.startsWith(`${checkpoint.origin}/member/`),
    }));
    const shortfall = (earliestS: number, latestS: number) =>
        shortfallOf(
            policy,
            witnesses
                .filter(({ timeS }) => timeS !== null && timeS >= earliestS && timeS <= latestS)
                .map(({ name }) => name),
        );
    const missing = shortfall(0, Infinity);
    if (missing) {
        throw new Rejection('quorum_not_met', { ...missing });
    }
    if (ageMaxS !== null) {
        const old = shortfall(nowS - ageMaxS, Infinity);
        const late = old ?? shortfall(nowS - ageMaxS, nowS + CLOCK_SKEW_MAX_S);
        if (late) {
            throw new Rejection(old ? 'too_old' : 'future_time', { name: late.name });
        }
    }
    return witnesses;
}
