// Derives the facts of a transaction and its receipt from their trie proofs.
import { RLP } from '@ethereumjs/rlp';
import { bytesToBigInt, bytesToHex, concatBytes, equalsBytes } from '@ethereumjs/util';
import { secp256k1 } from '@noble/curves/secp256k1.js';
import { keccak_256 } from '@noble/hashes/sha3.js';
import { utf8 } from './encoding';
import type { TransactionEvidence } from './evidence';
import { addressText, Fields, provenValue, type Header } from './ledger';
import { Rejection } from './rejection';

/** For each transaction type, the position of the field `to`. The field `value` follows it. */
const RECIPIENT_FIELD = [3, 4, 5, 5, 5];
const LEGACY = 0;
/** A legacy transaction or receipt starts with an RLP list prefix, and a typed one with its type (EIP-2718). */
const TYPE_MAX = 0x7f;
const WORD_BYTES = 32;
const ADDRESS_BYTES = 20;
const TRANSFER_TOPIC = keccak_256(utf8('Transfer(address,address,uint256)'));

/** An ERC-20 Transfer event. The amount is in the token's smallest unit. */
export interface Transfer {
    contract: string;
    from: string;
    to: string;
    amount: bigint;
}

export interface TransactionFacts {
    kind: 'transaction';
    hash: string;
    from: string;
    /** Null if the transaction creates a contract. */
    to: string | null;
    value: bigint;
    /** A receipt from before Byzantium has no status. That of a GoQuorum private transaction is meaningless. */
    status: 'succeeded' | 'failed' | 'unrecorded' | 'private';
    transfers: Transfer[];
}

function decodeTyped(encoded: Uint8Array, part: string): { type: number; fields: Fields } {
    const isTyped = encoded[0]! <= TYPE_MAX;
    return { type: isTyped ? encoded[0]! : LEGACY, fields: Fields.decode(encoded.subarray(isTyped ? 1 : 0), part) };
}

/** Recovers the sender. GoQuorum signs a private transaction like one without replay protection. */
function senderOf(type: number, fields: Fields, isPrivate: boolean): Uint8Array {
    const v = fields.number(-3);
    const unsigned = fields.items.slice(0, -3);
    const hasChainId = v >= 35n && !isPrivate; // EIP-155.
    const message =
        type === LEGACY
            ? RLP.encode(hasChainId ? [...unsigned, (v - 35n) / 2n, 0, 0] : unsigned)
            : concatBytes(Uint8Array.of(type), RLP.encode(unsigned));
    const parity = Number(type === LEGACY ? (v + 1n) % 2n : v);
    try {
        const signature = new secp256k1.Signature(fields.number(-2), fields.number(-1), parity);
        const publicKey = signature.recoverPublicKey(keccak_256(message)).toBytes(false);
        return keccak_256(publicKey.subarray(1)).subarray(-ADDRESS_BYTES);
    } catch {
        throw new Rejection('undecodable', { part: 'transaction' });
    }
}

/** Returns the log as a transfer, or nothing if it is another event. An ERC-721 transfer has a fourth topic. */
function transferOf(log: Fields): Transfer[] {
    const topics = log.list(1);
    const data = log.bytes(2);
    if (topics.items.length !== 3 || !equalsBytes(topics.bytes(0), TRANSFER_TOPIC) || data.length !== WORD_BYTES) {
        return [];
    }
    const [from, to] = [1, 2].map((i) => addressText(topics.bytes(i, WORD_BYTES).subarray(-ADDRESS_BYTES)));
    return [{ contract: addressText(log.bytes(0, ADDRESS_BYTES)), from: from!, to: to!, amount: bytesToBigInt(data) }];
}

function statusOf(receipt: Fields): TransactionFacts['status'] {
    if (receipt.bytes(0).length === WORD_BYTES) {
        return 'unrecorded';
    }
    return receipt.number(0) === 1n ? 'succeeded' : 'failed';
}

/** Looks up the same index in both tries, which is what binds the receipt to the transaction. */
export async function transactionFacts(header: Header, evidence: TransactionEvidence): Promise<TransactionFacts> {
    const key = RLP.encode(evidence.index);
    const encoded = await provenValue(header.transactionsRoot, key, evidence.transactionProof, 'bad_transaction_proof');
    if (!encoded) {
        throw new Rejection('bad_transaction_proof');
    }
    const encodedReceipt = await provenValue(header.receiptsRoot, key, evidence.receiptProof, 'bad_receipt_proof');
    if (!encodedReceipt) {
        throw new Rejection('bad_receipt_proof');
    }
    const { type, fields } = decodeTyped(encoded, 'transaction');
    const recipient = RECIPIENT_FIELD[type];
    if (recipient === undefined) {
        throw new Rejection('transaction_type', { type });
    }
    const isPrivate = header.isClassic && type === LEGACY && [37n, 38n].includes(fields.number(-3));
    const receipt = decodeTyped(encodedReceipt, 'receipt').fields;
    const logs = receipt.list(3);
    return {
        kind: 'transaction',
        hash: bytesToHex(keccak_256(encoded)),
        from: addressText(senderOf(type, fields, isPrivate)),
        to: fields.bytes(recipient).length === 0 ? null : addressText(fields.bytes(recipient, ADDRESS_BYTES)),
        value: fields.number(recipient + 1),
        status: isPrivate ? 'private' : statusOf(receipt),
        transfers: logs.items.flatMap((_, i) => transferOf(logs.list(i))),
    };
}
