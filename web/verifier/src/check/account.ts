// Derives an account's balance, or a holder's token balance, from the proofs of EIP-1186.
import { RLP } from '@ethereumjs/rlp';
import { bigIntToBytes, concatBytes, equalsBytes, KECCAK256_NULL, setLengthLeft } from '@ethereumjs/util';
import { keccak_256 } from '@noble/hashes/sha3.js';
import type { AccountEvidence } from './evidence';
import { addressText, Fields, provenValue, type Header } from './ledger';

const WORD_BYTES = 32;

export interface AccountFacts {
    kind: 'account';
    address: string;
    /** False if the state has no such account. Its balance is then zero. */
    exists: boolean;
    balance: bigint;
    nonce: bigint;
}

export interface TokenFacts {
    kind: 'token';
    contract: string;
    /** False if the address has no code, so it cannot be a token. */
    isContract: boolean;
    holder: string;
    mappingSlot: number;
    /** The stored value, in the token's smallest unit. */
    balance: bigint;
}

/** Returns the holder's entry in a Solidity mapping. An absent slot holds zero. */
async function mappingEntry(account: Fields, token: NonNullable<AccountEvidence['token']>): Promise<bigint> {
    const words = [token.holder, bigIntToBytes(BigInt(token.mappingSlot))].map((part) =>
        setLengthLeft(part, WORD_BYTES),
    );
    const key = keccak_256(keccak_256(concatBytes(...words)));
    const stored = await provenValue(account.bytes(2, WORD_BYTES), key, token.storageProof, 'bad_storage_proof');
    return stored ? new Fields([RLP.decode(stored)], 'storage').number(0) : 0n;
}

export async function accountFacts(header: Header, evidence: AccountEvidence): Promise<AccountFacts | TokenFacts> {
    const { address, accountProof, token } = evidence;
    const encoded = await provenValue(header.stateRoot, keccak_256(address), accountProof, 'bad_account_proof');
    const account = encoded && Fields.decode(encoded, 'account');
    if (!token) {
        return {
            kind: 'account',
            address: addressText(address),
            exists: account !== null,
            balance: account?.number(1) ?? 0n,
            nonce: account?.number(0) ?? 0n,
        };
    }
    return {
        kind: 'token',
        contract: addressText(address),
        isContract: account !== null && !equalsBytes(account.bytes(3), KECCAK256_NULL),
        holder: addressText(token.holder),
        mappingSlot: token.mappingSlot,
        balance: account ? await mappingEntry(account, token) : 0n,
    };
}
