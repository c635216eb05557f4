// The views that need the ABI coder. They are loaded on demand, so that the home view appears without it.
export { default as AbiDialog } from './parts/AbiDialog.svelte';
export { default as Abis } from './views/Abis.svelte';
export { default as Address } from './views/Address.svelte';
export { default as Block } from './views/Block.svelte';
export { default as Organisations } from './views/Organisations.svelte';
export { default as Transaction } from './views/Transaction.svelte';
