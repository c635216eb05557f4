// Archives a cluster under load to a folder and to a third-party S3 server, while archivers and nodes are killed. Then
// restores the archive in several ways, and finally restores the whole cluster after it has lost all its disks.
import { Wallet } from 'ethers';
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, statSync,
    writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { JsonProcess, call, check, parseOptions, random, run, sleep, until } from '../support/lib.mjs';
import { objectStore } from '../s3/server.mjs';
import { clusterSuite, step } from '../support/suite.mjs';

// The test compares block numbers with archive files, so the nodes must not create empty blocks.
const options = parseOptions({ kills: 8, seed: 7, nodes: 3, raftblocktime: 20, flags: '--confirmations 0' });
const next = random(options.seed);
const hex = (number) => '0x' + number.toString(16);
const BUCKET = 'ledger';
const PREFIX = 'prod/eu 1';

/** Sends transfers until it is stopped, and retries on another node when one is down. */
class Traffic {
    constructor(cluster) {
        this.cluster = cluster;
        this.wallet = new Wallet(cluster.accounts[0].privateKey);
        this.stopped = false;
        this.done = this.go();
    }

    async go() {
        let nonce = Number(await call(this.cluster.nodes[0].rpc, 'eth_getTransactionCount',
            [this.wallet.address, 'latest']));
        for (let turn = 0; !this.stopped; turn++) {
            const raw = await this.wallet.signTransaction({
                chainId: 1337, type: 2, maxFeePerGas: 0, maxPriorityFeePerGas: 0, gasLimit: 21_000, value: 1, nonce,
                    to: '0x' + 'e0'.repeat(20) });
            try {
                await call(this.cluster.nodes[turn % this.cluster.nodes.length].rpc, 'eth_sendRawTransaction', [raw]);
                nonce++;
            } catch (error) {
                if (/nonce too low|already known/.test(error.message)) nonce++;
                else await sleep(50);
            }
        }
        return nonce;
    }

    /** Stops sending, and waits until every node has mined all transfers. */
    async stop() {
        this.stopped = true;
        const sent = await this.done;
        await until('all transfers are mined', async () => (await Promise.all(this.cluster.nodes.map((node) =>
            call(node.rpc, 'eth_getTransactionCount', [this.wallet.address, 'latest']))))
                .every((count) => Number(count) === sent));
    }
}

await clusterSuite('archiving and restoring a cluster under load', options, async (cluster) => {
    const work = (name) => join(cluster.dir, name);
    const env = { ...process.env, AWS_ACCESS_KEY_ID: 'S3RVER', AWS_SECRET_ACCESS_KEY: 'S3RVER', AWS_SESSION_TOKEN: '' };
    const otento = (...words) => run(options.otento, words, { timeout: 0, env });
    const succeed = async (...words) => {
        const result = await otento(...words);
        check(result.code === 0, `otento ${words.join(' ')} succeeds: ${result.stderr.slice(-900)}`);
        return result.stdout ? JSON.parse(result.stdout.trim().split('\n').at(-1)) : null;
    };
    const refuse = async (pattern, ...words) => {
        const result = await otento(...words);
        const last = result.stderr.trim().split('\n').at(-1);
        check(result.code === 1 && pattern.test(last), `otento ${words.join(' ')} fails with ${pattern}: ${last}`);
    };

    // The S3 server verifies request signatures.
    const store = objectStore({ objectLock: true, directory: work('s3'), configureBuckets: [{ name: BUCKET }] });
    const { port } = await store.run();
    let requests = 0;
    store.httpServer.on('request', () => { requests++; });
    env.AWS_ENDPOINT_URL_S3 = `http://127.0.0.1:${port}`;

    const folder = work('archive');
    const places = [folder, `s3://${BUCKET}/${PREFIX}`];
    const rpcs = cluster.nodes.map((node) => node.rpc);
    const archive = (place, ...more) => new JsonProcess(options.otento,
        ['archive', '--from', rpcs.join(','), '--to', place, '--json', ...more], { env });
    const verify = (place) => succeed('archive', 'verify', '--json', place);

    let traffic, archivers, heads;
    step('killed archivers lose no archived block', async () => {
        traffic = new Traffic(cluster);
        archivers = places.map((place) => archive(place));
        await Promise.all(archivers.map((one) => one.until('blocks are archived', (line) => line.number > 10)));
        heads = places.map(() => 0);
        for (let i = 0; i < options.kills; i++) {
            await sleep(next() * 1500);
            const which = i % places.length;
            archivers[which].child.kill('SIGKILL');
            await archivers[which].ended;
            const found = await verify(places[which]);
            check(found.number >= heads[which], `no block is lost: ${found.number} after ${heads[which]}`);
            heads[which] = found.number;
            archivers[which] = archive(places[which]);
        }
    });

    step('an archiver switches to another node when its source is killed', async () => {
        const source = (await archivers[0].until('the archiver reports its source',
            (line) => line.number > heads[0])).source;
        const victim = cluster.nodes.find((node) => node.rpc === source);
        cluster.kill(victim.name);
        await archivers[0].until('the archiver uses another node', (line) => line.source !== source && line.lag === 0);
        await cluster.bringBack(victim.name);
    });

    let rivals;
    step('two archivers can write to the same archive', async () => {
        rivals = places.map((place) => archive(place));
        await sleep(3000);
        await Promise.all(places.map(verify));
        const first = archivers.splice(0);
        for (const one of first) one.child.kill('SIGKILL');
        const before = Number(await call(rpcs[0], 'eth_blockNumber'));
        await Promise.all(rivals.map((one) =>
            one.until('the second archiver continues', (line) => line.number > before)));
    });

    let height;
    step('archivers make no requests or writes while the chain is idle', async () => {
        await traffic.stop();
        height = await cluster.sameHeight();
        await Promise.all(rivals.map((one) =>
            one.until(`block ${height} is archived`, (line) => line.number === height)));
        await until('files are merged', async () => {
            const quiet = requests;
            await sleep(1000);
            return requests === quiet;
        });
        const quiet = { requests, changed: statSync(join(folder, 'blocks')).mtimeMs };
        await sleep(7000);
        check(requests === quiet.requests && statSync(join(folder, 'blocks')).mtimeMs === quiet.changed,
            'there are no new requests or writes');
    });

    let head;
    step('archivers exit cleanly on SIGTERM and leave complete archives', async () => {
        for (const one of rivals) one.child.kill('SIGTERM');
        check((await Promise.all(rivals.map((one) => one.ended))).every((code) => code === 0),
            'the archivers exit with code 0');
        const found = await Promise.all(places.map(verify));
        head = await call(rpcs[0], 'eth_getBlockByNumber', ['latest', false]);
        check(found.every((one) => one.head === head.hash && one.number === height),
            'both archives have the newest block');
        console.log(`  ${height} blocks in ${found.map((one) => one.files).join(' and ')} files`);
    });

    let manifest;
    step('the archive files have the same bytes as `otento export`', async () => {
        manifest = JSON.parse(readFileSync(join(folder, 'manifest.json')));
        const files = manifest.files.map((file) => readFileSync(join(folder, file.name)));
        check(files.every((file, i) => createHash('sha256').update(file).digest('hex') === manifest.files[i].sha256),
            'the checksums in the manifest match the files');
        check(manifest.head.hash === head.hash && manifest.members.length === options.nodes,
            'the manifest is up to date');
        const stopped = cluster.nodes[2];
        cluster.kill(stopped.name, 'SIGTERM');
        await cluster.gone(stopped.name);
        check((await otento('export', '--datadir', stopped.datadir, work('chain.rlp'))).code === 0,
            'otento export succeeds');
        check(Buffer.concat(files).equals(readFileSync(work('chain.rlp'))), 'the archive files equal the export');
        await cluster.bringBack(stopped.name);
    });

    step('an interrupted restore resumes and reaches the head', async () => {
        for (const [i, place] of places.entries()) {
            const datadir = work(`restored-${i}`);
            const words = ['restore', '--from', place, '--datadir', datadir, '--json'];
            for (let kill = 0; kill < 3; kill++) {
                const attempt = new JsonProcess(options.otento, words, { env });
                await Promise.race([attempt.ended, sleep(60 + next() * 400)]);
                attempt.child.kill('SIGKILL');
                await attempt.ended;
            }
            const restored = await succeed(...words);
            check(restored.head === head.hash && restored.stateRoot === head.stateRoot,
                `${place} is restored completely`);
        }
    });

    step('a restore stops at a given block or time, and can continue from another archive', async () => {
        const middle = await call(rpcs[0], 'eth_getBlockByNumber', [hex(height >> 1), false]);
        const at = await succeed('restore', '--from', folder, '--datadir', work('height'),
            '--to-block', String(height >> 1), '--json');
        check(at.head === middle.hash && at.stateRoot === middle.stateRoot, '--to-block restores up to that block');
        const moment = new Date(Number(middle.timestamp) * 1000).toISOString();
        const then = await succeed('restore', '--from', places[1], '--datadir', work('moment'),
            '--to-time', moment, '--json');
        const last = await call(rpcs[0], 'eth_getBlockByNumber', [hex(then.number), false]);
        const later = await call(rpcs[0], 'eth_getBlockByNumber', [hex(then.number + 1), false]);
        const ns = (block) => BigInt(block.timestampNanos ?? 0);
        const limit = BigInt(Date.parse(moment)) * 1_000_000n;
        check(then.head === last.hash && ns(last) <= limit && ns(later) > limit,
            `--to-time ${moment} restores the last block before it; got block ${then.number}`);
        const more = await succeed('restore', '--from', folder, '--datadir', work('moment'), '--json');
        check(more.head === head.hash, 'the restore continues to the head from the other archive');
    });

    step('a restore rejects a data directory of another chain or of a node that has run', async () => {
        const foreign = JSON.parse(readFileSync(work('genesis.json')));
        foreign.timestamp = '0x1';
        writeFileSync(work('foreign.json'), JSON.stringify(foreign));
        check((await otento('init', '--datadir', work('foreign'), work('foreign.json'))).code === 0,
            'a data directory of another chain is created');
        const snapshot = () => spawnSync('find', [work('foreign'), '-printf', '%p %s %T@\n'],
            { encoding: 'utf8' }).stdout;
        const untouched = snapshot();
        await refuse(/foreign belongs to another ledger/, 'restore', '--from', folder, '--datadir', work('foreign'));
        check(snapshot() === untouched, 'the data directory is unchanged');
        await refuse(/belongs to a node that has already run/, 'restore', '--from', folder, '--datadir', cluster.nodes[0].datadir);
    });

    step('an archive of another chain, a damaged file and a missing file are detected', async () => {
        mkdirSync(work('other'));
        cpSync(folder, work('other'), { recursive: true });
        const mark = JSON.parse(readFileSync(join(folder, 'ledger.json')));
        writeFileSync(join(work('other'), 'ledger.json'), JSON.stringify({ ...mark, genesis: '0x' + '12'.repeat(32) }));
        await refuse(/belongs to another ledger/, 'archive', '--from', rpcs[0], '--to', work('other'), '--once');
        await refuse(/the archived genesis block has the hash 0x/, 'archive', 'verify', work('other'));
        cpSync(join(folder, 'ledger.json'), join(work('other'), 'ledger.json'));
        const victimFile = join(work('other'), manifest.files[0].name);
        const bytes = readFileSync(victimFile);
        bytes[bytes.length >> 1] ^= 1;
        writeFileSync(victimFile, bytes);
        await refuse(/000000000000-.*damaged/, 'archive', 'verify', work('other'));
        renameSync(victimFile, `${victimFile}.away`);
        await refuse(/blocks 0 to \d+ are missing/, 'archive', 'verify', work('other'));
    });

    step('an archiver fills a gap in the archive', async () => {
        check((await otento('archive', '--from', rpcs.join(','), '--to', work('other'), '--once')).code === 0,
            'an archiver fills the gap');
        check((await verify(work('other'))).head === head.hash, 'the archive is complete again');
    });

    step('a cluster that lost all its disks continues from the archive', async () => {
        const left = archive(folder);
        await left.until('the archiver has caught up', (line) => line.lag === 0);
        const identities = cluster.nodes.map((node) => ['static-nodes.json', 'geth/nodekey'].map((file) =>
            [file, existsSync(join(node.datadir, file)) ? readFileSync(join(node.datadir, file)) : null]));
        for (const node of cluster.nodes) cluster.kill(node.name);
        for (const [i, node] of cluster.nodes.entries()) {
            await cluster.gone(node.name);
            for (const entry of readdirSync(node.datadir)) {
                rmSync(join(node.datadir, entry), { recursive: true, force: true });
            }
            await succeed('restore', '--from', places[i % 2], '--datadir', node.datadir, '--json');
            for (const [file, content] of identities[i]) if (content) writeFileSync(join(node.datadir, file), content);
        }
        await Promise.all(cluster.nodes.map((node) => cluster.startOnly(node.name)));
        await cluster.waitForLeader();
        const reborn = new Traffic(cluster);
        await left.until('the same archiver continues with the restored cluster', (line) => line.number > height + 20);
        await reborn.stop();
        const end = await cluster.compareChains();
        check((await call(rpcs[0], 'eth_getBlockByNumber', [hex(height), false])).hash === head.hash,
            'the restored cluster has the old blocks');
        await left.until('the archiver reaches the head', (line) => line.number === end);
        left.child.kill('SIGTERM');
        check(await left.ended === 0 && (await verify(folder)).number === end,
            'the archive has the blocks from before and after the restore');
        await store.close();
    });
});
