// The parts of RFC 6962 and of the C2SP note formats that tests need, written independently of the node's implementation.
import { createHash, createPrivateKey, createPublicKey, hkdfSync, sign } from 'node:crypto';

/** The DER encoding of an Ed25519 private key (RFC 8410), without the seed at its end. */
const PKCS8_PREFIX = Buffer.from('302e020100300506032b657004220420', 'hex');

const sha256 = (...parts) => createHash('sha256').update(Buffer.concat(parts.map((part) => Buffer.from(part)))).digest();
const split = (size) => 2 ** Math.floor(Math.log2(size - 1));

/** Returns the root of the tree over one or more entries. */
export function treeRoot(entries) {
    if (entries.length === 1) return sha256([0], entries[0]);
    const k = split(entries.length);
    return sha256([1], treeRoot(entries.slice(0, k)), treeRoot(entries.slice(k)));
}

/** Returns the inclusion proof of an entry (RFC 6962 section 2.1.1). */
export function inclusionPath(entries, index) {
    if (entries.length === 1) return [];
    const k = split(entries.length);
    const [left, right] = [entries.slice(0, k), entries.slice(k)];
    return index < k ? [...inclusionPath(left, index), treeRoot(right)] : [...inclusionPath(right, index - k), treeRoot(left)];
}

export const checkpointText = (origin, entries) => `${origin}\n${entries.length}\n${treeRoot(entries).toString('base64')}\n`;

/** Returns the seed with which the member that has this node key cosigns. */
export const memberSeed = (nodeKey) => Buffer.from(hkdfSync('sha256', nodeKey, '', 'otento checkpoint v1', 32));

/** A named Ed25519 key of type 1 (log) or 4 (cosigner). */
export class Signer {
    constructor(name, type, seed) {
        this.name = name;
        this.key = createPrivateKey({ key: Buffer.concat([PKCS8_PREFIX, seed]), format: 'der', type: 'pkcs8' });
        const typed = (bytes) => Buffer.concat([Buffer.from([type]), bytes]);
        const publicKey = typed(createPublicKey(this.key).export({ format: 'der', type: 'spki' }).subarray(-32));
        this.id = sha256(`${name}\n`, publicKey).subarray(0, 4);
        this.verifierKey = `${name}+${this.id.toString('hex')}+${publicKey.toString('base64')}`;
        this.signerKey = `PRIVATE+KEY+${name}+${this.id.toString('hex')}+${typed(seed).toString('base64')}`;
    }

    #line(...parts) {
        return `— ${this.name} ${Buffer.concat([this.id, ...parts]).toString('base64')}\n`;
    }

    /** Returns a log's signature line. */
    sign(text) {
        return this.#line(sign(null, Buffer.from(text), this.key));
    }

    /** Returns a cosignature line. `seconds` is a BigInt. */
    cosign(text, seconds) {
        const time = Buffer.alloc(8);
        time.writeBigUInt64BE(seconds);
        return this.#line(time, sign(null, Buffer.from(`cosignature/v1\ntime ${seconds}\n${text}`), this.key));
    }
}
