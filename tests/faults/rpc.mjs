// An HTTP and JSON-RPC client for one node, which distinguishes an error response from a missing response.
import { Agent, request } from 'node:http';

const PORT = 8545;
const BATCH = 200;
const agent = new Agent({ keepAlive: true, timeout: 4000 });

/** The node returned a JSON-RPC error. Any other exception means that no response arrived. */
export class RpcError extends Error {}

/** @typedef {[method: string, params?: unknown[]]} Call */
/** @typedef {{ id: number, result?: any, error?: { message: string } }} Reply */

/**
 * Sends a GET request, or a POST request if there is a body. `fetch` needs several times as much CPU, which the nodes would lack.
 * @param {string} url
 * @param {number} timeoutMs
 * @param {string} [body]
 * @returns {Promise<{ status: number, headers: import('node:http').IncomingHttpHeaders, text: string }>}
 */
function send(url, timeoutMs, body) {
    return new Promise((done, fail) => {
        const options = body === undefined ? { agent } : { agent, method: 'POST',
            headers: { 'content-type': 'application/json' } };
        const sent = request(url, options, (response) => {
            let text = '';
            response.setEncoding('utf8').on('data', (chunk) => { text += chunk; }).on('error', fail)
                .on('end', () => done({ status: response.statusCode ?? 0, headers: response.headers, text }));
        });
        const timer = setTimeout(() =>
            sent.destroy(new Error(`no response from ${url} within ${timeoutMs} ms`)), timeoutMs);
        sent.on('error', fail).on('close', () => clearTimeout(timer)).end(body);
    });
}

export class Rpc {
    /** @param {string} host */
    constructor(host) { this.base = `http://${host}:${PORT}`; }

    /**
     * @param {string} path
     * @param {number} [timeoutMs]
     */
    async get(path, timeoutMs = 3000) {
        const { status, text } = await send(this.base + path, timeoutMs);
        return { status, text: text.trim() };
    }

    /**
     * @param {unknown} body
     * @param {number} timeoutMs
     * @returns {Promise<{ role: string | null, body: any }>}
     */
    async #post(body, timeoutMs) {
        const { headers, text } = await send(this.base, timeoutMs, JSON.stringify(body));
        return { role: headers['otento-role']?.toString() ?? null, body: JSON.parse(text) };
    }

    /**
     * @param {string} method
     * @param {unknown[]} [params]
     * @param {number} [timeoutMs]
     * @returns {Promise<any>}
     */
    async call(method, params = [], timeoutMs = 3000) {
        const { body } = await this.#post({ jsonrpc: '2.0', id: 1, method, params }, timeoutMs);
        if (body.error) throw new RpcError(body.error.message);
        return body.result;
    }

    /**
     * Sends the calls as one batch. Returns their results, and the role that the node reported in the response.
     * @param {Call[]} calls
     * @param {number} [timeoutMs]
     * @returns {Promise<{ role: string | null, results: any[] }>}
     */
    async callBatch(calls, timeoutMs = 30_000) {
        const { role, body } = await this.#post(
            calls.map(([method, params = []], id) => ({ jsonrpc: '2.0', id, method, params })), timeoutMs);
        if (!Array.isArray(body)) throw new RpcError(body.error?.message ?? JSON.stringify(body));
        const results = /** @type {Reply[]} */ (body).sort((a, b) => a.id - b.id).map((reply) => {
            if (reply.error) throw new RpcError(`${calls[reply.id][0]}: ${reply.error.message}`);
            return reply.result;
        });
        return { role, results };
    }

    /**
     * Sends any number of calls in batches, and returns their results in order.
     * @param {Call[]} calls
     * @returns {Promise<any[]>}
     */
    async callAll(calls) {
        const out = [];
        for (let i = 0; i < calls.length; i += BATCH) {
            out.push(...(await this.callBatch(calls.slice(i, i + BATCH))).results);
        }
        return out;
    }

    /**
     * Returns the value of a metric, or NaN if /metrics does not have it.
     * @param {string} name
     */
    async metric(name) {
        const { text } = await this.get('/metrics');
        return Number(new RegExp(`^${name}(?:{[^}]*})? (\\S+)`, 'm').exec(text)?.[1]);
    }
}

/** @param {number} number */
export const hex = (number) => '0x' + number.toString(16);
