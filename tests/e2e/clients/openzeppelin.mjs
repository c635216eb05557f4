// Uses two OpenZeppelin contracts that depend on the block's time and number, with the gas that ethers estimates. The
// chain is idle, so an estimate is correct only if it uses the next block instead of the latest one.
import { ContractFactory, JsonRpcProvider, Wallet, ZeroAddress, ZeroHash } from 'ethers';
import assert from 'node:assert/strict';
import { compile } from '../../../examples/first-light/compile.mjs';
import { clientSuite } from '../support/clients/endpoint.mjs';
import { parseOptions, until } from '../support/lib.mjs';
import { independentStep, teardown } from '../support/suite.mjs';

const DELAY_S = 2;
const HEADER = '// SPDX-License-Identifier: Apache-2.0\npragma solidity ^0.8.20;';
const TIMELOCK = compile(`${HEADER}
    import "@openzeppelin/contracts/governance/TimelockController.sol";
    contract Timelock is TimelockController {
        constructor(address[] memory members) TimelockController(${DELAY_S}, members, members, address(0)) {}
    }`, 'Timelock');
const VOTES = compile(`${HEADER}
    import "@openzeppelin/contracts/token/ERC20/extensions/ERC20Votes.sol";
    import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
    contract Shares is ERC20Votes {
        constructor() ERC20("Shares", "SHR") EIP712("Shares", "1") { _mint(msg.sender, 1000); }
    }`, 'Shares');

// Without confirmation blocks, only the test's transactions create blocks.
await clientSuite('OpenZeppelin contracts', parseOptions({ 'single-node': false }), ['--confirmations', '0'], ({ rpc }) => {
    const provider = new JsonRpcProvider(rpc, undefined, { cacheTimeout: -1, pollingInterval: 50 });
    teardown(() => provider.destroy());
    const wallet = Wallet.createRandom(provider);
    const deploy = async ({ abi, bytecode }, ...args) =>
        (await new ContractFactory(abi, bytecode, wallet).deploy(...args)).waitForDeployment();
    const mined = async (sending) => (await sending).wait();

    independentStep('TimelockController executes an operation after its delay', async () => {
        const timelock = await deploy(TIMELOCK, [wallet.address]);
        const operation = [ZeroAddress, 0, '0x', ZeroHash, ZeroHash];
        const scheduled = await mined(timelock.schedule(...operation, DELAY_S));
        const id = await timelock.hashOperation(...operation);
        const readyAt = Number(await timelock.getTimestamp(id));
        await until('the delay has passed', () => Date.now() / 1000 > readyAt);
        const executed = await mined(timelock.execute(...operation));
        assert.equal(executed.blockNumber, scheduled.blockNumber + 1);
        assert.equal(await timelock.isOperationDone(id), true);
    });

    independentStep('ERC20Votes transfers in consecutive blocks have enough gas for their checkpoints', async () => {
        const shares = await deploy(VOTES);
        const delegated = await mined(shares.delegate(wallet.address));
        for (let i = 1; i <= 3; i++) {
            const { blockNumber } = await mined(shares.transfer(`0x${'ee'.repeat(20)}`, 100));
            assert.equal(blockNumber, delegated.blockNumber + i);
        }
        assert.equal(await shares.getVotes(wallet.address), 700n);
    });
});
