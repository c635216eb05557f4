import { ContractFactory, JsonRpcProvider, Wallet } from 'ethers';
import { readFileSync } from 'node:fs';

// By default ethers caches responses for longer than a block takes, and would use a nonce twice.
const provider = new JsonRpcProvider(process.env.RPC_URL, undefined, { cacheTimeout: -1, pollingInterval: 100 });
const wallet = new Wallet(process.env.PRIVATE_KEY, provider);

const factory = new ContractFactory(readFileSync('Counter.abi', 'utf8'), readFileSync('Counter.bin', 'utf8'), wallet);
const counter = await factory.deploy();
await counter.waitForDeployment();

const transaction = await counter.add(7);
await transaction.wait();
console.log(`The counter at ${counter.target} is ${await counter.value()}`);
provider.destroy();
