// Parses the JSON document in a proof's `extra` line. Nothing in it is trusted until the hashes have been checked.
import { hexToBytes } from '@noble/hashes/utils.js';
import { Rejection } from './rejection';

const VERSION = 1;
const ADDRESS_BYTES = 20;
/** The path to a 32-byte key has at most one node for each of its 64 nibbles, and a leaf. */
const TRIE_NODES_MAX = 65;

export interface TransactionEvidence {
    index: number;
    transactionProof: Uint8Array[];
    receiptProof: Uint8Array[];
}

export interface AccountEvidence {
    address: Uint8Array;
    accountProof: Uint8Array[];
    token: { holder: Uint8Array; mappingSlot: number; storageProof: Uint8Array[] } | null;
}

export type Evidence = { header: Uint8Array } & ({ transaction: TransactionEvidence } | { account: AccountEvidence });

const invalid = (field: string) => new Rejection('evidence_syntax', { field });

function objectOf(value: unknown, field: string): Record<string, unknown> {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) {
        throw invalid(field);
    }
    return value as Record<string, unknown>;
}

/** Rejects fields that this version does not have, so that a damaged name cannot change what the proof is about. */
function rejectUnknown(rest: Record<string, unknown>): void {
    const [field] = Object.keys(rest);
    if (field !== undefined) {
        throw invalid(field);
    }
}

function bytesOf(value: unknown, field: string, length?: number): Uint8Array {
    if (typeof value !== 'string' || !value.startsWith('0x') || value.length % 2 !== 0) {
        throw invalid(field);
    }
    if (/[^0-9a-f]/i.test(value.slice(2)) || (length !== undefined && value.length !== 2 + 2 * length)) {
        throw invalid(field);
    }
    return hexToBytes(value.slice(2));
}

function numberOf(value: unknown, field: string): number {
    if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < 0) {
        throw invalid(field);
    }
    return value;
}

function nodesOf(value: unknown, field: string): Uint8Array[] {
    if (!Array.isArray(value) || value.length > TRIE_NODES_MAX) {
        throw invalid(field);
    }
    return value.map((node) => bytesOf(node, field));
}

function transactionOf(value: unknown): TransactionEvidence {
    const { index, transactionProof, receiptProof, ...rest } = objectOf(value, 'transaction');
    rejectUnknown(rest);
    return {
        index: numberOf(index, 'index'),
        transactionProof: nodesOf(transactionProof, 'transactionProof'),
        receiptProof: nodesOf(receiptProof, 'receiptProof'),
    };
}

function tokenOf(value: unknown): AccountEvidence['token'] {
    const { holder, mappingSlot, storageProof, ...rest } = objectOf(value, 'token');
    rejectUnknown(rest);
    return {
        holder: bytesOf(holder, 'holder', ADDRESS_BYTES),
        mappingSlot: numberOf(mappingSlot, 'mappingSlot'),
        storageProof: nodesOf(storageProof, 'storageProof'),
    };
}

function accountOf(value: unknown): AccountEvidence {
    const { address, accountProof, token, ...rest } = objectOf(value, 'account');
    rejectUnknown(rest);
    return {
        address: bytesOf(address, 'address', ADDRESS_BYTES),
        accountProof: nodesOf(accountProof, 'accountProof'),
        token: token === undefined ? null : tokenOf(token),
    };
}

/** Parses the evidence for one transaction or one account. Throws a Rejection that names the first invalid field. */
export function parseEvidence(extra: Uint8Array | null): Evidence {
    if (extra === null) {
        throw new Rejection('evidence_missing');
    }
    let json: unknown;
    try {
        json = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(extra));
    } catch {
        throw invalid('extra');
    }
    const { version, header, transaction, account, ...rest } = objectOf(json, 'extra');
    if (numberOf(version, 'version') !== VERSION) {
        throw new Rejection('evidence_version', { version: Number(version) });
    }
    rejectUnknown(rest);
    if ((transaction === undefined) === (account === undefined)) {
        throw invalid('transaction, account');
    }
    return {
        header: bytesOf(header, 'header'),
        ...(account === undefined ? { transaction: transactionOf(transaction) } : { account: accountOf(account) }),
    };
}
