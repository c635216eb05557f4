// The plans for changes to allowances.
import { get, type Query } from '../../lib/api';
import { coins } from '../../lib/format';
import type { User } from '../../lib/types';
import { formatUnits, readAmount, toAmount } from '../amounts';
import { approvalFor, type Fact, type Plan } from '../plan.svelte';
import { t } from '../text';
import type { Override, Schedule } from '../types';

type Target = Pick<Override, 'department' | 'user'>;

export const getSchedule = () => get<Schedule>('/api/admin/allowance-schedule');

/** Returns the number of users that a change affects, their total for one period, and the need for approval. */
async function preview(change: Query) {
    const { users, total, needsApproval } = await get<{ users: number; total: string; needsApproval: boolean }>(
        '/api/admin/allowance-preview',
        change,
    );
    const facts: Fact[] = [
        [t('column.people'), t('count.people', { count: users })],
        [t('schedule.total'), coins(total)],
    ];
    return { facts, approval: { needed: needsApproval } };
}

export async function planSchedule(before: Schedule, interval: Schedule['interval'], typed: string): Promise<Plan> {
    const request = { path: '/api/admin/allowance-schedule', movesCoins: true, done: t('schedule.done') };
    if (interval === 'off') {
        return {
            ...request,
            summary: t('schedule.offSummary'),
            approval: { needed: false },
            button: t('schedule.turnOff'),
            danger: true,
            body: { interval },
        };
    }
    const body = { interval, amount: toAmount(readAmount(typed, { zero: true })) };
    const { facts, approval } = await preview(body);
    const starts = before.interval === 'off';
    return {
        ...request,
        summary: t(starts ? 'schedule.onSummary' : 'schedule.changeSummary'),
        facts: [
            [t('schedule.interval'), t(`interval.${interval}`)],
            [t('schedule.amount'), coins(body.amount)],
            ...facts,
        ],
        approval,
        button: t(starts ? 'schedule.turnOn' : 'schedule.change'),
        body,
    };
}

/** Returns the plan that sets an override or, without `typed`, removes it. */
export async function planOverride({ department, user }: Target, typed?: string): Promise<Plan> {
    const amount = typed === undefined ? '' : toAmount(readAmount(typed, { zero: true }));
    const body = { ...(user ? { user: user.id } : { department }), amount };
    const { facts, approval } = await preview(body);
    return {
        summary: t(amount ? 'override.summary' : 'override.removeSummary'),
        facts: [
            user ? [t('column.user'), user] : [t('column.department'), department],
            [t('schedule.amount'), amount && coins(amount)],
            ...(user && amount ? [] : facts),
        ],
        approval,
        button: t(amount ? 'override.save' : 'override.remove'),
        danger: !amount,
        path: '/api/admin/allowance-overrides',
        body,
        movesCoins: true,
        done: t(amount ? 'override.done' : 'override.removed'),
    };
}

/** Returns the plan that replaces what is left of the allowance of `users`, or of everyone. */
export async function planGrant(typed: string, users?: User[]): Promise<Plan> {
    const units = readAmount(typed, { zero: true });
    if (users?.length === 0) {
        throw new Error(t('field.chooseUser'));
    }
    const count = users?.length ?? (await getSchedule()).users;
    const total = units * BigInt(count);
    return {
        summary: t('grant.summary'),
        facts: [
            ...(users?.map((user): Fact => [t('column.user'), user]) ?? []),
            [t('column.people'), users ? '' : t('grant.everyoneCount', { count })],
            [t('schedule.amount'), formatUnits(units)],
            [t('column.total'), formatUnits(total)],
        ],
        approval: await approvalFor(total),
        button: t('grant.button'),
        path: '/api/admin/allowances',
        body: { amount: toAmount(units), people: users?.map(({ id }) => id) },
        movesCoins: true,
        done: t('grant.done'),
    };
}

export async function planPeriod(): Promise<Plan> {
    const { users, interval } = await getSchedule();
    return {
        summary: t('period.summary'),
        facts: [[t('column.people'), t('grant.everyoneCount', { count: users })]],
        warning: interval === 'off' ? '' : t('period.warning'),
        approval: { needed: false },
        button: t('period.button'),
        danger: true,
        path: '/api/admin/period',
        body: {},
        movesCoins: true,
        done: t('period.done'),
    };
}
