// The chain's permissions. The value is null if the chain has no permission contracts or the node does not serve
// otento_permissions.
import { Loaded } from '../loaded.svelte';
import { request, RpcError } from './rpc';
import type { Permissions } from './types';

export const permissions = new Loaded<Permissions | null>(async () => {
    try {
        return await request<Permissions | null>('otento_permissions');
    } catch (error) {
        if (error instanceof RpcError && error.code === -32601) return null;
        throw error;
    }
});
