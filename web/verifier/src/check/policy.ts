// Parses a trust policy (c2sp.org/tlog-policy) and evaluates its quorum.
import { bytesToHex, concatBytes } from '@ethereumjs/util';
import { sha256 } from '@noble/hashes/sha2.js';
import { fromBase64, linesOf, utf8 } from './encoding';
import { Rejection } from './rejection';

/** The signature types of c2sp.org/signed-note that Otento uses. */
const LOG_SIGNATURE = 0x01;
const COSIGNATURE = 0x04;
const PUBLIC_KEY_BYTES = 32;
/** The maximum number of logs, of witnesses and of groups, as in `otento verify`. */
const DEFINITIONS_MAX = 64;
const NO_QUORUM = 'none';

/** An Ed25519 verifier key. `id` is its 4-byte key ID in hexadecimal, with the prefix 0x. */
export interface Key {
    name: string;
    id: string;
    publicKey: Uint8Array;
}

export interface Group {
    threshold: number;
    members: string[];
}

export interface Policy {
    logs: Key[];
    witnesses: Map<string, Key>;
    /** The groups in the order of their definition, so each one follows its members. */
    groups: Map<string, Group>;
    /** The witness or group that must cosign, or null if the policy requires no cosignature. */
    quorum: string | null;
}

function parseKey(text: string, type: number, line: number): Key {
    const [, name, id, encoded] = /^([^+\s]+)\+([0-9a-f]{8})\+(.+)$/.exec(text) ?? [];
    const bytes = fromBase64(encoded ?? '');
    if (!name || !bytes) {
        throw new Rejection('policy_key', { line });
    }
    if (bytesToHex(sha256(concatBytes(utf8(`${name}\n`), bytes)).subarray(0, 4)) !== `0x${id}`) {
        throw new Rejection('policy_key', { line });
    }
    if (bytes[0] !== type || bytes.length !== 1 + PUBLIC_KEY_BYTES) {
        throw new Rejection('policy_key_type', { line, type: `0x0${type}` });
    }
    return { name, id: `0x${id}`, publicKey: bytes.subarray(1) };
}

class Parser {
    readonly policy: Policy = { logs: [], witnesses: new Map(), groups: new Map(), quorum: null };
    quorums = 0;
    private line = 0;
    private readonly keys = new Set<string>();
    private readonly members = new Set<string>();

    read(text: string, line: number): void {
        this.line = line;
        if (/[\u0000-\u0008\u000a-\u001f\u007f]/.test(text)) {
            throw new Rejection('policy_syntax', { line });
        }
        const [keyword, ...words] = text.split(/[ \t]+/).filter(Boolean);
        if (keyword === undefined || keyword.startsWith('#')) {
            return;
        }
        if (keyword === 'log' && [1, 2].includes(words.length)) {
            this.policy.logs.push(this.newKey(words[0]!, LOG_SIGNATURE));
        } else if (keyword === 'witness' && [2, 3].includes(words.length)) {
            this.policy.witnesses.set(this.newName(words[0]!), this.newKey(words[1]!, COSIGNATURE));
        } else if (keyword === 'group' && words.length >= 3) {
            this.policy.groups.set(this.newName(words[0]!), this.group(words[1]!, words.slice(2)));
        } else if (keyword === 'quorum' && words.length === 1) {
            this.policy.quorum = words[0] === NO_QUORUM ? null : this.knownName(words[0]!);
            this.quorums += 1;
        } else {
            throw new Rejection('policy_syntax', { line });
        }
        const { logs, witnesses, groups } = this.policy;
        if (Math.max(logs.length, witnesses.size, groups.size) > DEFINITIONS_MAX) {
            throw new Rejection('policy_too_large', { limit: DEFINITIONS_MAX });
        }
    }

    private isDefined = (name: string) => this.policy.witnesses.has(name) || this.policy.groups.has(name);

    private newName(name: string): string {
        if (name === NO_QUORUM || this.isDefined(name)) {
            throw new Rejection('policy_duplicate_name', { line: this.line, name });
        }
        return name;
    }

    private knownName(name: string): string {
        if (!this.isDefined(name)) {
            throw new Rejection('policy_unknown_name', { line: this.line, name });
        }
        return name;
    }

    /** Rejects a public key that occurs twice, even under another name, because one signer would then count twice. */
    private newKey(text: string, type: number): Key {
        const key = parseKey(text, type, this.line);
        const identity = `${type} ${bytesToHex(key.publicKey)}`;
        if (this.keys.has(identity)) {
            throw new Rejection('policy_duplicate_key', { line: this.line });
        }
        this.keys.add(identity);
        return key;
    }

    private group(count: string, members: string[]): Group {
        for (const name of members) {
            if (this.members.has(this.knownName(name))) {
                throw new Rejection('policy_duplicate_name', { line: this.line, name });
            }
            this.members.add(name);
        }
        const threshold = count === 'all' ? members.length : count === 'any' ? 1 : Number(/^\d+$/.exec(count)?.[0]);
        if (!(threshold >= 1 && threshold <= members.length)) {
            throw new Rejection('policy_threshold', { line: this.line, count: members.length });
        }
        return { threshold, members };
    }
}

/** Parses a policy file. Throws a Rejection that names the first invalid line. */
export function parsePolicy(text: string): Policy {
    const lines = linesOf(text);
    if (lines[0]!.startsWith('c2sp.org/tlog-proof')) {
        throw new Rejection('policy_is_proof');
    }
    const parser = new Parser();
    lines.forEach((line, i) => parser.read(line, i + 1));
    if (parser.policy.logs.length === 0) {
        throw new Rejection('policy_no_log');
    }
    if (parser.quorums !== 1) {
        throw new Rejection('policy_quorum');
    }
    return parser.policy;
}

/** The part of a quorum that lacks cosignatures: a witness, or a group with too few members. */
export interface Shortfall {
    name: string;
    have: number;
    need: number;
}

/** Returns what the quorum lacks if only the witnesses `signers` have cosigned, or null if it is satisfied. */
export function shortfallOf(policy: Policy, signers: string[]): Shortfall | null {
    const satisfied = new Set(signers);
    const present = (group: Group) => group.members.filter((member) => satisfied.has(member)).length;
    for (const [name, group] of policy.groups) {
        if (present(group) >= group.threshold) {
            satisfied.add(name);
        }
    }
    let name = policy.quorum;
    if (name === null || satisfied.has(name)) {
        return null;
    }
    // A group that needs all of its members is best explained by the first one that is missing.
    let group = policy.groups.get(name);
    while (group && group.threshold === group.members.length) {
        name = group.members.find((member) => !satisfied.has(member))!;
        group = policy.groups.get(name);
    }
    return { name, have: group ? present(group) : 0, need: group?.threshold ?? 1 };
}
