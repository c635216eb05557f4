// Writes first inputs for the fuzz targets into FOLDER/<target>/: real blocks, transactions and genesis documents
// from tests/data, programs from the public vectors if they are present, and a few handwritten ones. The fuzzer goes on from there.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { tlogSeeds } from './tlog-seeds.mjs';

const ROOT = resolve(dirname(fileURLToPath(import.meta.url)), '../..');
const VECTORS = resolve(ROOT, process.env.OTENTO_VECTORS ?? '../shared/vectors');
const folder = process.argv[2];
const BLOCKS = 60;
const TRANSACTIONS = 200;

let count = 0;
function write(target, content) {
    const into = join(folder, target);
    mkdirSync(into, { recursive: true });
    writeFileSync(join(into, `seed-${count++}`), content);
}

/// [begin of payload, end of item] of the RLP item at `at`.
function item(bytes, at) {
    const first = bytes[at];
    if (first < 0x80) return [at, at + 1];
    const short = first < 0xc0 ? first - 0x80 : first - 0xc0;
    if (short < 56) return [at + 1, at + 1 + short];
    const size = short - 55;
    const begin = at + 1 + size;
    return [begin, begin + Number(BigInt('0x' + bytes.subarray(at + 1, begin).toString('hex')))];
}

function seedsOfChain(file) {
    const raw = readFileSync(file);
    const bytes = file.endsWith('.gz') ? gunzipSync(raw) : raw;
    let transactions = 0;
    for (let at = 0, n = 0; at < bytes.length && n < BLOCKS; n++) {
        const [body, end] = item(bytes, at);
        const block = bytes.subarray(at, end);
        write('fuzz_block', block);
        write('fuzz_rlp', block);
        if (n === 0) write('fuzz_archive', block);
        const header = item(bytes, body)[1];
        if (n < 2) {
            const account = { address: `0x${'11'.repeat(20)}`, accountProof: [] };
            write('fuzz_evidence', JSON.stringify({ version: 1, header: `0x${bytes.subarray(body, header).toString('hex')}`, account }));
        }
        const [first, last] = item(bytes, header);
        for (let tx = first; tx < last && transactions < TRANSACTIONS; transactions++) {
            const next = item(bytes, tx)[1];
            write('fuzz_transaction', bytes.subarray(tx, next));
            if (transactions < 5) write('fuzz_evidence', bytes.subarray(tx, next));
            tx = next;
        }
        at = end;
    }
}

for (const name of ['constantinople-eip1283', 'public-and-private', 'staticcall-empty-account']) {
    const base = join(ROOT, 'tests/data/quorum24-small-chains', name);
    seedsOfChain(`${base}.rlp`);
    write('fuzz_config', readFileSync(`${base}.genesis.json`));
}
seedsOfChain(join(ROOT, 'tests/data/quorum24-chain-a/chain.rlp.gz'));

const call = (method, params) => JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
const bodies = [
    call('eth_getBlockByNumber', ['latest', true]), call('eth_call', [{ to: '0x' + '11'.repeat(20), data: '0x' }, 'latest']),
    `[${call('eth_chainId', [])},${call('eth_getLogs', [{ fromBlock: '0x0', topics: [null, ['0x' + '22'.repeat(32)]] }])}]`,
    call('eth_sendRawTransaction', ['0xf86b']), '{"jsonrpc":"2.0","id":"\\u00e9","method":"x","params":{"a":1e5}}',
];
/// From a client, whose frames are masked: here with nothing.
const frame = (opcode, text) => Buffer.concat([Buffer.from([0x80 | opcode, 0x80 | 126, text.length >> 8, text.length & 255, 0, 0, 0, 0]), Buffer.from(text)]);
for (const body of bodies) {
    write('fuzz_websocket', Buffer.concat([frame(1, body), frame(9, 'ping'), frame(8, '')]));
    write('fuzz_jsonrpc', body);
    write('fuzz_ipc', body + body);
    write('fuzz_http', `POST / HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\nContent-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`);
}
const hash = '12'.repeat(32);
write('fuzz_archive', `{"format":1,"chainId":1337,"genesis":"0x${hash}"}`);
write('fuzz_archive', JSON.stringify({
    format: 1, genesis: { file: 'genesis.json', sha256: hash }, head: { number: 9, hash: `0x${hash}` }, members: ['ab'.repeat(64)],
    files: [{ name: `blocks/000000000000-000000000009-${hash.slice(0, 16)}.rlp`, first: 0, last: 9, bytes: 5000, sha256: hash, hash: `0x${hash}` }],
}));
write('fuzz_s3_answer', `<?xml version="1.0" encoding="UTF-8"?><ListBucketResult xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><IsTruncated>true</IsTruncated>
<NextContinuationToken>1+/=</NextContinuationToken><Contents><Key>a &amp; b &#x20;</Key><Size>5</Size></Contents><Contents><Key><![CDATA[c]]></Key><Size>0</Size></Contents></ListBucketResult>`);
write('fuzz_s3_answer', '<Error><Code>SlowDown</Code><Message>Please reduce your request rate.</Message><Region>eu-west-1</Region></Error>');
write('fuzz_rebuild', '{"hash":"0x00","parentHash":"0x' + '00'.repeat(32) + '","number":"0x1","transactions":[{"nonce":"0x0","to":null}],"uncles":[]}');
write('fuzz_http', 'GET /readyz HTTP/1.1\r\nHost: localhost:8545\r\nOrigin: http://x\r\n\r\n');
write('fuzz_http', 'POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nabcd\r\n0\r\n\r\n');
// The first byte is the size of a piece.
write('fuzz_http', ' OPTIONS * HTTP/1.1\r\nHost: a\r\nOrigin: null\r\nAccess-Control-Request-Method: POST\r\nAccess-Control-Request-Headers: x\r\n\r\n');
write('fuzz_http', 'zPOST http://a:1?x HTTP/1.1\r\nHost:\r\nExpect: 100-continue\r\nTransfer-Encoding: gzip, chunked\r\n\r\n0\r\nHost: b\r\n\r\n');
const part = (value) => Buffer.from(JSON.stringify(value)).toString('base64url');
write('fuzz_scim', 'not (title pr) and (userName sw "a" or emails[type eq "work"].value eq "a@x")');
write('fuzz_scim', '{"Operations":[{"op":"Add","path":"emails[type eq \\"home\\"].value","value":"b@x"},{"op":"replace","value":{"active":"False","name.givenName":"B"}}]}');
write('fuzz_table', 'Wages\r\nName,E-mail,Amount (SUN)\r\n"Jo, J",a@x,"1,200"\r\n合計,,1200\r\n');
write('fuzz_table', '\x00<w><row r="2"><c t="s"><v>0</v></c><c r="C2" t="inlineStr"><t>amount</t><rPh><t>x</t></rPh></c></row><row><c t="str"><v>a_x0040_</v></c><c r="C3" s="1"><f/><v>1E2</v></c></row></w>');
write('fuzz_jwt', `Bearer ${part({ alg: 'HS256' })}.${part({ iat: 1_800_000_000, aud: ['a'] })}.AAAA`);
write('fuzz_jwt', `${part({ alg: 'ES256', kid: 'a' })}.${part({ exp: 1.5, iss: 'x' })}.${'A'.repeat(86)}`);
write('fuzz_jwt', JSON.stringify({ keys: [{ kty: 'RSA', n: 'w'.repeat(342), e: 'AQAB' }, { kty: 'EC', crv: 'P-256', x: 'A'.repeat(43), y: 'A'.repeat(43) }] }));
for (const text of tlogSeeds()) write('fuzz_tlog', text);
write('fuzz_requests', 'minBlock=1200&fresh=true');
write('fuzz_requests', '1m30s');
write('fuzz_requests', JSON.stringify([{ tracer: 'muxTracer', tracerConfig: { callTracer: { withLog: true }, prestateTracer: { diffMode: true } }, timeout: '5s' },
    { enableMemory: true, limit: 5, stateOverrides: {}, blockOverrides: { number: '0x1' }, txIndex: '0x0' }]));
// Asks, is answered, has applied it.
write('fuzz_reads', Buffer.from([6, 1, 2, 0, 1, 50, 7, 1, 1, 3, 0, 5, 1, 9, 7, 1, 60]));
const key = 'ab'.repeat(64);
write('fuzz_config', `["enode://${key}@127.0.0.1:30303?discport=0&raftport=50400", "enode://${key}@[::1]:1?raftport=2"]`);
write('fuzz_config', `enode://${key}@host.example:30303?raftport=50400`);
write('fuzz_config', '{"config":{"chainId":1337,"otento":{}},"alloc":{"0x0000000000000000000000000000000000000001":{"balance":"1"}},"gasLimit":"0x1","difficulty":"0x1"}');
write('fuzz_config', '{"config":{"chainId":10,"isQuorum":true,"londonBlock":0,"maxCodeSizeConfig":[{"block":0,"size":32}]},"alloc":{},"gasLimit":"0x1","difficulty":"0x1"}');
for (const text of ['{"a": [1, -2.5e3, "x\\u00e9\\ud83d\\ude00"],\r\n "b": {"c": null, "d": true}}', '["会社 😀", 1,]', '{"a"：１} // x']) {
    const first = Buffer.from([7]);
    write('fuzz_text', Buffer.concat([first, Buffer.from(text)]));
    write('fuzz_text', Buffer.concat([first, Buffer.from('\ufeff' + text)]));
    write('fuzz_text', Buffer.concat([first, Buffer.from('\ufeff' + text, 'utf16le')]));
}
const keyFile = (kdf, params) => JSON.stringify({
    address: 'ab'.repeat(20), version: 3,
    crypto: {
        cipher: 'aes-128-ctr', ciphertext: 'cd'.repeat(32), cipherparams: { iv: 'ef'.repeat(16) }, mac: '23'.repeat(32),
        kdf, kdfparams: { dklen: 32, salt: '01'.repeat(32), ...params },
    },
});
write('fuzz_key_file', keyFile('scrypt', { n: 2, r: 8, p: 1 }));
write('fuzz_key_file', keyFile('pbkdf2', { c: 9, prf: 'hmac-sha256' }));
// Code for the interpreters: programs of evm-bench with their calls, and code of the legacy VM tests.
const CODE_MAX = 6000;
const FORKS = 15;
function writeCode(code, data) {
    if (code.length === 0 || code.length > CODE_MAX) return;
    const fork = code.length % FORKS;
    const input = Buffer.concat([data, Buffer.alloc(32)]).subarray(0, 32);
    write('fuzz_evm', Buffer.concat([Buffer.from([fork, 0xff, 0xff, code.length % 8]), input, code]));
    const world = Buffer.alloc(16, fork);
    const transaction = Buffer.concat([Buffer.from([0, 0, 0, 0xff, 0xff, 4, 0, 0, 0, 0, 64]), Buffer.alloc(13, fork)]);
    world[6] = 0;
    write('fuzz_execution', Buffer.concat([world, transaction, code, code]));
}
const hex = (text) => Buffer.from(text.slice(2), 'hex');
// A list of one stored receipt, whose log has a topic.
write('fuzz_logs', hex(`0xf843f8418001010180f83af83894${'11'.repeat(20)}e1a0${'22'.repeat(32)}33`));

const programs = join(VECTORS, 'evm-bench/vectors');
for (const file of existsSync(programs) ? readdirSync(programs).sort() : []) {
    for (const { pre, call: message } of JSON.parse(readFileSync(join(programs, file), 'utf8'))) {
        if (pre[message.to]?.code) writeCode(hex(pre[message.to].code), hex(message.data));
    }
}
const vmTests = join(VECTORS, 'ethereum/vmtests-legacy.tar.zst');
if (existsSync(vmTests)) {
    const all = execFileSync('tar', ['--zstd', '-xOf', vmTests], { encoding: 'utf8', maxBuffer: 1 << 30 });
    const codes = new Set([...all.matchAll(/"code"\s*:\s*"(0x(?:[0-9a-f]{2})+)"/g)].map((match) => match[1]));
    for (const code of codes) writeCode(hex(code), Buffer.alloc(0));
}

console.error(`${count} first inputs in ${folder}`);
