// The responses of the payroll routes (see /openapi.json).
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
    differences: number;
    lines: Line[];
    matching: number;
}

/** Returns the link to a batch's page. */
export const batchLink = (name: string) => `#/payroll?${new URLSearchParams({ batch: name })}`;

/** Returns the classes of the badge for the state of a batch or line. */
export const badgeOf = (state: string) => ({
    badge: true,
    good: state === 'done',
    bad: state === 'invalid' || state === 'failed',
});
