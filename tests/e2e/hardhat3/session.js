// A minimal Hardhat 3 script: sends one transaction and prints its status and fee.
import { network } from 'hardhat';

const { ethers } = await network.create('otento');
const [signer] = await ethers.getSigners();
const { status, fee } = await (await signer.sendTransaction({ to: `0x${'ee'.repeat(20)}` })).wait(2);
console.log(JSON.stringify({ status, fee: String(fee) }));
