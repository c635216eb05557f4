// Regression tests for genesis files: what `otento init` accepts, how it reports errors, and large allocations.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import {
    assertRejected, assertSuccess, CONCURRENT, OTENTO_GENESIS, quorumGenesis, utf16WithBom, utf8WithBom, Workspace,
} from './helpers.mjs';

const GENESIS_TEXT = `{
  "config": { "chainId": 2018, "otento": {} },
  "gasLimit": "0x2faf0800",
  "difficulty": "0x0",
  "alloc": {
    "0x386c56b1d84ea3e2de36d1dc38d14d05f16798fa": { "balance": "0x33b2e3c9fd0803ce8000000" }
  }
}
`;

/** Initializes a data directory and returns the hash of block 0 that `init` prints. */
async function genesisHash(workspace, datadir, genesis) {
    const { output } = assertSuccess(await workspace.init(datadir, genesis));
    const hash = /0x[0-9a-f]{64}/.exec(output)?.[0];
    assert.ok(hash, `init printed no block hash: ${output}`);
    return hash;
}

/** Initializes a data directory and returns the genesis document that `init` stores in it. */
async function storedGenesis(workspace, datadir, genesis) {
    assertSuccess(await workspace.init(datadir, genesis));
    return readFileSync(join(workspace.dir, datadir, 'geth/genesis.json'), 'utf8');
}

describe('genesis files', CONCURRENT, () => {
    // GoQuorum ignores London and later forks, but its tools write these keys into genesis files for Raft.
    for (const [description, config] of Object.entries({
        'londonBlock': { berlinBlock: 0, londonBlock: 0 },
        'London and glacier forks that precede Berlin':
            { berlinBlock: 5_000_000, londonBlock: 0, arrowGlacierBlock: 0, grayGlacierBlock: 0 },
    })) {
        test(`a GoQuorum genesis with ${description} has the same block 0 as one that ends at Berlin`, async (t) => {
            const workspace = new Workspace(t);
            const expected = await genesisHash(workspace, 'berlin', quorumGenesis({ berlinBlock: 0 }));
            assert.equal(await genesisHash(workspace, 'london', quorumGenesis(config)), expected);
        });
    }

    const withoutConfig = { gasLimit: '0x2faf0800', difficulty: '0x0', alloc: {} };
    for (const [description, fields, pattern] of [
        ['without "config"', {}, /"config" is missing/],
        ['with a misspelled "config" key', { confg: OTENTO_GENESIS.config }, /unknown key "confg".*rename it to "config"/],
        ['for GoQuorum without a chain ID', { config: { homesteadBlock: 0, isQuorum: true } }, /chainId is missing/],
    ]) {
        test(`init rejects a genesis ${description}`, async (t) => {
            assertRejected(await new Workspace(t).init('data', { ...fields, ...withoutConfig }), pattern);
        });
    }

    test('init reports the line of a missing comma', async (t) => {
        // The comma is missing at the end of line 7. A parser notices it on line 8.
        const text = JSON.stringify(quorumGenesis(), null, 2).replace('"eip158Block": 0,', '"eip158Block": 0');
        assertRejected(await new Workspace(t).init('data', text), /(line |:)[78]\b/);
    });

    test('init reports the line of a trailing comma', async (t) => {
        const text = GENESIS_TEXT.replace('000" }\n', '000" },\n');
        assertRejected(await new Workspace(t).init('data', text), /(line |:)7\b/);
    });

    test('init reports the line of a comment', async (t) => {
        const text = GENESIS_TEXT.replace('{\n', '{\n  // 本番環境\n');
        assertRejected(await new Workspace(t).init('data', text), /(line |:)2\b/);
    });

    for (const [encoding, encode] of [['UTF-8', utf8WithBom], ['UTF-16', utf16WithBom]]) {
        test(`init reads a genesis in ${encoding} with a byte order mark like plain UTF-8`, async (t) => {
            const workspace = new Workspace(t);
            const expected = await storedGenesis(workspace, 'plain', GENESIS_TEXT);
            assert.equal(await storedGenesis(workspace, 'encoded', encode(GENESIS_TEXT)), expected);
        });
    }

    test('an idle node with 100,000 genesis accounts uses at most 128 MB of memory', async (t) => {
        const alloc = {};
        for (let i = 0n; i < 100_000n; i++) {
            const address = (1n << 156n) + i * 0x9e3779b97f4a7c15n;
            alloc[`0x${address.toString(16)}`] = { balance: `0x${(10n ** 18n + i).toString(16)}` };
        }
        const genesis = JSON.stringify({ ...OTENTO_GENESIS, alloc });
        const node = await new Workspace(t).startSingleNode({ genesis });
        const [lastAddress, { balance }] = Object.entries(alloc).at(-1);
        assert.equal(await node.call('eth_getBalance', lastAddress, 'latest'), balance);

        // The allocator may return the memory that was used during startup after the node has become ready.
        await node.waitFor('resident memory is at most 128 MB', () => {
            const status = readFileSync(`/proc/${node.pid}/status`, 'utf8');
            const megabytes = Math.floor(Number(/VmRSS:\s*(\d+) kB/.exec(status)[1]) / 1024);
            assert.ok(megabytes <= 128, `the node uses ${megabytes} MB`);
            t.diagnostic(`The node uses ${megabytes} MB.`);
            return true;
        });
    });
});

describe('rules that affect existing applications', CONCURRENT, () => {
    test('init warns that the switch changes the unit of time and caps gas', async (t) => {
        const workspace = new Workspace(t);
        const warnings = async (otento) => assertSuccess(await workspace.init('data', quorumGenesis({ otento }))).stderr;
        assert.match(await warnings({ switchBlock: 50 }), /in seconds instead of nanoseconds[^]*above 16,777,216/);
        assert.doesNotMatch(await warnings({ switchBlock: 50, transactionGasLimit: 90_000_000 }), /16,777,216/);
    });

    test("a generated genesis file allows a transaction up to the block's gas limit", async (t) => {
        const genesis = JSON.parse(assertSuccess(await new Workspace(t).otento('genesis', '--chainid', '7')).stdout);
        assert.equal(genesis.config.otento.transactionGasLimit, Number(genesis.gasLimit));
    });
});
