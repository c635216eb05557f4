import { readFileSync } from 'node:fs';
import { createWalletClient, http, publicActions } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';

const client = createWalletClient({
    account: privateKeyToAccount(process.env.PRIVATE_KEY),
    transport: http(process.env.RPC_URL),
    pollingInterval: 100,
}).extend(publicActions);

const abi = JSON.parse(readFileSync('Counter.abi', 'utf8'));
const deployment = await client.deployContract({ abi, bytecode: `0x${readFileSync('Counter.bin', 'utf8')}` });
const { contractAddress: address } = await client.waitForTransactionReceipt({ hash: deployment });

const hash = await client.writeContract({ address, abi, functionName: 'add', args: [7n] });
await client.waitForTransactionReceipt({ hash });
console.log(`The counter at ${address} is ${await client.readContract({ address, abi, functionName: 'value' })}`);
