// The plans for changes to one user.
import { toUnits } from '../../lib/amounts';
import { get } from '../../lib/api';
import { coins } from '../../lib/format';
import { refresh } from '../../lib/session';
import { wallet } from '../../lib/state.svelte';
import type { User } from '../../lib/types';
import { formatUnits, readAmount, toAmount } from '../amounts';
import { approvalFor, getUsage, type Approval, type Plan } from '../plan.svelte';
import { sharedText, t } from '../text';
import type { Account } from '../types';

export const getAccount = (id: string) => get<Account>('/api/admin/user', { person: id });

/** Returns whether a change needs approval. While a limit is set, adding an active administrator does. */
async function approvalOfAccess(addsAdministrator: boolean): Promise<Approval> {
    const needed = addsAdministrator && (await getUsage()).limit !== '';
    return { needed, reason: needed ? t('role.approval') : '' };
}

export async function planSupply(kind: 'mint' | 'burn', id: string, typed: string, message: string): Promise<Plan> {
    const units = readAmount(typed);
    const [user, approval] = await Promise.all([getAccount(id), approvalFor(units)]);
    const after = toUnits(user.balance) + (kind === 'mint' ? units : -units);
    if (after < 0n) {
        throw new Error(t('burn.tooMuch', { balance: coins(user.balance) }));
    }
    const amount = formatUnits(units);
    return {
        summary: t(`${kind}.summary`),
        facts: [
            [t('column.user'), user],
            [t('column.amount'), amount],
            [t('user.balance'), `${coins(user.balance)} → ${formatUnits(after)}`],
            [t('field.message'), message],
        ],
        approval,
        button: t(`${kind}.button`, { amount }),
        danger: kind === 'burn',
        path: `/api/admin/${kind}`,
        body: { person: id, amount: toAmount(units), message },
        movesCoins: true,
        done: t(`${kind}.done`, { amount, name: user.name }),
    };
}

export async function planRole(user: User, role: User['role']): Promise<Plan> {
    if (role === user.role) {
        throw new Error(t('role.unchanged'));
    }
    return {
        summary: t(`role.${role}`),
        facts: [
            [t('column.user'), user],
            [t('column.role'), `${sharedText(`role.${user.role}`)} → ${sharedText(`role.${role}`)}`],
        ],
        warning: user.id === wallet.me?.person.id ? t('user.self') : '',
        approval: await approvalOfAccess(role === 'admin' && user.active),
        button: t('role.title'),
        path: '/api/admin/user',
        body: { person: user.id, role },
        done: t('role.done'),
        ondone: () => void refresh(),
    };
}

export async function planDisable(id: string): Promise<Plan> {
    const user = await getAccount(id);
    const isBurned = wallet.company?.leaverBalance === 'burn' && toUnits(user.balance) > 0n;
    return {
        summary: t('disable.summary'),
        facts: [
            [t('column.user'), user],
            [
                t('user.balance'),
                t(isBurned ? 'disable.burned' : 'disable.kept', {
                    amount: coins(user.balance),
                    days: wallet.company?.leaverGraceDays ?? 0,
                }),
            ],
        ],
        warning: user.id === wallet.me?.person.id ? t('user.self') : '',
        approval: { needed: false, reason: isBurned && (await getUsage()).limit ? t('disable.approval') : '' },
        button: t('disable.title'),
        danger: true,
        path: '/api/admin/user',
        body: { person: id, active: false },
        done: t('disable.done'),
    };
}

export async function planEnable(user: User): Promise<Plan> {
    return {
        summary: t('enable.summary'),
        facts: [[t('column.user'), user]],
        approval: await approvalOfAccess(user.role === 'admin'),
        button: t('enable.title'),
        path: '/api/admin/user',
        body: { person: user.id, active: true },
        done: t('enable.done'),
    };
}
