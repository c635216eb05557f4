// Tests how the explorer formats times, amounts and seals, and parses typed values and ABI files. It needs no browser.
import { deepStrictEqual as same, match, throws } from 'node:assert/strict';
import { createRequire } from 'node:module';
import { independentStep, suite } from '../e2e/support/suite.mjs';

const SOURCES = new URL('../../web/explorer/', import.meta.url);
const esbuild = createRequire(new URL('../package.json', SOURCES))('esbuild');
const NAMES = ['../../shared/time', '../../shared/numbers', '../../shared/plain', 'node/seal', 'abi/arguments', 'abi/read'];

const { outputFiles: [{ text }] } = await esbuild.build({
    stdin: {
        contents: ["export { ParamType } from 'ethers/abi';",
            ...NAMES.map((name) => `export * from './src/${name}';`)].join('\n'),
        resolveDir: SOURCES.pathname,
    },
    bundle: true, write: false, format: 'esm', platform: 'browser', target: 'es2022',
});
const { timeOf, ago, formatInteger, amount, printable, minterOf, parseArgument, readAbi, ParamType } =
    await import(`data:text/javascript;base64,${Buffer.from(text).toString('base64')}`);

await suite("the explorer's formatting and parsing", () => {
    const hex = (number) => `0x${number.toString(16)}`;

    independentStep('block times are read in seconds and nanoseconds', () => {
        same(timeOf({ timestamp: hex(1_700_000_000), timestampNanos: hex(1_700_000_000_123_456_789n) }),
            1_700_000_000_123);
        same(timeOf({ timestamp: hex(1_700_000_000) }), 1_700_000_000_000);
        same(timeOf({ timestamp: hex(1_700_000_000_123_456_789n) }), 1_700_000_000_123,
            'a chain that came from GoQuorum');
        same(timeOf({ timestamp: '0x0' }), null, 'a genesis block');
        same([0, 1_999, 61_000, 7_200_000].map((past) => ago(0, past)),
            ['just now', '1 second ago', '1 minute ago', '2 hours ago']);
        same(ago(5_000, 0), 'just now', 'the clocks of the node and of the browser differ');
    });

    independentStep('numbers and control characters are formatted', () => {
        same(formatInteger('0xffffffffffffffff'), '18,446,744,073,709,551,615');
        same([amount(1n, 18), amount(1_500_000_000_000_000_000_000n, 18), amount(12_050n, 2), amount(12_000n, 2),
            amount(7n, 0)],
            ['0.000000000000000001', '1,500', '120.50', '120', '7']);
        same(printable('a\u202eb\u0000\n'), 'a\\u{202e}b\\u{0}\n');
    });

    independentStep("the minter is read from Otento's and GoQuorum's seals", () => {
        const signature = `b841${'ab'.repeat(65)}`;
        same(minterOf(`0xf84f0102018818f3e2fc516e4f9a${signature}`), 2, 'a seal of ours');
        same(minterOf(`0x${'00'.repeat(32)}f84431${signature}`), 1, 'a seal of GoQuorum');
        same([minterOf('0x'), minterOf('0xf8'), minterOf(`0x${'00'.repeat(32)}`), minterOf('0xd883010a')],
            [null, null, null, null]);
    });

    independentStep('typed arguments are parsed, and invalid ones are explained', () => {
        const parse = (type, typed) => parseArgument(ParamType.from(type), typed);
        same(parse('uint256', '1,000'), 1000n);
        same([parse('uint256', '1.5e18'), parse('int8', '-128'), parse('uint8', '0xff')],
            [1_500_000_000_000_000_000n, -128n, 255n]);
        same(parse('uint256[]', '[123456789012345678901234567890, 2]'), [123456789012345678901234567890n, 2n],
            'every digit counts');
        same(parse('tuple(string name, bool on, bytes2 data)[1]', '[["a 1 b", true, 0xabcd]]'),
            [['a 1 b', true, '0xabcd']]);
        same(parse('tuple(string name, uint256 sum)', '{"name": "x", "sum": 7}'), ['x', 7n]);
        for (const [type, typed, answer] of [
            ['uint8', '256', /the maximum is 255/], ['uint8', '-1', /cannot be negative/], ['int8', '-129', /too large/],
            ['uint256', '', /whole number/],
            ['uint256', '1.5', /whole number/], ['bool', 'yes', /true or false/], ['address', '0x12', /40 hexadecimal/],
            ['bytes4', '0x12', /4 bytes, not 1/],
            ['address', '0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAeD'.replace('5aA', '5Aa'), /typing error/], ['bytes', '0x123', /even number/],
            ['uint256[2]', '[1]', /needs 2 values, not 1/], ['uint256[]', '1, 2', /square brackets/],
            ['tuple(uint256 a, uint256 b)', '[1]', /its 2 values/],
        ]) {
            throws(() => parse(type, typed), (error) => { match(error.message, answer); return true; },
                `${type}: ${typed}`);
        }
    });

    independentStep('ABI files of common tools are read, and invalid ones are explained', () => {
        const abi = [
            { type: 'function', name: 'f', stateMutability: 'view', inputs: [{ name: 'a', type: 'uint256' }],
                outputs: [] },
            { type: 'event', name: 'E', inputs: [] },
        ];
        const address = `0x${'Ab'.repeat(20)}`;
        for (const [content, name, place] of [
            [abi, 'File', null], [{ contractName: 'Hardhat', abi }, 'Hardhat', null],
            [{ abi, bytecode: {}, metadata: { settings: { compilationTarget: { 'src/F.sol': 'Foundry' } } } },
                'Foundry', null],
            [{ contractName: 'Truffle', abi, networks: { 1337: { address } } }, 'Truffle', address.toLowerCase()],
            [{ output: { abi } }, 'File', null], [{ abi: JSON.stringify(abi) }, 'File', null],
            [['function f(uint256 a) view', 'event E()'], 'File', null],
        ]) {
            const found = readAbi(`\ufeff${JSON.stringify(content, null, 1).replaceAll('\n', '\r\n')}`, 'File.json');
            same([found.name, found.address, found.functions, found.events, found.skipped], [name, place, 1, 1, 0]);
        }
        for (const [content, answer] of [
            ['', /The file is empty/], ['{}', /No ABI was found/], ['[]', /The ABI is empty/], ['7', /No ABI was found/], ['null', /No ABI was found/], ['{', /not JSON/]
            ]) {
            throws(() => readAbi(content), (error) => { match(error.message, answer); return true; });
        }
    });
});
