import { network } from 'hardhat';
import { readFileSync } from 'node:fs';

const { ethers } = await network.create('otento');
const abi = JSON.parse(readFileSync('Counter.abi', 'utf8'));
const factory = await ethers.getContractFactory(abi, readFileSync('Counter.bin', 'utf8'));
const counter = await factory.deploy();
await counter.waitForDeployment();

const transaction = await counter.add(7);
await transaction.wait();
console.log(`The counter at ${counter.target} is ${await counter.value()}`);
