// Generates the pages of RPC methods and metrics from what a running cluster reports.
import { connect } from 'node:net';
import { join } from 'node:path';
import { Cluster } from '../../e2e/support/lib.mjs';
import { escape, page, table } from './markdown.mjs';

/** @typedef {{ name: string, summary: string, params: { name: string, required: boolean }[], result: { description: string } }} Method */

/**
 * Returns the methods that rpc.discover lists on a node's local socket, which serves every namespace.
 * @param {string} socketPath
 * @returns {Promise<Method[]>}
 */
async function discover(socketPath) {
    const socket = connect(socketPath).setEncoding('utf8');
    socket.write(`${JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'rpc.discover' })}\n`);
    let response = '';
    for await (const chunk of socket) {
        response += chunk;
        if (response.endsWith('\n')) break;
    }
    return JSON.parse(response).result.methods;
}

/** @param {Method[]} methods */
function methodsPage(methods) {
    /** @param {Method} method */
    const namespaceOf = (method) => method.name.split(/[_.]/)[0];
    /** @param {Method} method */
    const row = ({ name, summary, params, result }) => {
        if (!summary) throw new Error(`${name} has no summary`);
        return [`\`${name}\``, escape(summary), params.map((one) => one.required ? `\`${one.name}\`` : `\`[${one.name}]\``).join(', '),
            escape(result.description)];
    };
    return page('JSON-RPC methods', `\`--http.api\` and \`--ws.api\` choose the namespaces that a port serves. The local socket serves all of them.
\`rpc.discover\` returns this list as an OpenRPC document. Parameters are positional, and those in brackets are optional.
[JSON-RPC](json-rpc.md) describes behaviour that clients notice, and [the protocol](json-rpc-protocol.md) describes encodings and errors.`,
    ...[...new Set(methods.map(namespaceOf))].flatMap((namespace) => [`## ${namespace}`,
        table(['Method', 'Description', 'Parameters', 'Result'], methods.filter((method) => namespaceOf(method) === namespace).map(row))]));
}

/** @param {string} exposition  The body of /metrics. */
function metricsPage(exposition) {
    const rows = [...exposition.matchAll(/^# HELP (\S+) (.*)\n# TYPE \S+ (\w+)/gm)].map(([, name, help, type]) => {
        const labels = new RegExp(`^${name}\\{(.*)\\}`, 'm').exec(exposition)?.[1] ?? '';
        return [`\`${name}\``, type, [...labels.matchAll(/(\w+)="/g)].map(([, label]) => `\`${label}\``).join(', '), escape(help)];
    });
    return page('Metrics', `A node serves these metrics in the Prometheus text format at \`/metrics\` on its HTTP port. Counters start at zero when the
process starts. [Monitor a cluster](../how-to/monitor.md) has alert rules and a dashboard.`, table(['Metric', 'Type', 'Labels', 'Description'], rows));
}

/**
 * Starts a cluster and returns both pages by file name.
 * @param {string} otento  Path of the program.
 * @returns {Promise<Record<string, string>>}
 */
export async function runningNodePages(otento) {
    const cluster = await Cluster.start({ otento, permissioned: 'ACME' });
    try {
        const [node] = cluster.nodes;
        return {
            'rpc-methods.md': methodsPage(await discover(join(node.datadir, 'geth.ipc'))),
            'metrics.md': metricsPage(await (await fetch(`${node.rpc}/metrics`)).text()),
        };
    } finally {
        await cluster.stop();
    }
}
