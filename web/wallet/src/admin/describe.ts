// Words the actions in proposals and in the audit log.
import { errorMessage } from '../lib/api';
import { coins, userLabel } from '../lib/format';
import type { User } from '../lib/types';
import { t } from './text';
import type { ActionDetails } from './types';

/** The actions that the page words itself. For the others, it shows the server's description. */
const WORDED = [
    'mint',
    'burn',
    'grant',
    'limit',
    'payroll',
    'upload',
    'import',
    'period',
    'pause',
    'resume',
    'leaver',
] as const;
const PROPOSAL_KINDS = [
    'mint',
    'burn',
    'grant',
    'limit',
    'payroll',
    'schedule',
    'raise',
    'reversal',
    'refund',
    'leaver',
    'admin',
    'merge',
    'address',
] as const;

/** Returns a text from the server with a capital first letter. */
export const sentence = errorMessage;

/** Returns the short name of a kind of proposal. */
export const kindLabel = (kind: string) => t(`kind.${PROPOSAL_KINDS.find((known) => known === kind) ?? 'other'}`);

/** Returns a sentence about an action, or undefined if only the server can describe it. */
export function describeAction(kind: string, { to, toEmail, amount, people, note }: ActionDetails) {
    const worded = WORDED.find((known) => known === kind);
    if (!worded) {
        return undefined;
    }
    const user = toEmail ? `${to} (${toEmail})` : to;
    const text = t(`describe.${worded}`, { user, amount: coins(amount || '0'), count: people, note });
    return note && ['mint', 'burn'].includes(kind) ? t('describe.withNote', { text, note }) : text;
}

/** Returns a label that also tells apart duplicate accounts, which can share a name and an address. */
export const accountLabel = (user: User) =>
    user.email ? `${userLabel(user)} ${user.id.slice(0, 8)}` : userLabel(user);

/** Returns the tone of the badge for the state of a transaction, a batch or a line. */
export function toneOf(state: string) {
    if (state === 'done') {
        return 'good';
    }
    if (['invalid', 'failed'].includes(state)) {
        return 'bad';
    }
    return ['ready', 'proposed', 'sending'].includes(state) ? 'warn' : 'neutral';
}
