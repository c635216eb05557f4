// Decodes call inputs, results, events and errors, using the saved ABIs and the built-in ones.
import { Interface, type FunctionFragment, type ParamType, type Result } from 'ethers/abi';
import type { Hex, Log } from '../node/types';
import { savedFor } from './saved.svelte';
import { KNOWN } from './known';

/** One decoded value: plain text, an address to link to, or the elements of an array or struct. */
export interface Value {
    name: string;
    type: string;
    text?: string;
    address?: Hex;
    parts?: Value[];
}
export interface Decoded {
    name: string;
    signature: string;
    values: Value[];
}

const made = new Map<string, Interface>();

/** Returns the ABIs to try when decoding the calls and events of `address`, most likely first. */
export function interfacesFor(address: Hex | null): Interface[] {
    return [
        ...savedFor(address).map(({ id, abi }) => {
            if (!made.has(id)) made.set(id, new Interface(abi as never));
            return made.get(id)!;
        }),
        ...KNOWN,
    ];
}

function valueOf(param: ParamType, value: unknown, name = param.name): Value {
    const type = param.format('sighash');
    if (param.baseType === 'array') {
        return { name, type, parts: each(value as Result, (_, i) => [param.arrayChildren!, `[${i}]`]) };
    }
    if (param.baseType === 'tuple') {
        return {
            name,
            type,
            parts: each(value as Result, (_, i) => [param.components![i]!, param.components![i]!.name || `[${i}]`]),
        };
    }
    if (param.baseType === 'address') return { name, type, address: String(value).toLowerCase() };
    return { name, type, text: String(value) };
}

/**
 * Converts each item of a decoded result. A string that is not UTF-8 throws when read, so it is replaced and the other
 * items are kept.
 */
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

/** Returns the first successful result of `attempt` among the ABIs, or null if none matches. */
function first<T>(interfaces: Interface[], attempt: (coder: Interface) => T | null): T | null {
    for (const coder of interfaces) {
        try {
            const found = attempt(coder);
            if (found) return found;
        } catch {
            /* The data does not fit that ABI. */
        }
    }
    return null;
}

export const decodeInput = (to: Hex | null, input: Hex): Decoded | null =>
    input.length < 10
        ? null
        : first(interfacesFor(to), (coder) => {
              const fragment = coder.getFunction(input.slice(0, 10));
              return (
                  fragment && {
                      name: fragment.name,
                      signature: fragment.format('sighash'),
                      values: valuesOf(fragment.inputs, coder.decodeFunctionData(fragment, input)),
                  }
              );
          });

export const decodeLog = ({ address, topics, data }: Log): Decoded | null =>
    topics.length === 0
        ? null
        : first(interfacesFor(address), (coder) => {
              const fragment = coder.getEvent(topics[0]!);
              if (!fragment || fragment.inputs.filter((input) => input.indexed).length !== topics.length - 1)
                  return null;
              const result = coder.decodeEventLog(fragment, data, topics);
              // For an indexed string or array, the log contains only its hash.
              const values = each(result, (_, i) => [fragment.inputs[i]!, fragment.inputs[i]!.name]).map((value, i) => {
                  const item: unknown = value.text === '[object Object]' || value.parts ? result[i] : null;
                  const hash = item !== null && typeof item === 'object' && 'hash' in item ? String(item.hash) : null;
                  return hash ? { name: value.name, type: `${value.type}, its hash`, text: hash } : value;
              });
              return { name: fragment.name, signature: fragment.format('sighash'), values };
          });

const MOVING = ['Transfer(address,address,uint256)', 'Approval(address,address,uint256)'];

/**
 * Returns the amount of an ERC-20 Transfer or Approval event, or null for any other event. ERC-721 events have the same
 * names but carry a token ID.
 */
export const movedBy = (log: Log, event: Decoded | null): string | null =>
    event && MOVING.includes(event.signature) && log.topics.length === 3 ? (event.values[2]?.text ?? null) : null;

export function decodeResult(coder: Interface, fragment: FunctionFragment, data: Hex): Value[] {
    if (data === '0x' && fragment.outputs.length > 0) {
        throw new Error(
            'The contract returned no data: it does not have this function, or the ABI belongs to another contract.',
        );
    }
    try {
        return valuesOf(fragment.outputs, coder.decodeFunctionResult(fragment, data));
    } catch {
        throw new Error(`The returned data does not match the ABI: ${data}`);
    }
}
