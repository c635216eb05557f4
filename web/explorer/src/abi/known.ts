// Built-in ABIs of common contracts, which the explorer decodes without a saved ABI.
import { Interface } from 'ethers/abi';

export const ERC20 = new Interface([
    'function name() view returns (string)',
    'function symbol() view returns (string)',
    'function decimals() view returns (uint8)',
    'function totalSupply() view returns (uint256)',
    'function balanceOf(address account) view returns (uint256)',
    'function allowance(address owner, address spender) view returns (uint256)',
    'function transfer(address to, uint256 amount) returns (bool)',
    'function approve(address spender, uint256 amount) returns (bool)',
    'function transferFrom(address from, address to, uint256 amount) returns (bool)',
    'event Transfer(address indexed from, address indexed to, uint256 amount)',
    'event Approval(address indexed owner, address indexed spender, uint256 amount)',
]);

/** ERC-721. Its events have the same names as ERC-20's but a different number of indexed values. */
const ERC721 = new Interface([
    'function ownerOf(uint256 tokenId) view returns (address)',
    'function safeTransferFrom(address from, address to, uint256 tokenId)',
    'function setApprovalForAll(address operator, bool approved)',
    'event Transfer(address indexed from, address indexed to, uint256 indexed tokenId)',
    'event Approval(address indexed owner, address indexed approved, uint256 indexed tokenId)',
    'event ApprovalForAll(address indexed owner, address indexed operator, bool approved)',
]);

const COMMON = new Interface([
    'function owner() view returns (address)',
    'function paused() view returns (bool)',
    'function mint(address to, uint256 amount)',
    'function burn(uint256 amount)',
    'function permit(address owner, address spender, uint256 value, uint256 deadline, uint8 v, bytes32 r, bytes32 s)',
    'function transferOwnership(address newOwner)',
    'function hasRole(bytes32 role, address account) view returns (bool)',
    'function grantRole(bytes32 role, address account)',
    'function revokeRole(bytes32 role, address account)',
    'function multicall(bytes[] data) returns (bytes[] results)',
    'event OwnershipTransferred(address indexed previousOwner, address indexed newOwner)',
    'event RoleGranted(bytes32 indexed role, address indexed account, address indexed sender)',
    'event RoleRevoked(bytes32 indexed role, address indexed account, address indexed sender)',
    'event Paused(address account)',
    'event Unpaused(address account)',
    'event Upgraded(address indexed implementation)',
    'event Deposit(address indexed account, uint256 amount)',
    'event Withdrawal(address indexed account, uint256 amount)',
]);

export const KNOWN = [ERC20, ERC721, COMMON];
