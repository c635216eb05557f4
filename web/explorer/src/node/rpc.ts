// A JSON-RPC client for the node that served this page.
const BATCH = 500; // The node's default limit is 1,000 calls per batch.
const TIMEOUT_MS = 40_000; // Longer than the node's own request timeout of 30 s.

export type Call = [method: string, ...params: unknown[]];

/** The node responded with a JSON-RPC error. */
export class RpcError extends Error {
    constructor(
        message: string,
        readonly code: number,
        readonly data?: unknown,
    ) {
        super(message);
    }
}

/** The node could not be reached, or its response was not JSON. */
export class UnreachableError extends Error {}

interface RpcResponse {
    id: number;
    result?: unknown;
    error?: { code: number; message: string; data?: unknown };
}

/** Resolves `path` relative to this page, so that it works behind a proxy that adds a path prefix. */
export const relativeUrl = (path: string) => new URL(path, location.href.split('#')[0]).href;

async function post(body: unknown): Promise<unknown> {
    let response: Response;
    try {
        response = await fetch(relativeUrl('.'), {
            method: 'POST',
            headers: { 'content-type': 'application/json' },
            body: JSON.stringify(body),
            signal: AbortSignal.timeout(TIMEOUT_MS),
        });
    } catch {
        throw new UnreachableError('The node is not responding. It may be restarting, or the network is down.');
    }
    const text = await response.text();
    try {
        return JSON.parse(text);
    } catch {
        throw new UnreachableError(
            `The node responded with HTTP status ${response.status}: ${text.slice(0, 200) || response.statusText}`,
        );
    }
}

function errorOf({ code, message, data }: NonNullable<RpcResponse['error']>): RpcError {
    if (code === 4444) return new RpcError(`This node does not have the requested data: ${message}`, code, data);
    if (code === -32601)
        return new RpcError(
            `The node does not serve a method that this page needs: ${message}. Check that --http.api includes eth.`,
            code,
            data,
        );
    return new RpcError(message, code, data);
}

/** Sends the calls as batches and returns, for each call, its result or its error. */
export async function requestEach(calls: Call[]): Promise<unknown[]> {
    const results: unknown[] = [];
    for (let start = 0; start < calls.length; start += BATCH) {
        const part = calls.slice(start, start + BATCH);
        const responses = await post(part.map(([method, ...params], id) => ({ jsonrpc: '2.0', id, method, params })));
        if (!Array.isArray(responses))
            throw errorOf(
                (responses as RpcResponse).error ?? {
                    code: 0,
                    message: 'The response of the node is not a JSON-RPC batch.',
                },
            );
        const byId = new Map((responses as RpcResponse[]).map((response) => [response.id, response]));
        part.forEach((_, id) => {
            const response = byId.get(id);
            results.push(
                !response
                    ? new RpcError('The node returned no result for this call.', 0)
                    : response.error
                      ? errorOf(response.error)
                      : response.result,
            );
        });
    }
    return results;
}

/** Sends the calls as batches and returns their results. Throws the first error if any call failed. */
export async function requestAll<T extends unknown[]>(...calls: Call[]): Promise<T> {
    const results = await requestEach(calls);
    const failed = results.find((result) => result instanceof Error);
    if (failed) throw failed;
    return results as T;
}

export async function request<T>(...call: Call): Promise<T> {
    return (await requestAll<[T]>(call))[0];
}

export const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error));
