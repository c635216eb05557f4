// Reads the ledger's data structures: RLP lists, block headers and Merkle Patricia tries.
import { MerklePatriciaTrie, verifyMPTWithMerkleProof } from '@ethereumjs/mpt';
import { RLP, type NestedUint8Array } from '@ethereumjs/rlp';
import { bytesToBigInt, bytesToHex, equalsBytes, toChecksumAddress } from '@ethereumjs/util';
import { keccak_256 } from '@noble/hashes/sha3.js';
import { timeOf } from '../../../shared/time';
import { Rejection, type Code } from './rejection';

/** The number of header fields before London, which is the form of every GoQuorum block. */
const CLASSIC_HEADER_FIELDS = 15;
const HASH_BYTES = 32;

/** An RLP list with checked access. `part` names it in the Rejection for a field that has the wrong form. */
export class Fields {
    constructor(
        readonly items: NestedUint8Array,
        private readonly part: string,
    ) {}

    static decode(encoded: Uint8Array, part: string): Fields {
        let decoded;
        try {
            decoded = RLP.decode(encoded);
        } catch {
            throw new Rejection('undecodable', { part });
        }
        return new Fields([decoded], part).list(0);
    }

    list(index: number): Fields {
        const item = this.items.at(index);
        if (!Array.isArray(item)) {
            throw new Rejection('undecodable', { part: this.part });
        }
        return new Fields(item, this.part);
    }

    bytes(index: number, length?: number): Uint8Array {
        const item = this.items.at(index);
        if (!(item instanceof Uint8Array) || (length !== undefined && item.length !== length)) {
            throw new Rejection('undecodable', { part: this.part });
        }
        return item;
    }

    number(index: number): bigint {
        const bytes = this.bytes(index);
        if (bytes.length > HASH_BYTES) {
            throw new Rejection('undecodable', { part: this.part });
        }
        return bytesToBigInt(bytes);
    }
}

export interface Header {
    hash: Uint8Array;
    number: bigint;
    /** The time in Unix milliseconds, or null if the block has none. */
    timeMs: number | null;
    stateRoot: Uint8Array;
    transactionsRoot: Uint8Array;
    receiptsRoot: Uint8Array;
    isClassic: boolean;
}

/** Decodes a block header and computes its hash. Source: Yellow Paper 4.4. */
export function decodeHeader(encoded: Uint8Array): Header {
    const fields = Fields.decode(encoded, 'header');
    return {
        hash: keccak_256(encoded),
        number: fields.number(8),
        timeMs: timeOf({ timestamp: String(fields.number(11)) }),
        stateRoot: fields.bytes(3, HASH_BYTES),
        transactionsRoot: fields.bytes(4, HASH_BYTES),
        receiptsRoot: fields.bytes(5, HASH_BYTES),
        isClassic: fields.items.length === CLASSIC_HEADER_FIELDS,
    };
}

/**
 * Returns the value of `key` in the trie with this root, or null if `nodes` prove that the key is absent. Throws a
 * Rejection with `code` if they prove neither.
 */
export async function provenValue(
    root: Uint8Array,
    key: Uint8Array,
    nodes: Uint8Array[],
    code: Code,
): Promise<Uint8Array | null> {
    const trie = new MerklePatriciaTrie();
    if (equalsBytes(root, trie.EMPTY_TRIE_ROOT)) {
        return null;
    }
    try {
        return await verifyMPTWithMerkleProof(trie, root, key, nodes);
    } catch {
        throw new Rejection(code);
    }
}

/** Formats an address with the checksum of EIP-55, as wallets show it. */
export const addressText = (address: Uint8Array): string => toChecksumAddress(bytesToHex(address));
