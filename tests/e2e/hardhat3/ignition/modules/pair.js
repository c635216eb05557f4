// Deploys two contracts, of which the second depends on the first. They are given as bytecode, to need no compiler.
import { buildModule } from '@nomicfoundation/hardhat-ignition/modules';

/** Returns a constant: the argument only makes the second deployment wait for the first. */
const artifact = (contractName, inputs = []) => ({
    _format: 'hh3-artifact-1', contractName, sourceName: `${contractName}.sol`, deployedBytecode: '0x', linkReferences: {}, deployedLinkReferences: {},
    bytecode: '0x6000600081600b8239f3', abi: [{ type: 'constructor', inputs, stateMutability: 'nonpayable' }],
});

export default buildModule('Pair', (m) => {
    const first = m.contract('First', artifact('First'));
    return { first, second: m.contract('Second', artifact('Second', [{ name: 'first', type: 'address' }]), [first]) };
});
