// Parses the text in a contract function's form fields into values for the ABI coder.
import { getAddress } from 'ethers/address';
import type { ParamType } from 'ethers/abi';

export function hintOf(param: ParamType): string {
    if (param.baseType === 'array') return `[${hintOf(param.arrayChildren!)}, …]`;
    if (param.baseType === 'tuple') return `[${param.components!.map((part) => part.name || part.type).join(', ')}]`;
    if (param.baseType === 'address') return '0x…';
    if (param.baseType === 'bool') return 'true or false';
    if (param.baseType === 'string') return 'text';
    if (param.baseType.startsWith('bytes')) return '0x…';
    return 'whole number';
}

/** Parses a JSON list, keeping every digit of large numbers and allowing addresses without quotes. */
function parseList(text: string, hint: string): unknown {
    const quoted = text.replace(/"(?:[^"\\]|\\.)*"|0x[0-9a-fA-F]*|-?\d[\d.eE+]*/g, (token) =>
        token.startsWith('"') ? token : `"${token}"`,
    );
    try {
        return JSON.parse(quoted);
    } catch {
        throw new Error(`Write a list in square brackets, such as ${hint}; put strings in double quotes.`);
    }
}

function parseInteger(type: string, text: string): bigint {
    const plain = text.trim().replace(/(?<=\d)[_,](?=\d{3})/g, '');
    const power = /^(-?\d+)(?:\.(\d+))?e\+?(\d{1,2})$/i.exec(plain);
    const fraction = power?.[2] ?? '';
    const zeros = Number(power?.[3]) - fraction.length;
    const written = power && zeros >= 0 ? `${power[1]}${fraction}${'0'.repeat(zeros)}` : plain;
    if (!/^(-?\d+|0x[0-9a-f]+)$/i.test(written)) throw new Error('Write a whole number, such as 1000, 0x3e8 or 1e18.');
    const value = BigInt(written);
    const bits = BigInt(/\d+$/.exec(type)?.[0] ?? 256);
    const signed = type.startsWith('int');
    const most = 2n ** (signed ? bits - 1n : bits) - 1n;
    if (value > most || value < (signed ? -most - 1n : 0n)) {
        throw new Error(
            value < 0n && !signed
                ? 'The value cannot be negative.'
                : `That is too large for ${type}: the maximum is ${most}.`,
        );
    }
    return value;
}

function parseBytes(type: string, text: string): string {
    const value = text.trim();
    if (!/^0x([0-9a-f]{2})*$/i.test(value))
        throw new Error('Write bytes as 0x and an even number of hexadecimal digits.');
    const length = Number(/\d+$/.exec(type)?.[0] ?? 0);
    const given = value.length / 2 - 1;
    if (length && given !== length)
        throw new Error(`${type} takes ${length} bytes, not ${given}: 0x and ${2 * length} digits.`);
    return value;
}

function parseAddress(text: string): string {
    const value = text.trim();
    if (!/^0x[0-9a-f]{40}$/i.test(value)) throw new Error('Write an address: 0x and 40 hexadecimal digits.');
    try {
        return getAddress(value);
    } catch {
        throw new Error('This address has an invalid checksum. Check it for a typing error.');
    }
}

function fit(param: ParamType, value: unknown): unknown {
    const { baseType } = param;
    if (baseType === 'array') {
        if (!Array.isArray(value)) throw new Error(`Write a list in square brackets, such as ${hintOf(param)}.`);
        if (param.arrayLength !== -1 && value.length !== param.arrayLength) {
            throw new Error(`This array needs ${param.arrayLength} values, not ${value.length}.`);
        }
        return value.map((item) => fit(param.arrayChildren!, item));
    }
    if (baseType === 'tuple') {
        const parts = param.components!;
        const list = Array.isArray(value)
            ? value
            : typeof value === 'object' && value !== null
              ? parts.map((part) => (value as Record<string, unknown>)[part.name])
              : [];
        if (list.length !== parts.length || list.includes(undefined)) {
            throw new Error(`Write its ${parts.length} values as ${hintOf(param)}.`);
        }
        return parts.map((part, i) => fit(part, list[i]));
    }
    if (baseType === 'bool') {
        if (value !== true && value !== false) throw new Error('Write true or false.');
        return value;
    }
    if (typeof value !== 'string') throw new Error(`${JSON.stringify(value)} is not a valid ${param.type}.`);
    if (baseType === 'string') return value;
    if (baseType === 'address') return parseAddress(value);
    return baseType.startsWith('bytes') ? parseBytes(baseType, value) : parseInteger(baseType, value);
}

/** Parses one argument of type `param`. Throws an error for the user if the text is invalid. */
export function parseArgument(param: ParamType, text: string): unknown {
    if (param.baseType === 'array' || param.baseType === 'tuple') return fit(param, parseList(text, hintOf(param)));
    if (param.baseType === 'bool') return fit(param, { true: true, false: false }[text.trim().toLowerCase()]);
    return fit(param, text);
}
