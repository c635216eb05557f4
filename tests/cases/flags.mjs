// Regression tests for command-line flags: GoQuorum's flags, and values that users mistype or paste.
import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import {
    assertRejected, assertSuccess, CONCURRENT, nodeKey, OTENTO_GENESIS, quorumGenesis, Workspace,
} from './helpers.mjs';

describe('command-line flags', CONCURRENT, () => {
    // GoQuorum's Helm chart, quickstart and reference use these flags. With --help, Otento only parses them.
    for (const [flag, value] of [
        ['--ptm.timeout', '5'],
        ['--ptm.url', 'http://127.0.0.1:9101'],
        ['--ptm.http.writebuffersize', '4096'],
        ['--ptm.http.readbuffersize', '4096'],
        ['--ptm.tls.mode', 'off'],
        ['--vm.calltimeout', '5'],
        ['--allowedfutureblocktime', '1'],
    ]) {
        test(`the GoQuorum flag ${flag} is accepted`, async (t) => {
            assertSuccess(await new Workspace(t).otento(flag, value, '--help'));
        });
    }

    test('--advertise rejects a host with a port', async (t) => {
        const node = await new Workspace(t).spawnSingleNode({ flags: ['--advertise', '127.0.0.1:21000'] });
        assertRejected(await node.waitForExit(), /--advertise/);
    });

    for (const value of ['http://127.0.0.1', '127.0.0.1\r', ' 127.0.0.1']) {
        test(`--advertise ${JSON.stringify(value)} is read as the host 127.0.0.1`, async (t) => {
            const workspace = new Workspace(t);
            const node = await workspace.startSingleNode({ flags: ['--advertise', value, '--http.api', 'raft'] });
            const [member] = await node.call('raft_cluster');
            assert.equal(member.hostname, '127.0.0.1');

            // The cluster may still show the host from static-nodes.json. `enode` shows how the flag was parsed.
            const { stdout } = assertSuccess(await workspace.otento('enode', '--datadir', node.datadir,
                '--advertise', value));
            assert.match(stdout, /@127\.0\.0\.1:\d+\?/);
        });
    }

    for (const flags of [['--raftelectionmin', '500'], ['--raftelectionmax', '100'], ['--raftheartbeat', '0']]) {
        test(`a node becomes ready with ${flags.join(' ')} as its only Raft timing flag`, async (t) => {
            await new Workspace(t).startSingleNode({ flags });
        });
    }

    test('--raftjoinexisting without a node list asks for the address of a member', async (t) => {
        const node = await new Workspace(t).createNode(quorumGenesis());
        node.start('--raftjoinexisting', '4');
        const result = await node.waitForExit();
        assertRejected(result, /--join HOST:PORT/);
        assert.doesNotMatch(result.output, /or \(2\) the flag --raftjoinexisting/);
    });

    for (const value of [
        'eth,net,web3,raft\r', 'ETH,NET,WEB3,RAFT', 'eth，net，web3，raft', 'eth、raft', '"eth,net,raft"',
    ]) {
        test(`--http.api ${JSON.stringify(value)} enables the raft module`, async (t) => {
            const node = await new Workspace(t).startSingleNode({ flags: ['--http.api', value] });
            assert.equal(await node.call('raft_role'), 'minter');
        });
    }

    test('the log names a misspelled module in --http.api', async (t) => {
        const node = await new Workspace(t).startSingleNode({ flags: ['--http.api', 'eth,rfat'] });
        await node.waitForLog(/--http\.api.*rfat/);
    });

    test('the log names the modules of a typical GoQuorum --http.api list that are not served', async (t) => {
        const modules = 'admin,db,eth,debug,miner,net,shh,txpool,personal,web3,quorum,raft';
        const node = await new Workspace(t).startSingleNode({ flags: ['--http.api', modules] });
        await node.waitForLog(/--http\.api.*txpool/);
    });

    // In a script with CRLF line endings, `DATADIR=./data` and `--datadir $DATADIR` each add a carriage return.
    test('--datadir with trailing carriage returns does not create a second directory', async (t) => {
        const workspace = new Workspace(t);
        workspace.write('data/geth/nodekey', nodeKey(1));
        workspace.write('genesis.json', OTENTO_GENESIS);
        assertSuccess(await workspace.otento('init', 'genesis.json', '--datadir', './data\r\r'));
        assert.ok(existsSync(join(workspace.dir, 'data/geth/genesis.json')));
        assert.deepEqual(readdirSync(workspace.dir).sort(), ['data', 'genesis.json']);
    });

    // `devnet` only writes files, so these ports are never opened.
    for (const address of ['127.0.0.1:21,000:50400', '127.0.0.1:21000:50400x']) {
        test(`devnet rejects the malformed port in --node ${address}`, async (t) => {
            const result = await new Workspace(t).otento('devnet', '--dir', 'devnet', '--node', address);
            assertRejected(result, /--node/);
        });
    }
});

describe('flags that name what to check against', CONCURRENT, () => {
    for (const flag of ['--since', '--policy']) {
        test(`an empty ${flag} is rejected, because it would switch a check off`, async (t) => {
            assertRejected(await new Workspace(t).otento('archive', 'verify', 'archive', flag, ''), /must not be empty/);
        });
    }
});
