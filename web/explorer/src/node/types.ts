// Types for the fields of the node's responses that the explorer uses.
export type Hex = string;

export interface Header {
    number: Hex;
    hash: Hex;
    parentHash: Hex;
    miner: Hex;
    extraData: Hex;
    gasLimit: Hex;
    gasUsed: Hex;
    size?: Hex;
    timestamp: Hex;
    timestampNanos?: Hex;
}

export interface Block<T = Hex> extends Header {
    transactions: T[];
}

export interface Transaction {
    hash: Hex;
    blockNumber: Hex | null;
    transactionIndex: Hex | null;
    from: Hex;
    to: Hex | null;
    value: Hex;
    input: Hex;
    nonce: Hex;
    gas: Hex;
    gasPrice?: Hex;
    type?: Hex;
}

export interface Log {
    address: Hex;
    topics: Hex[];
    data: Hex;
    blockNumber: Hex;
    transactionHash: Hex;
    logIndex: Hex;
}

export interface Receipt {
    status?: Hex;
    contractAddress: Hex | null;
    gasUsed: Hex;
    logs: Log[];
}

export interface Member {
    raftId: number;
    nodeId: string;
    hostname: string;
    p2pPort: number;
    raftPort: number;
    role: string;
    nodeActive: boolean;
    number: number | null;
}

interface OfOrganisation {
    orgId: string;
    state: string;
}

/** The result of otento_permissions. */
export interface Permissions {
    administrators: string;
    organisations: { fullOrgId: string; state: string }[];
    roles: { orgId: string; roleId: string; allows: string; isAdmin: boolean; active: boolean }[];
    accounts: (OfOrganisation & { acctId: Hex; roleId: string })[];
    nodes: (OfOrganisation & { url: string })[];
    pending: { what: string; orgId: string; votes: number; voters: number; method: string; params: unknown[] } | null;
}

export const hex = (value: number | bigint): Hex => `0x${value.toString(16)}`;
