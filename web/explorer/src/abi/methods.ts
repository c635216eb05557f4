// The names of common functions by selector, for lists that are shown before the ABI coder has loaded.
export const COMMON: Record<string, string> = {
    '0xa9059cbb': 'transfer',
    '0x23b872dd': 'transferFrom',
    '0x095ea7b3': 'approve',
    '0x40c10f19': 'mint',
    '0x42966c68': 'burn',
    '0x42842e0e': 'safeTransferFrom',
    '0xa22cb465': 'setApprovalForAll',
    '0xd505accf': 'permit',
    '0xf2fde38b': 'transferOwnership',
    '0x2f2ff15d': 'grantRole',
    '0xd547741f': 'revokeRole',
    '0xac9650d8': 'multicall',
};
