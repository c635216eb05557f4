// A JSON-RPC client for the node that served this page.
const BATCH = 500;  // The node's default limit is 1,000 calls per batch.
const TIMEOUT_MS = 40_000;  // Longer than the node's own request timeout of 30 s.

export type Call = [method: string, ...params: unknown[]];

/** The node responded with a JSON-RPC error. */
export class RpcError extends Error {
    constructor(message: string, readonly code: number, readonly data?: unknown) {
        super(message);
    }
}

/** The node could not be reached, or its response was not JSON. */
export class AwayError extends Error {}

interface Answer { id: number; result?: unknown; error?: { code: number; message: string; data?: unknown } }

/** Resolves `path` relative to this page, so that it works behind a proxy that adds a path prefix. */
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

/** Sends the calls as batches and returns, for each call, its result or its error. */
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

/** Sends the calls as batches and returns their results. Throws the first error if any call failed. */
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
