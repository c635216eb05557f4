// Signs checkpoints and writes, reads and alters proof files for the verifier's tests. It shares no code with the page.
import { createHash, createPrivateKey, createPublicKey, sign } from 'node:crypto';

const PKCS8_PREFIX = Buffer.from('302e020100300506032b657004220420', 'hex');
const [LOG_SIGNATURE, COSIGNATURE] = [1, 4];

const sha256 = (...parts) => createHash('sha256').update(Buffer.concat(parts.map((part) => Buffer.from(part)))).digest();
const base64 = (...parts) => Buffer.concat(parts.map((part) => Buffer.from(part))).toString('base64');

/** An Ed25519 key of a log or of a witness. The same `seed` gives the same key. */
export class Signer {
    static log = (name, seed = name) => new Signer(name, LOG_SIGNATURE, seed);
    static witness = (name, seed = name) => new Signer(name, COSIGNATURE, seed);

    constructor(name, type, seed) {
        this.name = name;
        this.type = type;
        this.key = createPrivateKey({ key: Buffer.concat([PKCS8_PREFIX, sha256(seed)]), format: 'der', type: 'pkcs8' });
        const publicKey = createPublicKey(this.key).export({ format: 'der', type: 'spki' }).subarray(-32);
        this.id = sha256(`${name}\n`, [type], publicKey).subarray(0, 4);
        this.vkey = `${name}+${this.id.toString('hex')}+${base64([type], publicKey)}`;
    }

    /** Returns the signature line for the text of a checkpoint. */
    line(text, timeS = Math.floor(Date.now() / 1000)) {
        if (this.type === LOG_SIGNATURE) return `— ${this.name} ${base64(this.id, sign(null, Buffer.from(text), this.key))}\n`;
        const time = Buffer.alloc(8);
        time.writeBigUInt64BE(BigInt(timeS));
        const signature = sign(null, Buffer.from(`cosignature/v1\ntime ${timeS}\n${text}`), this.key);
        return `— ${this.name} ${base64(this.id, time, signature)}\n`;
    }
}

/** Returns a policy that needs a majority of the members and the witness. All arguments are verifier keys. */
export const policyOf = (log, members, witness) => [
    `log ${log}`,
    ...members.map((key, i) => `witness m${i + 1} ${key}`),
    `group members ${Math.floor(members.length / 2) + 1} ${members.map((_, i) => `m${i + 1}`).join(' ')}`,
    `witness auditor ${witness} https://witness.example`,
    'group both all members auditor',
    'quorum both\n',
].join('\n');

const splitOf = (entries) => 2 ** Math.ceil(Math.log2(entries.length) - 1);

/** Returns the root of a tree, by the recursive definition of RFC 6962. */
export function rootOf(entries) {
    if (entries.length === 1) return sha256([0], entries[0]);
    return sha256([1], rootOf(entries.slice(0, splitOf(entries))), rootOf(entries.slice(splitOf(entries))));
}

/** Returns the inclusion path of an entry, as lines of base64. */
export function pathOf(entries, index) {
    if (entries.length === 1) return [];
    const [left, right] = [entries.slice(0, splitOf(entries)), entries.slice(splitOf(entries))];
    return index < left.length ? [...pathOf(left, index), base64(rootOf(right))]
        : [...pathOf(right, index - left.length), base64(rootOf(left))];
}

export const formatProof = ({ evidence, index, path, text, signatures }) => [
    'c2sp.org/tlog-proof@v1', ...(evidence ? [`extra ${base64(JSON.stringify(evidence))}`] : []), `index ${index}`, ...path, '',
    `${text}\n${signatures.join('')}`].join('\n');

/** Splits a proof file into the parts that formatProof() joins. */
export function splitProof(file) {
    const [head, text, signatures] = file.split('\n\n');
    const [, extra, index, ...path] = head.split('\n');
    return { evidence: JSON.parse(Buffer.from(extra.slice('extra '.length), 'base64')), index: Number(index.slice('index '.length)),
        path, text: `${text}\n`, signatures: signatures.split(/(?<=\n)/) };
}

/** Returns the proof file after `change` has modified its parts. */
export function altered(file, change) {
    const parts = splitProof(file);
    change(parts);
    return formatProof(parts);
}

const flipHex = (text, at = text.length - 1) => `${text.slice(0, at)}${text[at] === '0' ? '1' : '0'}${text.slice(at + 1)}`;
const flipBase64 = (text, at) => `${text.slice(0, at)}${text[at] === 'A' ? 'B' : 'A'}${text.slice(at + 1)}`;
const flipLeaf = (nodes) => nodes.push(flipHex(nodes.pop()));
const flipSignature = (which) => ({ signatures }) => {
    signatures.splice(which, 1, flipBase64(signatures.at(which), signatures.at(which).length - 20));
};

/**
 * Returns [name, altered proof, code of the rejection] for each part of three valid proofs of a chain with three
 * members. Their signatures must be in the order log, members, witness. `other` proves a transaction in another block.
 */
export function alterations({ transaction, balance, token, other }) {
    const foreign = splitProof(other);
    const cases = (file, list) => list.map(([name, code, change]) => [name, altered(file, change), code]);
    return [
        ...cases(transaction, [
            ['the origin', 'unknown_log', (p) => { p.text = `x${p.text}`; }],
            ['the tree size', 'bad_signature', (p) => { p.text = p.text.replace(/\n\d+/, (size) => `\n${Number(size) + 1}`); }],
            ['the root', 'bad_signature', (p) => { p.text = flipBase64(p.text, p.text.length - 20); }],
            ["the log's signature", 'bad_signature', flipSignature(0)],
            ["a member's cosignature", 'bad_signature', flipSignature(1)],
            ["the witness's cosignature", 'bad_signature', flipSignature(-1)],
            ["the witness's time", 'bad_signature', (p) => {
                const line = p.signatures.pop();
                p.signatures.push(flipBase64(line, line.lastIndexOf(' ') + 15));
            }],
            ['no signature of the log', 'log_signature_missing', (p) => p.signatures.shift()],
            ['no witness', 'quorum_not_met', (p) => p.signatures.pop()],
            ['one member twice', 'quorum_not_met', ({ signatures }) => signatures.splice(2, 2, signatures[1])],
            ['a hash of the path', 'not_included', (p) => { p.path[0] = flipBase64(p.path[0], 3); }],
            ['a shorter path', 'not_included', (p) => p.path.pop()],
            ['a longer path', 'not_included', (p) => p.path.push(p.path[0])],
            ['the index', 'wrong_block', (p) => { p.index += 1; }],
            ['the header', 'not_included', (p) => { p.evidence.header = flipHex(p.evidence.header, 20); }],
            ['the evidence of another block', 'wrong_block', (p) => { p.evidence = foreign.evidence; }],
            ['the evidence and index of another block', 'not_included',
                (p) => Object.assign(p, { evidence: foreign.evidence, index: foreign.index })],
            ['the transaction of another block', 'bad_transaction_proof',
                (p) => { p.evidence.transaction = foreign.evidence.transaction; }],
            ['the receipt of another block', 'bad_receipt_proof',
                (p) => { p.evidence.transaction.receiptProof = foreign.evidence.transaction.receiptProof; }],
            ['the transaction', 'bad_transaction_proof', (p) => flipLeaf(p.evidence.transaction.transactionProof)],
            ['the receipt', 'bad_receipt_proof', (p) => flipLeaf(p.evidence.transaction.receiptProof)],
            ['the position in the block', 'bad_transaction_proof', (p) => { p.evidence.transaction.index += 1; }],
            ['no evidence', 'evidence_missing', (p) => { p.evidence = null; }],
        ]),
        ...cases(balance, [
            ['the account', 'bad_account_proof', (p) => flipLeaf(p.evidence.account.accountProof)],
            ['an account proof without its leaf', 'bad_account_proof', (p) => p.evidence.account.accountProof.pop()],
            ['an empty account proof', 'bad_account_proof', (p) => { p.evidence.account.accountProof = []; }],
        ]),
        ...cases(token, [
            ['the token balance', 'bad_storage_proof', (p) => flipLeaf(p.evidence.account.token.storageProof)],
            ['a storage proof without its leaf', 'bad_storage_proof', (p) => p.evidence.account.token.storageProof.pop()],
            ['an empty storage proof', 'bad_storage_proof', (p) => { p.evidence.account.token.storageProof = []; }],
        ]),
    ];
}
