// Signs checkpoints as an operator can who holds the log key and every node key, but not the witness's key.
import { createHash, createPrivateKey, createPublicKey, hkdfSync, sign } from 'node:crypto';
import { readFileSync } from 'node:fs';

const PKCS8_PREFIX = Buffer.from('302e020100300506032b657004220420', 'hex');
const LOG = 0x01;
const COSIGNER = 0x04;

function signatureLine(name, type, seed, message, prefix = Buffer.alloc(0)) {
    const key = createPrivateKey({ key: Buffer.concat([PKCS8_PREFIX, seed]), format: 'der', type: 'pkcs8' });
    const publicKey = createPublicKey(key).export({ format: 'der', type: 'spki' }).subarray(-32);
    const id = createHash('sha256').update(`${name}\n`).update(Buffer.of(type)).update(publicKey).digest().subarray(0, 4);
    return `— ${name} ${Buffer.concat([id, prefix, sign(null, Buffer.from(message), key)]).toString('base64')}\n`;
}

/** Returns the checkpoint `text`, signed with the log key file and by `members`, a map from Raft ID to node key in hex. */
export function forgeCheckpoint(text, logKeyFile, members) {
    const [, origin, encoded] = /^PRIVATE\+KEY\+([^+]+)\+\w+\+(\S+)/.exec(readFileSync(logKeyFile, 'utf8'));
    const time = Math.floor(Date.now() / 1000);
    const prefix = Buffer.alloc(8);
    prefix.writeBigUInt64BE(BigInt(time));
    const cosignatures = [...members].map(([id, nodeKey]) => signatureLine(`${origin}/member/${id}`, COSIGNER,
        Buffer.from(hkdfSync('sha256', Buffer.from(nodeKey, 'hex'), '', 'otento checkpoint v1', 32)),
        `cosignature/v1\ntime ${time}\n${text}`, prefix));
    return `${text}\n${signatureLine(origin, LOG, Buffer.from(encoded, 'base64').subarray(1), text)}${cosignatures.join('')}`;
}
