// The client for the wallet API (see /openapi.json), and the state that all views share.
export interface User {
    id: string;
    name: string;
    email: string;
    role: 'user' | 'auditor' | 'admin';
    active: boolean;
}
export interface Me {
    person: User;
    balance: string;
    toGiveAway: string;
    paused: boolean;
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
    kind: string;
    from: string;
    to: string;
    outgoing: boolean;
    amount: string;
    category: string;
    message: string;
    atMs: number;
}

const RETRY_MS = 1000;

export const wallet = $state<{ start: Start | null; me: Me | null; changes: number; offline: boolean }>({
    start: null,
    me: null,
    changes: 0,
    offline: false,
});

/** An error response from the API. Branch on `code`: the message is for users and may change. */
export class ApiError extends Error {
    readonly code: string;
    /** True for all error codes with HTTP status 503, after which a request may be sent again. */
    readonly retryable: boolean;

    constructor(response: Response, body: { error?: string; code?: string }) {
        super(body.error ?? response.statusText);
        this.code = body.code ?? '';
        this.retryable = response.status === 503;
    }
}

/** Returns the JSON body of a response. Throws an ApiError, or a TypeError if the server is unreachable. */
async function request<T>(path: string, init: RequestInit = {}): Promise<T> {
    const response = await fetch(path, init);
    const body = (await response.json()) as T & { error?: string; code?: string };
    if (!response.ok) throw new ApiError(response, body);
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

/** Submits a payment, and repeats the request with the same idempotency key until its outcome is known. */
export async function submitPayment(path: string, body: object, idempotencyKey: string): Promise<Payment> {
    for (;;) {
        try {
            const payment = await post<Payment>(path, body, idempotencyKey);
            if (payment.state !== 'sending') return payment;
        } catch (error) {
            // The payment may or may not have been stored. The idempotency key makes a retry safe.
            if (!(error instanceof TypeError) && !(error instanceof ApiError && error.retryable)) throw error;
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
        wallet.offline = false;
    } catch (error) {
        const loggedOut = error instanceof ApiError && error.code === 'AUTHENTICATION_REQUIRED';
        if (loggedOut) wallet.me = null;
        wallet.offline = !loggedOut;
    }
}

let stream: EventSource | null = null;
/** Subscribes to change events while a user is logged in, and refreshes the account after each one. */
export function watch() {
    stream?.close();
    stream = null;
    if (!wallet.me) return;
    stream = new EventSource(`/api/live?since=${wallet.me.changes}`);
    stream.onmessage = () => {
        wallet.changes++;
        void refresh();
    };
}

export async function logIn(userId: string) {
    await post('/api/login', { person: userId });
    await refresh();
    watch();
}

export async function logOut() {
    await post('/api/logout', {});
    wallet.me = null;
    watch();
}

export const errorMessage = (error: unknown) => (error instanceof Error ? error.message : String(error));
