// Brings proposals about coins and about users into one form, with the plans that decide them.
import { get } from '../../lib/api';
import { coins } from '../../lib/format';
import { navigate } from '../../lib/router.svelte';
import { wallet } from '../../lib/state.svelte';
import { accountLabel, describeAction, sentence } from '../describe';
import { batchLink } from '../links';
import type { Fact, Plan } from '../plan.svelte';
import { t } from '../text';
import type { CoinProposal, UserProposal } from '../types';

export interface Proposal {
    id: string;
    kind: string;
    text: string;
    facts: Fact[];
    by: string;
    atMs: number;
    mine: boolean;
    /** The path below which `approve` and `withdraw` are. */
    routes: string;
    movesCoins: boolean;
    /** The route of the batch, for a payroll. */
    link: string;
}

const listRecipients = ({ recipients, people }: CoinProposal) =>
    [...recipients, ...(people > recipients.length ? ['…'] : [])].join(', ');

function ofCoins(one: CoinProposal): Proposal {
    return {
        ...one,
        text: describeAction(one.kind, one) ?? sentence(one.description),
        facts: [
            [t('column.total'), one.kind === 'limit' ? '' : coins(one.total)],
            [t('nav.users'), one.kind === 'grant' ? listRecipients(one) : ''],
        ],
        routes: '/api/admin',
        // A payroll continues in the background, and its own page shows the progress.
        movesCoins: one.kind !== 'payroll',
        link: one.kind === 'payroll' ? batchLink(one.note) : '',
    };
}

function ofUser({ id, kind, proposer, user, into, email = '', atMs }: UserProposal): Proposal {
    return {
        id,
        kind,
        text: t(`describe.${kind}`, { user: accountLabel(user), into: into ? accountLabel(into) : '', email }),
        facts: [
            [t(into ? 'merge.close' : 'column.user'), user],
            [t('merge.keep'), into ?? ''],
        ],
        by: proposer.name,
        atMs,
        mine: proposer.id === wallet.me?.person.id,
        routes: '/api/admin/user-changes',
        movesCoins: false,
        link: '',
    };
}

/** Returns all open proposals, oldest first. */
export async function getProposals() {
    const [aboutCoins, aboutUsers] = await Promise.all([
        get<CoinProposal[]>('/api/admin/proposals'),
        get<UserProposal[]>('/api/admin/user-changes'),
    ]);
    return [...aboutCoins.map(ofCoins), ...aboutUsers.map(ofUser)].sort((one, other) => one.atMs - other.atMs);
}

export const planApproval = ({ id, text, facts, by, routes, movesCoins, link }: Proposal): Plan => ({
    summary: text,
    facts: [...facts, [t('approvals.by'), by]],
    button: t('approvals.approve'),
    path: `${routes}/approve`,
    body: { id },
    movesCoins,
    done: t('approvals.approved'),
    ondone: () => link && link !== location.hash && navigate(link),
});

export const planWithdrawal = ({ id, text, by, routes, mine }: Proposal): Plan => ({
    summary: t('approvals.withdrawSummary'),
    facts: [
        [t('approvals.proposal'), text],
        [t('approvals.by'), by],
    ],
    button: t(mine ? 'approvals.withdraw' : 'approvals.decline'),
    danger: true,
    path: `${routes}/withdraw`,
    body: { id },
    done: t('approvals.withdrawn'),
});
