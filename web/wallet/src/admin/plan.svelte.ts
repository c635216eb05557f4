// A plan says exactly what an action will do. parts/PlanDialog.svelte shows it, and sends its request once confirmed.
import { toUnits } from '../lib/amounts';
import { get } from '../lib/api';
import { coins } from '../lib/format';
import type { User } from '../lib/types';
import { t } from './text';
import type { Usage } from './types';

/** A label and its value. A fact with an empty value is not shown. */
export type Fact = [label: string, value: string | User];

export interface Approval {
    /** Undefined if only the server can decide. */
    needed: boolean | undefined;
    reason?: string;
}

export interface Plan {
    /** The effect in one or two sentences. */
    summary: string;
    facts?: Fact[];
    warning?: string;
    /** Whether a second administrator must approve the action. */
    approval?: Approval;
    button: string;
    danger?: boolean;
    path: string;
    body: object;
    /** Repeats the request with one idempotency key until the ledger has decided. */
    movesCoins?: boolean;
    /** The message after a success. */
    done: string;
    ondone?: (response: Record<string, string>) => void;
}

export type Planner = () => Plan | Promise<Plan>;

export const question = $state({ open: null as { title: string; plan: Planner } | null });

/** Asks for the confirmation of an action that needs no further input. */
export function ask(title: string, plan: Planner) {
    question.open = { title, plan };
}

export const getUsage = () => get<Usage>('/api/admin/usage');

/** Returns whether creating or removing `units` exceeds what is left of the caller's approval limit. */
export async function approvalFor(units: bigint): Promise<Approval> {
    const { limit, remaining } = await getUsage();
    const needed = limit !== '' && units > toUnits(remaining);
    return { needed, reason: needed ? t('plan.overLimit', { remaining: coins(remaining) }) : '' };
}
