// Inputs, results, events and errors as names and values, by the ABIs that are kept and those that are known.
import { Interface, type FunctionFragment, type ParamType, type Result } from 'ethers/abi';
import type { Hex, Log } from '../node/types';
import { keptFor } from './kept.svelte';
import { KNOWN } from './known';

/** One value: text, an address to follow, or parts with values of their own. */
export interface Value { name: string; type: string; text?: string; address?: Hex; parts?: Value[] }
export interface Decoded { name: string; signature: string; values: Value[] }

const made = new Map<string, Interface>();

/** Whose ABIs may tell what an address says and takes, the likeliest first. */
export function interfacesFor(address: Hex | null): Interface[] {
    return [...keptFor(address).map(({ id, abi }) => {
        if (!made.has(id)) made.set(id, new Interface(abi as never));
        return made.get(id)!;
    }), ...KNOWN];
}

function valueOf(param: ParamType, value: unknown, name = param.name): Value {
    const type = param.format('sighash');
    if (param.baseType === 'array') {
        return { name, type, parts: each(value as Result, (_, i) => [param.arrayChildren!, `[${i}]`]) };
    }
    if (param.baseType === 'tuple') {
        return { name, type, parts: each(value as Result, (_, i) => [param.components![i]!, param.components![i]!.name || `[${i}]`]) };
    }
    if (param.baseType === 'address') return { name, type, address: String(value).toLowerCase() };
    return { name, type, text: String(value) };
}

/** Reading one item throws where a string is not UTF-8; the others are good all the same. */
function each(result: Result, about: (_: unknown, index: number) => [ParamType, string]): Value[] {
    return Array.from({ length: result.length }, (_, i) => {
        const [param, name] = about(_, i);
        try {
            return valueOf(param, result[i], name);
        } catch {
            return { name, type: param.type, text: 'not valid UTF-8' };
        }
    });
}

export const valuesOf = (params: readonly ParamType[], result: Result) =>
    each(result, (_, i) => [params[i]!, params[i]!.name || (params.length === 1 ? '' : `[${i}]`)]);

/** What the first of them makes of it; those that do not fit are passed over. */
function first<T>(interfaces: Interface[], attempt: (coder: Interface) => T | null): T | null {
    for (const coder of interfaces) {
        try {
            const found = attempt(coder);
            if (found) return found;
        } catch { /* The data does not fit that ABI. */ }
    }
    return null;
}

export const decodeInput = (to: Hex | null, input: Hex): Decoded | null => input.length < 10 ? null :
    first(interfacesFor(to), (coder) => {
        const fragment = coder.getFunction(input.slice(0, 10));
        return fragment && {
            name: fragment.name,
            signature: fragment.format('sighash'),
            values: valuesOf(fragment.inputs, coder.decodeFunctionData(fragment, input)),
        };
    });

export const decodeLog = ({ address, topics, data }: Log): Decoded | null => topics.length === 0 ? null :
    first(interfacesFor(address), (coder) => {
        const fragment = coder.getEvent(topics[0]!);
        if (!fragment || fragment.inputs.filter((input) => input.indexed).length !== topics.length - 1) return null;
        const result = coder.decodeEventLog(fragment, data, topics);
        // Of an indexed text or list only the hash is there.
        const values = each(result, (_, i) => [fragment.inputs[i]!, fragment.inputs[i]!.name]).map((value, i) => {
            const item: unknown = value.text === '[object Object]' || value.parts ? result[i] : null;
            const hash = item !== null && typeof item === 'object' && 'hash' in item ? String(item.hash) : null;
            return hash ? { name: value.name, type: `${value.type}, its hash`, text: hash } : value;
        });
        return { name: fragment.name, signature: fragment.format('sighash'), values };
    });

const MOVING = ['Transfer(address,address,uint256)', 'Approval(address,address,uint256)'];

/** The amount that an ERC-20 event tells of; the same events of an ERC-721 have a token's number there. */
export const movedBy = (log: Log, event: Decoded | null): string | null =>
    event && MOVING.includes(event.signature) && log.topics.length === 3 ? event.values[2]?.text ?? null : null;

export function decodeResult(coder: Interface, fragment: FunctionFragment, data: Hex): Value[] {
    if (data === '0x' && fragment.outputs.length > 0) {
        throw new Error('The contract returned no data: it does not have this function, or the ABI belongs to another contract.');
    }
    try {
        return valuesOf(fragment.outputs, coder.decodeFunctionResult(fragment, data));
    } catch {
        throw new Error(`The returned data does not match the ABI: ${data}`);
    }
}
