// The client for the wallet API (see /openapi.json), and the state that all views share.
import { errorSummary } from './messages.svelte';

export interface User {
    id: string;
    name: string;
    email: string;
    role: 'user' | 'auditor' | 'admin';
    active: boolean;
    emailVerified: boolean;
    mergedInto: string;
    /** On the last user of a page, the cursor of the next page. */
    next?: string;
}
export interface Me {
    person: User;
    balance: string;
    toGiveAway: string;
    paused: boolean;
    /** False if no node responds, so the balance may be out of date. */
    ledger: boolean;
    csrf: string;
    changes: number;
}
export interface Start {
    coin: { name: string; symbol: string; places: number };
    logIn: string;
    people: User[];
}
export interface Payment {
    id: string;
    state: 'sending' | 'done' | 'failed' | 'proposed';
    failure: string;
    amount: string;
}
export interface Entry {
    cursor: string;
    transaction: string;
    kind: string;
    type: 'transfer' | 'bonus' | 'mint' | 'burn';
    from: string;
    to: string;
    outgoing: boolean;
    amount: string;
    category: string;
    message: string;
    atMs: number;
}

const RETRY_MS = 1000;

export const wallet = $state({
    start: null as Start | null,
    me: null as Me | null,
    /** True only if the server has said so. After any other error, the user may still be logged in. */
    loggedOut: false,
    /** Counts the changes to the user's own account. */
    changes: 0,
    /** Counts the notifications of new public bonuses. */
    feedChanges: 0,
    offline: false,
});

/** An error response from the API. Branch on `code`: the message is for users and may change. */
export class ApiError extends Error {
    readonly code: string;
    /** True if the request may or may not have been carried out, or the server asks for a retry. */
    readonly retryable: boolean;

    constructor(response: Response, body: { error?: string; code?: string } | null) {
        super(body?.error ?? `HTTP ${response.status} ${response.statusText}`);
        this.code = body?.code ?? '';
        this.retryable = response.ok || response.status >= 500 || [408, 429].includes(response.status);
    }
}

/** Returns the JSON body of a response. Throws an ApiError, or a TypeError if the server is unreachable. */
async function request<T>(path: string, init: RequestInit = {}): Promise<T> {
    const response = await fetch(path, init);
    // A proxy's error page, or a response that was cut off, is not JSON.
    const body = (await response.json().catch(() => null)) as (T & { error?: string; code?: string }) | null;
    if (!response.ok || body === null) throw new ApiError(response, body);
    return body;
}

export const get = <T>(path: string, query: Record<string, string> = {}) =>
    request<T>(`${path}${Object.keys(query).length ? `?${new URLSearchParams(query)}` : ''}`);

/** Sends a POST request. Repeating it with the same `idempotencyKey` has no further effect. */
export const post = <T>(path: string, body: object, idempotencyKey = '') =>
    request<T>(path, {
        method: 'POST',
        body: JSON.stringify(body),
        headers: {
            'content-type': 'application/json',
            'otento-csrf': wallet.me?.csrf ?? '',
            ...(idempotencyKey ? { 'idempotency-key': idempotencyKey } : {}),
        },
    });

/** The idempotency keys of the requests whose outcome the page has not learned, by user, path and body. */
const unsettledKeys: Record<string, string | undefined> = {};

/**
 * Submits a payment, and repeats the request until its outcome is known. If an error ends that, submitting the same
 * payment again uses the same idempotency key. `onPending` receives the reason for a delay.
 */
export async function submitPayment(path: string, body: object, onPending: (reason: string) => void): Promise<Payment> {
    const identity = JSON.stringify([wallet.me?.person.id, path, body]);
    const idempotencyKey = (unsettledKeys[identity] ??= crypto.randomUUID());
    for (;;) {
        try {
            const payment = await post<Payment>(path, body, idempotencyKey);
            if (payment.state !== 'sending') {
                unsettledKeys[identity] = undefined;
                return payment;
            }
            onPending(payment.failure);
        } catch (error) {
            // The payment may or may not have been stored. The idempotency key makes a retry safe.
            if (!(error instanceof TypeError) && !(error instanceof ApiError && error.retryable)) throw error;
            onPending(errorMessage(error));
        }
        await new Promise((resume) => {
            setTimeout(resume, RETRY_MS);
        });
    }
}

/** Reloads the user's account, and records whether the server is reachable. */
export async function refresh() {
    try {
        wallet.start ??= await get<Start>('/api/start');
        wallet.me = await get<Me>('/api/me');
        wallet.loggedOut = false;
        wallet.offline = false;
    } catch (error) {
        const loggedOut = error instanceof ApiError && error.code === 'AUTHENTICATION_REQUIRED';
        if (loggedOut) [wallet.me, wallet.loggedOut] = [null, true];
        wallet.offline = !loggedOut;
    }
}

let stream: EventSource | null = null;
/** Subscribes to events while a user is logged in. Only a change to the user's own account reloads it. */
export function watch() {
    stream?.close();
    stream = null;
    if (!wallet.me) return;
    const source = new EventSource(`/api/live?since=${wallet.me.changes}&feed=1`);
    source.onmessage = () => {
        wallet.changes++;
        void refresh();
    };
    source.addEventListener('feed', () => {
        wallet.feedChanges++;
    });
    source.onerror = () => {
        // After an error status, the browser does not reconnect by itself.
        if (source.readyState === EventSource.CLOSED) wallet.offline = true;
    };
    stream = source;
}

/** Reloads the account and the lists after an outage, during which events may have been lost. */
export async function reconnect() {
    await refresh();
    if (wallet.offline || wallet.me?.ledger === false) return;
    wallet.changes++;
    watch();
}

export async function logIn(userId: string) {
    await post('/api/login', { person: userId });
    await refresh();
    watch();
}

export async function logOut() {
    await post('/api/logout', {});
    [wallet.me, wallet.loggedOut] = [null, true];
    watch();
}

/** Returns the text of an error, after a summary in the selected language if there is one. */
export function errorMessage(error: unknown) {
    const text = error instanceof Error ? error.message : String(error);
    const summary = error instanceof ApiError ? errorSummary(error.code) : '';
    return summary ? `${summary} (${text})` : text;
}

/** Returns a user's name with their address, or with the start of their ID if they have none, to tell namesakes apart. */
export const userLabel = (user: User) => `${user.name} (${user.email || user.id.slice(0, 8)})`;

/** Returns a label that also tells apart duplicate accounts, which can share a name and an address. */
export const accountLabel = (user: User) =>
    user.email ? `${userLabel(user)} ${user.id.slice(0, 8)}` : userLabel(user);
