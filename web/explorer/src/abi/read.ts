// Extracts an ABI from a JSON array or from an artifact of Hardhat, Foundry, Truffle or solc.
import { Fragment, FunctionFragment } from 'ethers/abi';

export interface Found {
    name: string;
    address: string | null; // The deployment address, if the artifact records one.
    abi: object[];
    methods: Record<string, string>;
    functions: number;
    events: number;
    skipped: number; // Number of entries that are not valid ABI fragments.
}

type Json = Record<string, unknown>;
const object = (value: unknown): Json => (typeof value === 'object' && value !== null ? (value as Json) : {});

function parse(text: string): unknown {
    const trimmed = text.replace(/^\ufeff/, '').trim();
    if (trimmed === '') throw new Error('The file is empty.');
    try {
        return JSON.parse(trimmed);
    } catch (error) {
        const source = /^\s*(\/\/|\/\*|pragma|contract|import)/.test(trimmed);
        throw new Error(
            source
                ? 'That is source code. The compiler writes the ABI as JSON, often into a folder artifacts, out or build.'
                : `That is not JSON: ${(error as Error).message}`,
        );
    }
}

function entriesOf(json: unknown): unknown[] {
    const { abi, output } = object(json);
    const found = Array.isArray(json) ? json : (abi ?? object(output).abi);
    const list = typeof found === 'string' ? parse(found) : found;
    if (!Array.isArray(list)) {
        throw new Error('No ABI was found. An ABI is a JSON array, or the "abi" of a file that a compiler wrote.');
    }
    return list;
}

function nameIn(json: unknown, fileName: string): string {
    const { contractName, metadata } = object(json);
    if (typeof contractName === 'string' && contractName) return contractName;
    const target = Object.values(object(object(object(metadata).settings).compilationTarget))[0];
    if (typeof target === 'string' && target) return target;
    return fileName.replace(/\.(json|abi|txt)$/i, '').replace(/\.abi$/i, '') || 'Contract';
}

function addressIn(json: unknown): string | null {
    const known = [json, ...Object.values(object(object(json).networks))].map((target) => object(target).address);
    return (
        known
            .findLast((address): address is string => typeof address === 'string' && /^0x[0-9a-f]{40}$/i.test(address))
            ?.toLowerCase() ?? null
    );
}

export function readAbi(text: string, fileName = ''): Found {
    const json = parse(text);
    const entries = entriesOf(json);
    const fragments = entries.flatMap((entry) => {
        try {
            return [Fragment.from(entry)];
        } catch {
            return [];
        }
    });
    if (fragments.length === 0) throw new Error('The ABI is empty: it has no functions or events.');
    const functions = fragments.filter((fragment) => fragment instanceof FunctionFragment);
    return {
        name: nameIn(json, fileName),
        address: addressIn(json),
        abi: fragments.map((fragment) => JSON.parse(fragment.format('json'))),
        methods: Object.fromEntries(functions.map((fragment) => [fragment.selector, fragment.name])),
        functions: functions.length,
        events: fragments.filter((fragment) => fragment.type === 'event').length,
        skipped: entries.length - fragments.length,
    };
}
