import { readFileSync } from 'node:fs';
import { Web3 } from 'web3';

const web3 = new Web3(process.env.RPC_URL);
// An imported chain accepts only legacy transactions.
web3.setConfig({ defaultTransactionType: '0x0', transactionPollingInterval: 100 });
const [{ address: from }] = web3.eth.accounts.wallet.add(process.env.PRIVATE_KEY);

const contract = new web3.eth.Contract(JSON.parse(readFileSync('Counter.abi', 'utf8')));
const counter = await contract.deploy({ data: `0x${readFileSync('Counter.bin', 'utf8')}` }).send({ from });

await counter.methods.add(7).send({ from });
console.log(`The counter at ${counter.options.address} is ${await counter.methods.value().call()}`);
