// The client for the wallet's API (see /openapi.json).
import { language, t } from './i18n.svelte';
import { wallet } from './state.svelte';
import type { Progress } from './types';

export type Query = Record<string, string | number | undefined>;

const RETRY_MS = 1000;
const DOWNLOAD_URL_LIFETIME_MS = 60_000;

/** An error response from the API. Branch on `code`: the message is for users and may change. */
export class ApiError extends Error {
    readonly code: string;
    readonly status: number;
    /** True if the request may or may not have been carried out, or the server asks for a retry. */
    readonly retryable: boolean;

    constructor(response: Response, body: { error?: string; code?: string } | null) {
        super(body?.error ?? t('error.http', { status: response.status }));
        this.code = body?.code ?? '';
        this.status = response.status;
        this.retryable = response.ok || response.status >= 500 || [408, 429].includes(response.status);
    }
}

/** The server did not respond, so the request may or may not have been carried out. */
class NetworkError extends Error {}

/** Returns the text of an error as a sentence in the selected language. */
export function errorMessage(error: unknown) {
    const text = error instanceof Error ? error.message : String(error);
    return text.replace(/^[a-z]/, (first) => first.toUpperCase());
}

/** Returns a path with a query string. Empty fields are left out. */
export function withQuery(path: string, query: Query = {}) {
    const fields = Object.entries(query).flatMap(([name, value]) =>
        value === undefined || value === '' ? [] : [[name, String(value)]],
    );
    return fields.length > 0 ? `${path}?${new URLSearchParams(fields)}` : path;
}

/** Sends a request, and returns the response if its status is a success. */
async function send(path: string, init: RequestInit = {}) {
    const headers = { ...init.headers, 'otento-language': language() };
    const response = await fetch(path, { ...init, headers }).catch(() => {
        throw new NetworkError(t('error.network'));
    });
    if (response.ok) {
        return response;
    }
    // A proxy's error page is not JSON.
    const error = new ApiError(response, await response.json().catch(() => null));
    if (error.code === 'AUTHENTICATION_REQUIRED') {
        [wallet.me, wallet.loggedOut] = [null, true];
    }
    throw error;
}

async function request<T>(path: string, init?: RequestInit): Promise<T> {
    const response = await send(path, init);
    return response.json().catch(() => {
        throw new ApiError(response, null);
    });
}

export const get = <T>(path: string, query?: Query) => request<T>(withQuery(path, query));

/** Returns null if the object that the query names does not exist. */
export const getIfFound = <T>(path: string, query: Query) =>
    get<T>(path, query).catch((error: unknown) => {
        if (error instanceof ApiError && error.status === 404) {
            return null;
        }
        throw error;
    });

/** Sends a POST request. Repeating it with the same `idempotencyKey` has no further effect. */
export const post = <T>(path: string, body: object = {}, idempotencyKey = '') =>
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
const unsettledKeys = new Map<string, string>();

/**
 * Submits a request that moves coins, and repeats it until its outcome is known. If an error ends that, submitting the
 * same request again uses the same idempotency key. `onPending` receives the reason for a delay.
 */
export async function submitPayment<T extends Progress = Progress>(
    path: string,
    body: object,
    onPending: (reason: string) => void = () => {},
): Promise<T> {
    const userId = wallet.me?.person.id;
    const identity = JSON.stringify([userId, path, body]);
    const idempotencyKey = unsettledKeys.get(identity) ?? crypto.randomUUID();
    unsettledKeys.set(identity, idempotencyKey);
    // A retry must not use the session of the next user of this browser.
    while (wallet.me?.person.id === userId) {
        try {
            const payment = await post<T>(path, body, idempotencyKey);
            if (payment.state !== 'sending') {
                unsettledKeys.delete(identity);
                return payment;
            }
            onPending(payment.failure ?? '');
        } catch (error) {
            // The payment may or may not have been stored. The idempotency key makes a retry safe.
            if (!(error instanceof NetworkError) && !(error instanceof ApiError && error.retryable)) {
                throw error;
            }
            onPending(errorMessage(error));
        }
        await new Promise((resume) => {
            setTimeout(resume, RETRY_MS);
        });
    }
    throw new Error(t('payment.loggedOut'));
}

/** Saves a file from the API. Unlike a plain link, it throws the server's error if there is no file. */
export async function download(path: string, query?: Query) {
    const response = await send(withQuery(path, query));
    const link = document.createElement('a');
    link.href = URL.createObjectURL(new Blob([await response.blob()], { type: 'application/octet-stream' }));
    link.download = /filename="(.*?)"/.exec(response.headers.get('content-disposition') ?? '')?.[1] ?? '';
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), DOWNLOAD_URL_LIFETIME_MS);
}
