// Lists a contract's functions: all those in the ABIs saved for its address, and those from general ABIs whose
// selectors occur in its code.
import type { FunctionFragment, Interface } from 'ethers/abi';
import type { Hex } from '../node/types';
import { interfacesFor } from './decode';
import { savedAbis } from './saved.svelte';

export interface ContractFunction {
    coder: Interface;
    fragment: FunctionFragment;
}

export function functionsOf(address: Hex, code: Hex): ContractFunction[] {
    const own = savedAbis.list.filter((entry) => entry.address === address).length;
    const found = new Map<string, ContractFunction>();
    interfacesFor(address).forEach((coder, i) =>
        coder.forEachFunction((fragment) => {
            const { selector } = fragment;
            if (!found.has(selector) && (i < own || code.includes(selector.slice(2))))
                found.set(selector, { coder, fragment });
        }),
    );
    return [...found.values()];
}

export const reads = ({ fragment }: ContractFunction) => fragment.constant;
