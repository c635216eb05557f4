// The administration pages' names for the objects that the wallet's API returns.
export type {
    Account as Balance,
    AllowanceOverride as Override,
    AllowanceSchedule as Schedule,
    Audit as Reconciliation,
    AuditEvent,
    Duplicates,
    Integrations,
    LimitUsage as Usage,
    Overview,
    Payroll as Batch,
    PayrollDetails as BatchDetails,
    PayrollLine as Line,
    Proposal as CoinProposal,
    ReportedPost,
    Reversal as ReversalPreview,
    Scim,
    UserChange as UserProposal,
    UserDetails as Account,
    Webhook,
} from '../lib/types';
import type { AuditEvent } from '../lib/types';

/** The fields that proposals and audit events share. */
export type ActionDetails = Pick<AuditEvent, 'to' | 'toEmail' | 'amount' | 'people' | 'note'>;
