// Replays the JSON-RPC transcripts of execution-apis against a real node, after importing their genesis and chain. A
// transcript marked `speconly:` is only an example, so its response only has to match the schema.
// usage: rpc-transcripts.mjs --otento PATH --schemas openrpc.tar.zst FOLDER|ARCHIVE…
import { Ajv } from 'ajv';
import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { check, freePorts, run, until } from '../support/lib.mjs';
import { independentStep, suite, teardown } from '../support/suite.mjs';

/** Transcripts to which Otento deliberately responds differently, with the reasons. */
const DIFFERENT = {
    'eth_sendRawTransaction/send-blob-tx.io': 'the transaction pool does not accept blobs',
    'eth_estimateGas/estimate-simple-contract.io': 'the estimate is 0.8 % above the minimum, as in newer geth',
    'eth_getProof/get-account-proof-with-storage.io': 'a short key is a quantity, as the newest set says',
    'eth_getStorage/get-storage-invalid-key-too-large.io': '-32602, as the newest set says',
    'eth_getStorage/get-storage-invalid-key.io': '-32602, as the newest set says',
    'eth_getStorageAt/get-storage-invalid-key-too-large.io': '-32602, as the newest set says',
    'eth_getStorageAt/get-storage-invalid-key.io': '-32602, as the newest set says',
    'testing_buildBlockV1': 'builds blocks for tests of beacon clients',
};
/** Fields that only some versions of the transcripts have. */
const MAY_BE_MISSING = new Set(['totalDifficulty', 'blockTimestamp']);

const options = { otento: 'build/release/bin/otento', schemas: '' };
const sets = [];
for (let i = 2; i < process.argv.length; i++) {
    const name = process.argv[i].replace(/^--/, '');
    if (name !== process.argv[i] && name in options) options[name] = process.argv[++i];
    else sets.push(process.argv[i]);
}
const work = mkdtempSync(join(tmpdir(), 'otento-transcripts-'));

/** Returns the folder of a transcript set, and unpacks it first if it is an archive. */
async function unpacked(path) {
    if (statSync(path).isDirectory()) return path;
    const { code, stderr } = await run('tar', ['--zstd', '-xf', path, '-C', work]);
    check(code === 0, `${path} unpacks: ${stderr}`);
    return join(work, basename(path, '.tar.zst'));
}

/** Returns the first difference between two responses, or an empty string. Error messages may differ. */
function difference(ours, theirs, path = '') {
    const isObject = (value) => value !== null && typeof value === 'object';
    if (!isObject(ours) || !isObject(theirs) || Array.isArray(ours) !== Array.isArray(theirs)) {
        const same = ours === theirs || (/error\.message$/.test(path) && typeof ours === typeof theirs);
        return same ? '' : `${path}: ${JSON.stringify(ours)} instead of ${JSON.stringify(theirs)}`.slice(0, 300);
    }
    for (const key of new Set([...Object.keys(ours), ...Object.keys(theirs)])) {
        if (key in ours && key in theirs) {
            const found = difference(ours[key], theirs[key], `${path}.${key}`);
            if (found) return found;
        } else if (!MAY_BE_MISSING.has(key)) {
            return `${path}.${key}: ${key in ours ? 'not in theirs' : 'missing'}`;
        }
    }
    return '';
}

/** Returns a function that validates a method's result against its schema and returns the violations as text. */
async function schemas(archive) {
    if (!archive) return () => '';
    const folder = await unpacked(archive);
    const file = readdirSync(folder, { recursive: true }).find((name) => /openrpc\.json$/.test(String(name)));
    const methods = new Map(JSON.parse(readFileSync(join(folder, String(file)), 'utf8')).methods.map((method) =>
        [method.name, method]));
    const ajv = new Ajv({ strict: false, logger: false });
    return (method, result) => {
        const known = methods.get(method);
        if (!known) return '';
        return ajv.validate(known.result.schema, result) ? '' : ajv.errorsText();
    };
}

/** Replays one transcript, and returns the first mismatch or an empty string. */
async function replay(url, text, faults) {
    const example = /speconly:/.test(text);
    let request = '';
    for (const line of text.split('\n')) {
        if (line.startsWith('>> ')) request = line.slice(3);
        if (!line.startsWith('<< ')) continue;
        const answer = await fetch(url,
            { method: 'POST', headers: { 'content-type': 'application/json' }, body: request });
        const ours = await answer.json();
        const found = example && ours.result !== undefined ? faults(JSON.parse(request).method, ours.result)
            : difference(ours, JSON.parse(line.slice(3)));
        if (found) return found;
    }
    return '';
}

async function runSet(path, faults) {
    const folder = await unpacked(path);
    const tests = join(folder, 'tests');
    const datadir = join(work, `node-${basename(folder)}`);
    const otento = async (...words) => {
        const { code, stderr } = await run(options.otento, ['--datadir', datadir, ...words]);
        return code === 0 ? '' : stderr.trim().split('\n').at(-1);
    };
    check(/this genesis file is for a public Ethereum client/.test(await otento('init', join(tests, 'genesis.json'))),
        'init rejects a public genesis without --public-rules');
    check(await otento('init', '--public-rules', join(tests, 'genesis.json')) === '',
        'init accepts the genesis with --public-rules');
    const refused = await otento('import', join(tests, 'chain.rlp'));
    check(refused === '', `the chain is imported: ${refused}`);
    const [http, p2p, raft] = await freePorts(3);
    const node = spawn(options.otento,
        ['--datadir', datadir, '--listen.addr', '127.0.0.1', '--port', p2p, '--raftport', raft,
        '--http', '--http.port', http, '--http.api', 'eth,net,web3,debug,txpool'].map(String), { stdio: 'ignore' });
    const ended = new Promise((done) => node.once('exit', done));
    try {
        const url = `http://127.0.0.1:${http}`;
        await until('the node is ready', async () => (await fetch(`${url}/readyz`)).status === 200);
        // Sent transactions stay in the pool, so the transcripts that send and inspect them run last.
        const order = (name) => name.startsWith('txpool_') ? 2 : name.startsWith('eth_sendRaw') ? 1 : 0;
        const files = readdirSync(tests, { recursive: true }).map(String).filter((name) => name.endsWith('.io')).sort()
            .sort((a, b) => order(a) - order(b));
        check(files.length > 0, `${tests} has transcripts`);
        let passed = 0;
        const failed = [];
        const different = [];
        for (const name of files) {
            const found = await replay(url, readFileSync(join(tests, name), 'utf8'), faults);
            if (!found) passed++;
            else if (DIFFERENT[name] ?? DIFFERENT[name.split('/')[0]]) different.push(name);
            else failed.push(`${name} ${found}`);
        }
        console.log(`${basename(folder)}: ${passed} of ${files.length} agree, ${different.length} differ with a listed reason`);
        for (const line of failed) console.log(`  ${line}`);
        return failed.length;
    } finally {
        node.kill('SIGTERM');
        await ended;
    }
}

await suite('JSON-RPC transcripts of execution-apis', async () => {
    teardown(() => rmSync(work, { recursive: true, force: true }));
    const faults = await schemas(options.schemas);
    for (const set of sets) {
        independentStep(`the responses match ${basename(set)}`, async () => {
            check(await runSet(set, faults) === 0, 'no transcript differs without a listed reason');
        });
    }
});
