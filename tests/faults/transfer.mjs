// Signs transfers without a client library, so that the load needs little CPU even with large payloads.
import { RLP } from '@ethereumjs/rlp';
import { secp256k1 } from '@noble/curves/secp256k1.js';
import { keccak_256 } from '@noble/hashes/sha3.js';

const CHAIN = 1337;
const NOTHING = new Uint8Array();

/** @typedef {{ nonce: number, gas: number, to: string, value: number, data?: Uint8Array }} Transfer */

/**
 * Signs a legacy EIP-155 transaction with gas price 0, and returns its raw bytes and its hash.
 * @param {Uint8Array} secret
 * @param {Transfer} transfer
 */
export function sign(secret, { nonce, gas, to, value, data = NOTHING }) {
    const fields = [nonce, NOTHING, gas, Buffer.from(to.slice(2), 'hex'), value, data];
    const digest = keccak_256(RLP.encode([...fields, CHAIN, NOTHING, NOTHING]));
    const signature = secp256k1.Signature.fromBytes(
        secp256k1.sign(digest, secret, { prehash: false, format: 'recovered' }), 'recovered');
    const raw = RLP.encode([...fields, CHAIN * 2 + 35 + Number(signature.recovery), signature.r, signature.s]);
    return { raw: '0x' + Buffer.from(raw).toString('hex'), hash: '0x' + Buffer.from(keccak_256(raw)).toString('hex') };
}
