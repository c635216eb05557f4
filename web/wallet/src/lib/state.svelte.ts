// The state that all pages share. session.ts keeps it up to date.
import type { Allowance, Company, Me, Start } from './types';

export const wallet = $state({
    start: null as Start | null,
    company: null as Company | null,
    me: null as Me | null,
    /** The user's allowance for each period. What is left of it is `me.toGiveAway`. */
    allowance: null as Allowance | null,
    /** True only if the server has said so. After any other error, the user may still be logged in. */
    loggedOut: false,
    offline: false,
    /** Counts the changes to the user's own account. */
    changes: 0,
    /** Counts the changes to the public feed. */
    feedChanges: 0,
    /** Counts the events about new notifications. */
    notificationChanges: 0,
    /** The number of unread notifications. */
    unread: 0,
});
