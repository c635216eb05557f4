// Asks the node for proof files, which the standalone verifier and `otento verify` check offline.
import { request, RpcError } from './rpc';
import type { Hex } from './types';

const METHOD_NOT_FOUND = -32601;

export type ProofRequest = { transaction: Hex } | { account: Hex; token?: Hex; mappingSlot?: number };

/** Whether the node can prove a block. `notServed` means that its RPC interface lacks the namespace `otento`. */
export type Availability = 'ready' | 'notAttestedYet' | 'notSetUp' | 'notServed';

/** Returns the availability that an error of the node reports, or null for any other error. */
export function availabilityOf(error: unknown): Availability | null {
    if (!(error instanceof RpcError)) {
        return null;
    }
    const code = (error.data as { code?: string } | undefined)?.code;
    if (code === 'NOT_ATTESTED_YET') {
        return 'notAttestedYet';
    }
    if (code === 'ATTESTATION_NOT_SET_UP') {
        return 'notSetUp';
    }
    return error.code === METHOD_NOT_FOUND ? 'notServed' : null;
}

/** Returns whether the node's newest checkpoint covers `block`. */
export async function readAvailability(block: number): Promise<Availability> {
    try {
        const { checkpoint } = await request<{ checkpoint: { size: Hex } | null }>('otento_attestation');
        return !checkpoint ? 'notSetUp' : block < Number(checkpoint.size) ? 'ready' : 'notAttestedYet';
    } catch (error) {
        const known = availabilityOf(error);
        if (!known) {
            throw error;
        }
        return known;
    }
}

function fileNameOf(wanted: ProofRequest, block: number): string {
    if ('transaction' in wanted) {
        return `transaction-${wanted.transaction.slice(2, 10)}.tlog-proof`;
    }
    return `${wanted.token ? 'token-' : ''}balance-${wanted.account.slice(2, 10)}-block-${block}.tlog-proof`;
}

/** Gets a proof from the node and lets the browser save it. Returns the number of the block that it proves. */
export async function downloadProof(wanted: ProofRequest): Promise<number> {
    const { proof, blockNumber } = await request<{ proof: string; blockNumber: Hex }>('otento_proof', wanted);
    const link = document.createElement('a');
    link.href = URL.createObjectURL(new Blob([proof], { type: 'application/octet-stream' }));
    link.download = fileNameOf(wanted, Number(blockNumber));
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 60_000); // Some browsers read the data only after a prompt.
    return Number(blockNumber);
}
