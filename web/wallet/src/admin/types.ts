// The objects that the administration routes return (see /openapi.json). Amounts are decimal strings.
import type { Allowance, Post, User } from '../lib/types';

export interface Account extends User {
    balance: string;
    toGiveAway: string;
    /** True if the identity provider maintains the user through SCIM. */
    managed: boolean;
}

export interface Duplicates {
    email: string;
    users: User[];
    next?: string;
}

/** The approval limit and the caller's use of it. `limit` and `remaining` are empty if no limit is set. */
export type Usage = Record<'limit' | 'used' | 'remaining', string>;

/** The fields that proposals and audit events share. */
export interface ActionDetails {
    to: string;
    toEmail: string;
    amount: string;
    people: number;
    note: string;
}

export interface CoinProposal extends ActionDetails {
    id: string;
    by: string;
    kind: string;
    total: string;
    description: string;
    /** The first 200 recipients, if the proposal lists any. */
    recipients: string[];
    atMs: number;
    mine: boolean;
}

export interface UserProposal {
    id: string;
    kind: 'admin' | 'merge' | 'address';
    proposer: User;
    user: User;
    into: User | null;
    email?: string;
    atMs: number;
}

export interface AuditEvent extends ActionDetails {
    id: string;
    by: string;
    byEmail: string;
    /** The server's description. */
    deed: string;
    atMs: number;
    action: string;
    step: '' | 'did' | 'proposed' | 'approved' | 'withdrew';
    proposedBy: string;
    outcome: '' | 'sending' | 'done' | 'failed';
    transactions: number;
    failed: number;
    failure: string;
}

export interface Balance {
    owner: string;
    address: string;
    counted: string;
    ledger: string;
}

export interface Reconciliation {
    agrees: boolean;
    behind: boolean;
    supply: string;
    counted: string;
    block: number;
    accounts: Balance[];
    ownerless: Balance[];
    mismatches: Balance[];
    next: string;
}

export interface Schedule extends Allowance {
    lastRenewalMs: number;
    users: number;
    total: string;
    pending: number;
    failure: string;
}

export interface Override {
    department: string;
    user: User | null;
    amount: string;
}

export interface Batch {
    name: string;
    state: 'invalid' | 'ready' | 'proposed' | 'sending' | 'done' | 'failed';
    upload: string;
    message: string;
    by: string;
    atMs: number;
    people: number;
    total: string;
    problems: number;
    pending: number;
    proposal: string;
}

export interface Line {
    line: number;
    person: string;
    name: string;
    email: string;
    amount: string;
    summed: number;
    state: 'invalid' | 'skipped' | 'ready' | 'sending' | 'done' | 'failed' | 'removed';
    problem: string;
    failure: string;
    paid: string;
    conflict: boolean;
    duplicate: boolean;
    change: '' | 'added' | 'changed' | 'removed';
    previous: string;
}

export interface BatchDetails extends Batch {
    duePeople: number;
    due: string;
    needsApproval: boolean;
    paidPeople: number;
    paid: string;
    failed: number;
    conflicts: number;
    duplicates: number;
    differences: number;
    lines: Line[];
    matching: number;
}

export interface ReversalPreview {
    kind: string;
    from: User | null;
    to: User | null;
    amount: string;
    possible: boolean;
    problem: string;
    needsApproval: boolean;
    reversed: boolean;
}

export interface ReportedPost {
    post: Post;
    reports: { by: User; reason: string; atMs: number }[];
    /** The number of all reports. `reports` has only the latest ones. */
    reportCount: number;
    outcome: '' | 'hidden' | 'dismissed';
    /** Why the post was hidden. */
    reason: string;
}

export interface Overview {
    catchingUp: boolean;
    users: number;
    circulation: string;
    months: {
        month: string;
        givers: number;
        receivers: number;
        bonuses: number;
        amount: string;
        circulation: string;
    }[];
    values: { value: string; count: number; amount: string }[];
    departments: { department: string; users: number; givers: number; count: number; amount: string }[];
}

export interface Scim {
    enabled: boolean;
    path: string;
    createdMs: number;
    createdBy: User | null;
    lastRequestMs: number;
    users: number;
    groups: number;
}

export interface Integrations {
    email: { configured: boolean; from: string };
    slack: { configured: boolean; commands: boolean; channel: string };
    outbox: { pending: number; failed: number; lastError: string };
}

export interface Webhook {
    id: string;
    url: string;
    events: ('bonus' | 'payment' | 'redemption')[];
    createdMs: number;
    pending: number;
    lastError: string;
}
