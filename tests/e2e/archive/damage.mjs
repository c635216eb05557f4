// Runs restore, repair, recover and audit against a real node, with damaged archives in a folder and on S3.
import { Wallet, decodeRlp, encodeRlp, getBytes } from 'ethers';
import assert from 'node:assert/strict';
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, describe, it } from 'node:test';
import { TEST_DATA, call, parseOptions, run, until } from '../support/lib.mjs';
import { objectStore } from '../s3/server.mjs';
import { SelfStarting, allReady } from '../support/cluster/self-starting.mjs';

const { otento } = parseOptions({});
const wallet = new Wallet(`0x${'5e'.repeat(32)}`);
const cluster = new SelfStarting(otento, { alloc: { [wallet.address]: { balance: '0xffffffffff' } }, flags: ['--confirmations', 0] });
const path = (name) => join(cluster.dir, name);
const env = { ...process.env, AWS_ACCESS_KEY_ID: 'S3RVER', AWS_SECRET_ACCESS_KEY: 'S3RVER', AWS_SESSION_TOKEN: '' };
const folder = path('archive');
const bucket = 's3://ledger/prod';

/** Runs otento, asserts its exit code and returns its output. */
async function exits(code, ...words) {
    const result = await run(otento, words.map(String), { env });
    assert.equal(result.code, code, result.stdout + result.stderr);
    return result.stdout + result.stderr;
}

describe('a damaged archive', () => {
    let store, node, head;
    let nonce = 0;
    const manifest = () => JSON.parse(readFileSync(join(folder, 'manifest.json')));
    const repair = (place) => exits(0, 'archive', '--repair', '--from', node.rpc, '--to', place);
    const recover = (code, datadir, ...flags) => exits(code, 'recover', '--datadir', datadir, '--yes', 1337, ...flags);

    async function mintAndArchive() {
        const raw = await wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000, nonce: nonce++, to: wallet.address });
        const hash = await call(node.rpc, 'eth_sendRawTransaction', [raw]);
        await until('the transaction is committed', () => call(node.rpc, 'eth_getTransactionReceipt', [hash]));
        for (const place of [folder, bucket]) await exits(0, 'archive', '--from', node.rpc, '--to', place, '--once');
        head = await call(node.rpc, 'eth_getBlockByNumber', ['latest', false]);
    }

    before(async () => {
        store = objectStore({ directory: path('s3'), configureBuckets: [{ name: 'ledger' }] });
        env.AWS_ENDPOINT_URL_S3 = `http://127.0.0.1:${(await store.run()).port}`;
        [node] = await cluster.bootstrap(3);
        for (let i = 0; i < 3; i++) await mintAndArchive();
    });
    after(async () => {
        await store.close();
        await cluster.end();
    });

    it('prints its head as JSON, and says what verify does not check', async () => {
        const found = JSON.parse(await exits(0, 'archive', 'head', '--json', folder));
        assert.deepEqual([found.number, found.hash, found.members.length], [Number(head.number), head.hash, 3]);
        assert.equal(found.generation, manifest().generation);
        assert.equal(JSON.parse(await exits(0, 'archive', 'head', '--json', path('none'))).number, null);
        assert.match(await exits(0, 'archive', 'verify', folder), /Not checked: seals .* and execution/);
    });

    it('is restored past a gap only after a repair, with the same generation each time', async () => {
        const lost = manifest().files[1];
        rmSync(join(folder, lost.name));
        assert.match(await exits(1, 'restore', '--from', folder, '--datadir', path('full')), /are missing.*--repair.*--to-block/);
        assert.ok(!existsSync(path('full')));
        assert.match(await exits(1, 'archive', 'head', folder), /are missing.*--repair/);
        await exits(0, 'restore', '--from', folder, '--datadir', path('part'), '--to-block', lost.first - 1);
        await repair(folder);
        assert.match(await exits(0, 'restore', '--from', folder, '--datadir', path('full')), /--order etcd/);
        const expected = Math.max(manifest().generation, Number(BigInt(head.timestampNanos) / 1_000_000n)) + 1;
        for (const name of ['part', 'full']) assert.equal(readFileSync(path(`${name}/geth/generation`), 'utf8'), `${expected}\n`);
    });

    it('is restored without its manifest, but not with an altered genesis document', async () => {
        writeFileSync(join(folder, 'manifest.json'), '{');
        assert.match(await exits(0, 'restore', '--from', folder, '--datadir', path('unchecked')), /cannot check whether files after block/);
        await repair(folder);
        const genesis = join(folder, 'genesis.json');
        writeFileSync(genesis, readFileSync(genesis, 'utf8').replace('1337', '1338'));
        assert.match(await exits(1, 'restore', '--from', folder, '--datadir', path('altered')), /genesis.json is damaged.*--repair/);
        await repair(folder);
    });

    it('is repaired on S3', async () => {
        const url = (name) => `${env.AWS_ENDPOINT_URL_S3}/ledger/prod/${name}`;
        const { files } = await (await fetch(url('manifest.json'))).json();
        await fetch(url(files[1].name), { method: 'DELETE' });
        for (const name of [files[2].name, 'manifest.json', 'genesis.json']) await fetch(url(name), { method: 'PUT', body: 'damaged' });
        assert.match(await exits(1, 'archive', 'verify', bucket), /--repair/);
        assert.match(await repair(bucket), /files repaired: 4/);
    });

    it('fails the audit with a gap, an emptied body or unlisted signers', async () => {
        const files = manifest().files.map(({ name }) => join(folder, name));
        const audit = (code, ...words) => exits(code, 'audit', '--genesis', cluster.genesis, ...words);
        await audit(0, ...files);
        assert.match(await audit(1, files[0], files[2]), /are missing/);
        const block = decodeRlp(readFileSync(files[2]));
        block[1] = [];
        writeFileSync(path('emptied.rlp'), getBytes(encodeRlp(block)));
        assert.match(await audit(1, path('emptied.rlp')), /the body does not match/);
        const chain = join(TEST_DATA, 'quorum24-chain-a');
        writeFileSync(path('three.json'), JSON.stringify(JSON.parse(readFileSync(join(chain, 'identity/static-nodes.json'))).slice(0, 3)));
        assert.match(await exits(1, 'audit', '--static-nodes', path('three.json'), join(chain, 'chain.rlp.gz')), /121 blocks were signed by nodes outside/);
    });

    it('stops recover from discarding archived blocks, and counts unapplied log entries', async () => {
        await node.stop('SIGKILL');
        cpSync(node.datadir, path('behind'), { recursive: true, filter: (name) => !name.endsWith('.ipc') });
        node.start();
        await allReady([node]);
        await mintAndArchive();
        await Promise.all(cluster.nodes.map((one) => one.stop('SIGKILL')));

        assert.match(await recover(1, path('behind'), '--archive', bucket), /would be lost.*otento restore --from s3:/);
        assert.match(await recover(1, path('behind'), '--archive', path('none')), /there is no archive/);
        assert.match(await exits(1, 'recover', '--datadir', path('behind'), '--yes', 1), /No archive was checked/);

        // With the older database, the newest block is only in the Raft log.
        rmSync(join(node.datadir, 'geth/chaindata'), { recursive: true });
        cpSync(path('behind/geth/chaindata'), join(node.datadir, 'geth/chaindata'), { recursive: true });
        assert.match(await recover(0, node.datadir, '--archive', folder), new RegExp(`continue from block ${Number(head.number)} `));

        const generation = 2 * Date.now();
        writeFileSync(join(folder, 'manifest.json'), JSON.stringify({ ...manifest(), generation }));
        assert.match(await recover(1, path('behind'), '--archive', folder), /already been restored or recovered/);
        assert.match(await recover(0, path('behind'), '--archive', folder, '--ignore-archive'), new RegExp(`generation is now ${generation + 1}`));
    });
});
