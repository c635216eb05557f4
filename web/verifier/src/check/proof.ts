// Parses a proof file (c2sp.org/tlog-proof) and checks its inclusion path.
import { concatBytes, equalsBytes } from '@ethereumjs/util';
import { sha256 } from '@noble/hashes/sha2.js';
import { parseCheckpoint, type Checkpoint } from './checkpoint';
import { fromBase64, fromDecimal, linesOf } from './encoding';
import { Rejection } from './rejection';

const FORMAT = 'c2sp.org/tlog-proof@v1';
/** A tree with fewer than 2^64 entries has no longer path. */
const PATH_MAX = 64;
const HASH_BYTES = 32;

export interface Proof {
    /** The unauthenticated data of the line `extra`, or null if there is no such line. */
    extra: Uint8Array | null;
    index: bigint;
    path: Uint8Array[];
    checkpoint: Checkpoint;
}

/** Parses a proof file. Throws a Rejection that names the first invalid line. */
export function parseProof(text: string): Proof {
    const lines = linesOf(text);
    if (lines[0] !== FORMAT) {
        const isPolicy = lines.some((line) => /^[ \t]*quorum[ \t]/.test(line));
        throw new Rejection(isPolicy ? 'proof_is_policy' : 'proof_format', { format: FORMAT });
    }
    let at = 1;
    const required = <T>(value: T | null): T => {
        if (value === null) {
            throw new Rejection('proof_syntax', { line: at + 1 });
        }
        at += 1;
        return value;
    };
    const after = (prefix: string) => (lines[at]?.startsWith(prefix) ? lines[at]!.slice(prefix.length) : null);

    const encoded = after('extra ');
    const extra = encoded === null ? null : required(fromBase64(encoded));
    const index = required(fromDecimal(after('index ') ?? ''));
    const path: Uint8Array[] = [];
    while (lines[at] !== '') {
        const hash = fromBase64(lines[at] ?? '');
        path.push(required(hash?.length === HASH_BYTES && path.length < PATH_MAX ? hash : null));
    }
    return { extra, index, path, checkpoint: parseCheckpoint(lines.slice(at + 1), at + 2) };
}

/** Returns true if `entry` is in the checkpoint's tree at the proof's index. Source: RFC 6962, section 2.1. */
export function includes({ index, path, checkpoint }: Proof, entry: Uint8Array): boolean {
    if (index >= checkpoint.size) {
        return false;
    }
    let hash = sha256(concatBytes(Uint8Array.of(0), entry));
    let used = 0;
    for (let node = index, last = checkpoint.size - 1n; last > 0n; node >>= 1n, last >>= 1n) {
        const isRight = node % 2n === 1n;
        // The last node of a level has no sibling if it is a left child. It moves up unchanged.
        if (isRight || node < last) {
            const sibling = path[used++];
            if (!sibling) {
                return false;
            }
            hash = sha256(concatBytes(Uint8Array.of(1), ...(isRight ? [sibling, hash] : [hash, sibling])));
        }
    }
    return used === path.length && equalsBytes(hash, checkpoint.root);
}
