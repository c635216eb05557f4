// Deploys two contracts, of which the second depends on the first. They are given as bytecode, to need no compiler.
const { buildModule } = require('@nomicfoundation/hardhat-ignition/modules');

/** Returns a constant: the argument only makes the second deployment wait for the first. */
const artifact = (contractName, bytecode) => ({
    _format: 'hh-sol-artifact-1', contractName, sourceName: `${contractName}.sol`, deployedBytecode: '0x', linkReferences: {}, deployedLinkReferences: {},
    bytecode, abi: [{ type: 'constructor', inputs: contractName === 'Second' ? [{ name: 'first', type: 'address' }] : [], stateMutability: 'nonpayable' }],
});

module.exports = buildModule('Pair', (m) => {
    const first = m.contract('First', artifact('First', '0x6000600081600b8239f3'));
    return { first, second: m.contract('Second', artifact('Second', '0x6000600081600b8239f3'), [first]) };
});
