// Generates the page of limits. The descriptions are here, and each value is read from the constant or default that enforces it.
import { page, readSource, table } from './markdown.mjs';

const RPC = 'server/rpc/options.hpp';
const OPTIONS = 'ledger/config/options.hpp';
const MESSAGES = 'common/net/message_peer.hpp';

/** @typedef {[description: string, file: string, name: string, unit?: 'bytes' | 'ms' | 'ns', setting?: string]} Limit */

/** @type {Record<string, Limit[]>} */
const SECTIONS = {
    'Connections': [
        ['HTTP request body', 'common/net/http.hpp', 'body_bytes_max', 'bytes'],
        ['HTTP request headers', 'common/net/http_parser.hpp', 'HEADER_BYTES_MAX', 'bytes'],
        ['Time for which an idle HTTP connection stays open', 'common/net/http.hpp', 'idle_timeout_ms', 'ms'],
        ['WebSocket message', MESSAGES, 'message_bytes_max', 'bytes'],
        ['Requests that one WebSocket has in progress', MESSAGES, 'in_flight_max'],
        ['Notifications that wait for a slow subscriber', MESSAGES, 'pushed_max'],
        ['Total size of those notifications', MESSAGES, 'pushed_bytes_max', 'bytes'],
        ['Connections to the local socket', 'common/net/ipc_server.hpp', 'connections_max'],
        ['JSON Web Token', 'common/jwt/token.hpp', 'TOKEN_BYTES_MAX', 'bytes'],
    ],
    'JSON-RPC': [
        ['Calls in a batch', OPTIONS, 'rpc_batch_items_max', undefined, '--rpc.batch-request-limit'],
        ['Total size of the responses to a batch', OPTIONS, 'rpc_batch_bytes_max', 'bytes', '--rpc.batch-response-max-size'],
        ['Time for one request', RPC, 'request_timeout_ms', 'ms'],
        ['Gas of `eth_call` and `eth_estimateGas`', OPTIONS, 'rpc_gas_cap', undefined, '--rpc.gascap'],
        ['Fee that a transaction may offer, in wei, unless gas is free', OPTIONS, 'rpc_tx_fee_cap_wei', undefined, '--rpc.txfeecap'],
        ['Wait of `eth_sendRawTransactionSync`', RPC, 'sync_timeout_max_ms', 'ms'],
        ['Blocks that `eth_getLogs` searches', OPTIONS, 'rpc_log_blocks_max', undefined, '--rpc.logblocksmax'],
        ['Logs that `eth_getLogs` returns', OPTIONS, 'rpc_log_results_max', undefined, '--rpc.logresultsmax'],
        ['Addresses in a log filter, and topics in each position', OPTIONS, 'rpc_log_terms_max', undefined, '--rpc.logquerylimit'],
        ['Time of `eth_call`', OPTIONS, 'rpc_call_timeout_ms', 'ms', '--rpc.evmtimeout'],
        ['Revert data in the receipts of one block', 'server/rpc/simulation/revert_reasons.hpp', 'BLOCK_BYTES_MAX', 'bytes'],
        ['Time for tracing one transaction, unless the call sets `timeout`', 'server/rpc/simulation/trace_config.hpp', 'timeout_ns', 'ns'],
        ['Size of a trace', RPC, 'trace_bytes_max', 'bytes'],
        ['Size of a result that is not streamed', 'server/rpc/dispatch/result_stream.hpp', 'RESULT_BYTES_MAX', 'bytes'],
        ['Slots of `debug_storageRangeAt`', 'server/rpc/methods/debug_state.cpp', 'STORAGE_RANGE_SLOTS_MAX'],
        ['Blocks of `eth_simulateV1`', RPC, 'simulated_blocks_max'],
        ['Calls of `eth_simulateV1`', RPC, 'simulated_calls_max'],
        ['Storage slots of `eth_getProof`', RPC, 'proof_slots_max'],
        ['Blocks of `eth_feeHistory`', RPC, 'fee_history_blocks_max'],
        ['Filters on one node, or in the cluster with `--rpc.consistent`', 'cluster/consistency/filter_table.hpp', 'COUNT_MAX'],
        ['Time after which an unused filter expires', 'cluster/consistency/filter_table.hpp', 'IDLE_NS', 'ns'],
        ['Subscriptions on one connection', 'server/rpc/events/subscriptions.hpp', 'PER_CONNECTION_MAX'],
    ],
    'Transactions': [
        ['Size of a transaction on a new chain', 'ledger/types/genesis.hpp', 'tx_size_max', 'bytes', 'txnSizeLimit'],
        ['Size of contract code', 'ledger/types/genesis.hpp', 'code_size_max', 'bytes', 'maxCodeSize'],
        ['Transactions behind a nonce gap, for one account', OPTIONS, 'account_queue', undefined, '--txpool.accountqueue'],
        ['Transactions behind a nonce gap, for all accounts', OPTIONS, 'global_queue', undefined, '--txpool.globalqueue'],
    ],
    'Cluster and files': [
        ['Members that a cluster can have in its lifetime, including removed ones', 'cluster/consensus/membership.cpp', 'IDS_MAX'],
        ['Log entries by which a ready node may lag behind the leader', 'server/backend/readiness.cpp', 'READY_LAG_MAX'],
        ['Entries of `static-nodes.json`', 'ledger/config/static_nodes.hpp', 'STATIC_NODES_MAX'],
        ['Genesis file', 'ledger/config/genesis.hpp', 'GENESIS_BYTES_MAX', 'bytes'],
        ['Other configuration files', 'common/text/text_file.hpp', 'TEXT_FILE_BYTES_MAX', 'bytes'],
    ],
    'Tamper-evident history': [
        ['Policy file', 'common/tlog/policy.hpp', 'POLICY_BYTES_MAX', 'bytes'],
        ['Logs, witnesses and groups in a policy, each', 'common/tlog/policy.hpp', 'POLICY_ITEMS_MAX'],
        ['Signed checkpoint', 'common/tlog/note.hpp', 'NOTE_BYTES_MAX', 'bytes'],
        ['Signatures on a checkpoint', 'common/tlog/note.hpp', 'NOTE_SIGNATURES_MAX'],
        ['Proof file', 'common/tlog/proof.hpp', 'PROOF_BYTES_MAX', 'bytes'],
    ],
    'Wallet': [
        ["Characters in a payment's message", 'wallet/payments/payment_creation.cpp', 'NOTE_CHARACTERS_MAX'],
        ['Idempotency key', 'wallet/payments/idempotency_key.hpp', 'IDEMPOTENCY_KEY_BYTES_MAX', 'bytes'],
        ['Entries in an export of the history', 'wallet/history/export_handlers.cpp', 'EXPORTED_MAX'],
        ['Users in one page of a list', 'wallet/endpoints/user_handlers.cpp', 'USER_PAGE_MAX'],
        ["Body of a user's request", 'wallet/api/dispatch.cpp', 'USER_BODY_BYTES_MAX', 'bytes'],
        ['Payment requests in progress at one instance', 'wallet/api/payment_intake.hpp', 'PAYMENT_REQUESTS_MAX'],
        ['Pending payments of one user', 'wallet/payments/payment_creation.cpp', 'PENDING_PER_USER_MAX'],
        ['API tokens of one user', 'wallet/users/sessions.cpp', 'TOKENS_PER_USER_MAX'],
        ['Uploaded file', 'wallet/table/row.hpp', 'FILE_BYTES_MAX', 'bytes'],
        ['Rows in an uploaded file', 'wallet/table/row.hpp', 'ROWS_MAX'],
        ['Unpacked size of a workbook', 'wallet/table/package.hpp', 'UNPACKED_BYTES_MAX', 'bytes'],
        ['Rows in a response from the audit log', 'wallet/endpoints/audit_handlers.cpp', 'AUDIT_ROWS_MAX'],
    ],
};

/**
 * Returns the value with which a C++ file initializes `name`. It must be a number, optionally shifted left.
 * @param {string} file  Relative to src/.
 * @param {string} name
 */
function readValue(file, name) {
    const pattern = String.raw`\w+ ${name} =\s*(?:size_t\{)?([\d']+)[u}]?(?: << (\d+))?;`;
    const matches = [...readSource(`src/${file}`).matchAll(new RegExp(pattern, 'g'))];
    if (matches.length !== 1) throw new Error(`expected one definition of ${name} in src/${file}, found ${matches.length}`);
    return BigInt(matches[0][1].replaceAll("'", '')) << BigInt(matches[0][2] ?? 0);
}

/** @type {Record<string, [bigint, string][]>} The units to print for each unit of the source, largest first. */
const UNITS = {
    bytes: [[1n << 30n, ' GiB'], [1n << 20n, ' MiB'], [1n << 10n, ' KiB'], [1n, ' bytes']],
    ms: [[1000n, ' s'], [1n, ' ms']],
    ns: [[1_000_000_000n, ' s'], [1n, ' ns']],
};

/**
 * Formats a value in the largest unit that divides it. Zero means that there is no limit.
 * @param {bigint} value
 * @param {string} [unit]
 */
function format(value, unit = '') {
    const [divisor, suffix] = UNITS[unit]?.find(([size]) => value % size === 0n) ?? [1n, ''];
    return value === 0n ? 'no limit' : `${(value / divisor).toLocaleString('en-US')}${suffix}`;
}

export const limitsPage = () => page('Limits', `These are the default limits. The last column names the [flag](otento.md) or [genesis key](genesis.md) that changes a
limit. [JSON-RPC](json-rpc.md#limits) says what happens to a request that exceeds one.`,
...Object.entries(SECTIONS).flatMap(([title, limits]) => [`## ${title}`, table(['Limit', 'Value', 'Setting'],
    limits.map(([description, file, name, unit, setting]) => [description, format(readValue(file, name), unit), setting ? `\`${setting}\`` : '']))]));
