// JSON-RPC over HTTP to the node that served the page.
const BATCH = 500;  // The node takes 1,000.
const TIMEOUT_MS = 40_000;  // The node itself gives up after 30 s.

export type Call = [method: string, ...params: unknown[]];

/** The node answered, with an error. */
export class RpcError extends Error {
    constructor(message: string, readonly code: number, readonly data?: unknown) {
        super(message);
    }
}

/** Nobody answered. */
export class AwayError extends Error {}

interface Answer { id: number; result?: unknown; error?: { code: number; message: string; data?: unknown } }

/** Beside the page, so that a prefix that a proxy adds does no harm. */
export const beside = (path: string) => new URL(path, location.href.split('#')[0]).href;

async function post(body: unknown): Promise<unknown> {
    let response: Response;
    try {
        response = await fetch(beside('.'), {
            method: 'POST',
            headers: { 'content-type': 'application/json' },
            body: JSON.stringify(body),
            signal: AbortSignal.timeout(TIMEOUT_MS),
        });
    } catch {
        throw new AwayError('The node is not responding. It may be restarting, or the network is down.');
    }
    const text = await response.text();
    try {
        return JSON.parse(text);
    } catch {
        throw new AwayError(`The node responded with HTTP status ${response.status}: ${text.slice(0, 200) || response.statusText}`);
    }
}

function errorOf({ code, message, data }: NonNullable<Answer['error']>): RpcError {
    if (code === 4444) return new RpcError(`This node does not have the requested data: ${message}`, code, data);
    if (code === -32601) return new RpcError(`The node does not serve a method that this page needs: ${message}. Check that --http.api includes eth.`, code, data);
    return new RpcError(message, code, data);
}

/** Several calls in one request: each result, or the error in its place. */
export async function askEach(calls: Call[]): Promise<unknown[]> {
    const results: unknown[] = [];
    for (let start = 0; start < calls.length; start += BATCH) {
        const part = calls.slice(start, start + BATCH);
        const answers = await post(part.map(([method, ...params], id) => ({ jsonrpc: '2.0', id, method, params })));
        if (!Array.isArray(answers)) throw errorOf((answers as Answer).error ?? { code: 0, message: 'The response of the node is not a JSON-RPC batch.' });
        const byId = new Map((answers as Answer[]).map((answer) => [answer.id, answer]));
        part.forEach((_, id) => {
            const answer = byId.get(id);
            results.push(!answer ? new RpcError('The node returned no result for this call.', 0)
                : answer.error ? errorOf(answer.error) : answer.result);
        });
    }
    return results;
}

/** Several calls in one request; the first error ends it. */
export async function askAll<T extends unknown[]>(...calls: Call[]): Promise<T> {
    const results = await askEach(calls);
    const failed = results.find((result) => result instanceof Error);
    if (failed) throw failed;
    return results as T;
}

export async function ask<T>(...call: Call): Promise<T> {
    return (await askAll<[T]>(call))[0];
}

export const messageOf = (error: unknown) => error instanceof Error ? error.message : String(error);
