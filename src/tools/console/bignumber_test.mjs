// Tests the console's BigNumber (prelude/bignumber_compat.js) under Node.js. Seeded random operands are compared with
// exact BigInt arithmetic. Usage: node bignumber_test.mjs PATH/TO/bignumber.js
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { runInThisContext } from 'node:vm';

const internals = { bignumber: createRequire(import.meta.url)(resolve(process.argv[2])) };
runInThisContext(readFileSync(new URL('prelude/bignumber_compat.js', import.meta.url), 'utf8'))(internals);
const { BigNumber } = internals;

let seed = 1;
const random = (limit) => (seed = seed * 48_271 % 2_147_483_647) % limit;
const pow10 = (exponent) => 10n ** BigInt(exponent);
const abs = (n) => n < 0n ? -n : n;

/** The reference arithmetic counts in units of 10^-SCALE. */
const SCALE = 24;
const ONE = pow10(SCALE);

/** Returns a number of up to 78 digits (a uint256) with up to SCALE decimal places, in units. */
function randomUnits() {
    const digits = Array.from({ length: 1 + random(random(2) ? 4 : 78) }, () => random(10)).join('');
    return BigInt(digits) * pow10(random(2) ? SCALE : random(SCALE)) * (random(3) ? 1n : -1n);
}

/** Returns units / 10^scale with exactly `scale` decimal places. */
function fixed(units, scale) {
    const fraction = scale === 0 ? '' : '.' + String(abs(units) % pow10(scale)).padStart(scale, '0');
    return `${units < 0n ? '-' : ''}${abs(units) / pow10(scale)}${fraction}`;
}

/** Returns units / 10^scale without trailing zeros. */
const plain = (units, scale = SCALE) => scale === 0 ? String(units) : fixed(units, scale).replace(/\.?0*$/, '');

/** Rounds to `digits` decimal places in a mode from ROUND_UP (0) to ROUND_HALF_EVEN (6). Returns units of 10^-digits. */
function rounded(units, digits, mode) {
    const divisor = pow10(SCALE - digits);
    const [quotient, twice] = [units / divisor, abs(units % divisor) * 2n];
    const away = [true, false, units > 0n, units < 0n, twice >= divisor, twice > divisor,
        twice > divisor || (twice === divisor && quotient % 2n !== 0n)][mode];
    return twice !== 0n && away ? quotient + (units < 0n ? -1n : 1n) : quotient;
}

/** Asserts that each of the space-separated methods returns a value that prints as `expected`. */
function check(number, names, args, expected) {
    for (const name of names.split(' ')) {
        assert.equal(String(number[name](...args)), String(expected), `${number}.${name}(${args})`);
    }
}

test('arithmetic and comparisons are exact under every method name', () => {
    for (let i = 0; i < 2_000; i++) {
        const a = randomUnits();
        const b = random(10) ? randomUnits() : a;
        const x = new BigNumber(plain(a));
        const args = [random(2) ? plain(b) : new BigNumber(plain(b))];
        check(x, 'plus add', args, plain(a + b));
        check(x, 'minus sub', args, plain(a - b));
        check(x, 'times mul multipliedBy', args, plain(a * b, 2 * SCALE));
        check(x, 'cmp comparedTo', args, Number(a > b) - Number(a < b));
        check(x, 'eq equals isEqualTo', args, a === b);
        check(x, 'gt greaterThan isGreaterThan', args, a > b);
        check(x, 'gte greaterThanOrEqualTo isGreaterThanOrEqualTo', args, a >= b);
        check(x, 'lt lessThan isLessThan', args, a < b);
        check(x, 'lte lessThanOrEqualTo isLessThanOrEqualTo', args, a <= b);
        if (b !== 0n) {
            check(x, 'div dividedBy', args, plain(a * pow10(20) / b, 20));
            check(x, 'divToInt dividedToIntegerBy', args, a / b);
            check(x, 'mod modulo', args, plain(a % b));
        }
    }
});

test('rounding, conversion and printing never use an exponent or a negative zero', () => {
    for (let i = 0; i < 2_000; i++) {
        const a = randomUnits();
        const x = new BigNumber(plain(a));
        const [digits, mode] = [random(SCALE), random(7)];
        check(x, 'toString toFixed toJSON valueOf', [], plain(a));
        check(x, 'toString', [16], (a / ONE).toString(16));
        check(x, 'toNumber', [], Number(plain(a)));
        check(x, 'neg negated', [], plain(-a));
        check(x, 'abs absoluteValue', [], plain(abs(a)));
        check(x, 'shift shiftedBy', [-digits], plain(a, SCALE + digits));
        check(x, 'pow toPower exponentiatedBy', [3], plain(a ** 3n, 3 * SCALE));
        check(x, 'round', [digits, mode], plain(rounded(a, digits, mode), digits));
        check(x, 'round', [], rounded(a, 0, BigNumber.ROUND_HALF_UP));
        check(x, 'floor', [], rounded(a, 0, BigNumber.ROUND_FLOOR));
        check(x, 'ceil', [], rounded(a, 0, BigNumber.ROUND_CEIL));
        check(x, 'trunc truncated', [], a / ONE);
        check(x, 'toFixed', [digits], fixed(rounded(a, digits, BigNumber.ROUND_DOWN), digits));
        check(x, 'toFixed', [digits, mode], fixed(rounded(a, digits, mode), digits));
        check(x, 'isInt isInteger', [], a % ONE === 0n);
        check(x, 'isNeg isNegative', [], a < 0n);
        check(x, 'isZero', [], a === 0n);
        check(x, 'dp decimalPlaces', [], plain(a).split('.')[1]?.length ?? 0);
        check(x.times(x), 'sqrt squareRoot', [], plain(abs(a) / pow10(SCALE - 20), 20));
    }
});

test('accepts the inputs that console scripts use', () => {
    const cases = [[' +1.50 ', '1.5'], ['.5', '0.5'], ['5.', '5'], ['1E21', '1000000000000000000000'], [1e-7, '0.0000001'],
        ['-0xFf', '-255'], ['-0', '0'], [2n ** 64n, '18446744073709551616']];
    for (const [input, expected] of cases) assert.equal(BigNumber(input).toString(), expected);
    assert.equal(new BigNumber('fF', 16).plus('11', 2).toString(), '258');
    assert.equal(new BigNumber('-1234567.891').toFormat(2), '-1,234,567.89');
    assert.equal(new BigNumber(2).pow(-2).toString(), '0.25');
    assert.equal(`${BigNumber.max(1, '3', 2)} ${BigNumber.min(1, '3', 2)}`, '3 1');
    assert.equal(BigInt(new BigNumber('9007199254740993')), 9007199254740993n);
    assert.equal(new BigNumber('1e18') / 1e18, 1);
});

test('throws instead of returning NaN or Infinity', () => {
    for (const input of ['', 'x', '0x', '1e', '1e999999999', 'Infinity', NaN, Infinity, null, undefined, {}]) {
        assert.throws(() => new BigNumber(input), /not a number/);
    }
    assert.throws(() => new BigNumber('12', 2), /not a number/);
    assert.throws(() => new BigNumber(-1).sqrt(), /not a number/);
    for (const name of ['div', 'divToInt', 'mod']) assert.throws(() => new BigNumber(1)[name](0), /division by zero/);
    assert.throws(() => BigInt(new BigNumber('0.5')), RangeError);
});
