// The console's BigNumber: the method names of bignumber.js 2, which scripts for geth's console use, on top of the
// current bignumber.js library. The library does all arithmetic. Unlike the library's own type, this one never prints
// an exponent, has no NaN, Infinity or negative zero, and throws where one of the first two would result.
(function ($) {
    'use strict';

    /** @typedef {BigNumber | bigint | number | string} Numeric */

    // Division and square roots are truncated to 20 decimal places. All other arithmetic is exact.
    const Decimal = $.bignumber.clone({ DECIMAL_PLACES: 20, ROUNDING_MODE: $.bignumber.ROUND_DOWN, RANGE: 1e9 });
    /** Largest accepted exponent. It keeps a typing error from producing a number with billions of digits. */
    const EXPONENT_MAX = 100_000;
    const DECIMAL_TEXT = /^[+-]?(?:\d+\.?\d*|\.\d+)(?:e([+-]?\d+))?$/i;

    /** @param {unknown} value */
    const notANumber = (value) => new Error('not a number: ' + String(value));

    /**
     * Converts a value to the library's type. Text is decimal, 0x-prefixed hexadecimal, or an integer in `base`.
     * @param {Numeric} value
     * @param {number} [base]
     */
    function parse(value, base) {
        if (value instanceof BigNumber) return value._decimal;
        if (typeof value === 'bigint') return new Decimal(value.toString());
        if (typeof value !== 'string' && !Number.isFinite(value)) throw notANumber(value);
        const text = String(value).trim().toLowerCase();
        const radix = Number(base ?? 10);
        if (radix !== 10) {
            const valid = radix >= 2 && radix <= 36 && /^-?[0-9a-z]+$/.test(text)
                && [...text.replace('-', '')].every((digit) => parseInt(digit, 36) < radix);
            if (!valid) throw notANumber(value);
            return new Decimal(text, radix);
        }
        const decimal = DECIMAL_TEXT.exec(text);
        if (decimal ? Math.abs(Number(decimal[1] ?? 0)) > EXPONENT_MAX : !/^-?0x[0-9a-f]+$/.test(text)) throw notANumber(value);
        return new Decimal(text.replace(/^\+/, ''));
    }

    /**
     * An exact decimal number. It may be called with or without `new`.
     * @param {Numeric} value
     * @param {number} [base]
     */
    function BigNumber(value, base) {
        if (!new.target) return new BigNumber(value, base);
        const decimal = value instanceof Decimal ? value : parse(value, base);
        // All operands are finite, so only a zero divisor can produce another result.
        if (!decimal.isFinite()) throw new Error('division by zero');
        this._decimal = decimal.isZero() ? decimal.abs() : decimal;
    }

    const methods = {
        pow(exponent) {
            if (Math.abs(Number(exponent)) > EXPONENT_MAX || !Number.isInteger(Number(exponent))) throw notANumber(exponent);
            return new BigNumber(this._decimal.pow(Number(exponent)));
        },
        sqrt() {
            if (this.isNeg()) throw notANumber(this);
            return new BigNumber(this._decimal.sqrt());
        },
        neg() { return new BigNumber(this._decimal.negated()); },
        abs() { return new BigNumber(this._decimal.abs()); },
        shift(places) { return new BigNumber(this._decimal.shiftedBy(Number(places))); },
        round(digits, mode) { return new BigNumber(this._decimal.dp(Number(digits ?? 0), mode ?? Decimal.ROUND_HALF_UP)); },
        floor() { return this.round(0, Decimal.ROUND_FLOOR); },
        ceil() { return this.round(0, Decimal.ROUND_CEIL); },
        trunc() { return this.round(0, Decimal.ROUND_DOWN); },
        toBigInt() {
            if (!this.isInt()) throw new RangeError(`${this} is not an integer`);
            return BigInt(this.toString());
        },
        toString(base) {
            return Number(base ?? 10) === 10 ? this._decimal.toFixed() : this.trunc()._decimal.toString(Number(base));
        },
        toJSON() { return this.toString(); },
        // `balance / 1e18` and `balance > 10` work on JavaScript numbers, while conversion to text stays exact.
        [Symbol.toPrimitive](hint) { return hint === 'number' ? this.toNumber() : this.toString(); },
    };

    // Each of these tables maps our method names to the library's.
    const ARITHMETIC = { plus: 'plus', minus: 'minus', times: 'times', div: 'div', divToInt: 'idiv', mod: 'mod' };
    const COMPARISONS = { cmp: 'comparedTo', eq: 'eq', gt: 'gt', gte: 'gte', lt: 'lt', lte: 'lte' };
    const QUERIES = {
        dp: 'dp', isInt: 'isInteger', isZero: 'isZero', isNeg: 'isNegative', isFinite: 'isFinite', isNaN: 'isNaN',
        toNumber: 'toNumber',
    };
    for (const [name, target] of Object.entries(ARITHMETIC)) {
        methods[name] = function (other, base) { return new BigNumber(this._decimal[target](parse(other, base))); };
    }
    for (const [name, target] of Object.entries(COMPARISONS)) {
        methods[name] = function (other, base) { return this._decimal[target](parse(other, base)); };
    }
    for (const [name, target] of Object.entries(QUERIES)) {
        methods[name] = function () { return this._decimal[target](); };
    }
    for (const name of ['toFixed', 'toFormat']) {
        // Rounding first keeps a small negative number from printing as "-0.00".
        methods[name] = function (digits, mode) {
            if (digits === undefined || digits === null) return this._decimal[name]();
            return this.round(digits, mode ?? Decimal.ROUND_DOWN)._decimal[name](Number(digits));
        };
    }

    const ALIASES = {
        add: 'plus', sub: 'minus', mul: 'times', multipliedBy: 'times', dividedBy: 'div', dividedToIntegerBy: 'divToInt',
        modulo: 'mod', toPower: 'pow', exponentiatedBy: 'pow', squareRoot: 'sqrt', comparedTo: 'cmp', equals: 'eq',
        isEqualTo: 'eq', greaterThan: 'gt', isGreaterThan: 'gt', greaterThanOrEqualTo: 'gte', isGreaterThanOrEqualTo: 'gte',
        lessThan: 'lt', isLessThan: 'lt', lessThanOrEqualTo: 'lte', isLessThanOrEqualTo: 'lte', negated: 'neg',
        absoluteValue: 'abs', truncated: 'trunc', isInteger: 'isInt', isNegative: 'isNeg', decimalPlaces: 'dp',
        shiftedBy: 'shift', valueOf: 'toJSON',
    };
    for (const [name, target] of Object.entries(ALIASES)) methods[name] = methods[target];
    for (const name of Reflect.ownKeys(methods)) {
        Object.defineProperty(BigNumber.prototype, name, { value: methods[name], writable: true, configurable: true });
    }

    for (const mode of ['UP', 'DOWN', 'CEIL', 'FLOOR', 'HALF_UP', 'HALF_DOWN', 'HALF_EVEN']) {
        BigNumber['ROUND_' + mode] = Decimal['ROUND_' + mode];
    }
    Object.assign(BigNumber, {
        // Settings are accepted and ignored, so that a script cannot change how the console handles amounts.
        config() { return {}; },
        max(...all) { return all.map((n) => new BigNumber(n)).reduce((a, b) => a.gt(b) ? a : b); },
        min(...all) { return all.map((n) => new BigNumber(n)).reduce((a, b) => a.lt(b) ? a : b); },
        isBigNumber(value) { return value instanceof BigNumber; },
    });

    // Without this, BigInt(x) would convert a BigNumber through a JavaScript number and lose digits.
    globalThis.BigInt = new Proxy(BigInt, {
        apply(target, self, [value]) { return value instanceof BigNumber ? value.toBigInt() : target(value); },
    });
    globalThis.BigNumber = BigNumber;
    $.BigNumber = BigNumber;
    $.isBigNumber = BigNumber.isBigNumber;
})
