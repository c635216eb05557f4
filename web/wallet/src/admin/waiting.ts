// Counts the work that waits for an administrator.
import { get } from '../lib/api';
import type { Page } from '../lib/types';

/** The counts of reports and redemptions stop at this number. */
export const WAITING_MAX = 100;

export type Waiting = Record<'approvals' | 'rewards' | 'moderation', number>;

export async function countWaiting(): Promise<Waiting> {
    const [proposals, userChanges, redemptions, reports] = await Promise.all([
        get<unknown[]>('/api/admin/proposals'),
        get<unknown[]>('/api/admin/user-changes'),
        get<Page<unknown>>('/api/admin/redemptions', { status: 'open', limit: WAITING_MAX }),
        get<Page<unknown>>('/api/admin/reports', { state: 'open', limit: WAITING_MAX }),
    ]);
    return {
        approvals: proposals.length + userChanges.length,
        rewards: redemptions.items.length,
        moderation: reports.items.length,
    };
}
