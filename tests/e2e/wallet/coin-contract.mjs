// Tests contracts/Coin.sol without the wallet: its roles, its payment references and its total supply. The chain has no
// forks after Byzantium, like some chains that come from GoQuorum.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ContractFactory, JsonRpcProvider, Network, Wallet, encodeBytes32String as named, id } from 'ethers';
import { compileCoin } from '../../../contracts/compile.mjs';
import { check, freePorts, parseOptions, run } from '../support/lib.mjs';
import { NodeProcess } from '../support/node-process.mjs';
import { onFailure, step, suite, teardown } from '../support/suite.mjs';

const TIMESTAMP = 0x42;
const PUSH = [0x60, 0x7f];
const options = parseOptions({});
const dir = mkdtempSync(join(tmpdir(), 'otento-coin-'));
const people = Array.from({ length: 4 }, () => Wallet.createRandom());

/** Checks that a call reverts with the contract's custom error `error`. */
async function refused(error, method, ...words) {
    const thrown = await method.staticCall(...words).then(() => null, (e) => e);
    check(thrown?.revert?.name === error, `the call reverts with ${error}: ${thrown?.revert?.name ?? thrown?.message}`);
}

/** Returns the opcodes in `code`, ignoring PUSH data and the compiler's trailing metadata. */
function opcodes(code) {
    const bytes = Buffer.from(code.slice(2), 'hex');
    const end = bytes.length - 2 - bytes.readUInt16BE(bytes.length - 2);
    const out = new Set();
    for (let at = 0; at < end; at++) {
        out.add(bytes[at]);
        if (bytes[at] >= PUSH[0] && bytes[at] <= PUSH[1]) at += bytes[at] - PUSH[0] + 1;
    }
    return out;
}

const genesis = JSON.parse((await run(options.otento, ['genesis'])).stdout);
genesis.config = { chainId: genesis.config.chainId, homesteadBlock: 0, eip150Block: 0, eip155Block: 0, eip158Block: 0,
    byzantiumBlock: 0, isQuorum: true, txnSizeLimit: 64, maxCodeSizeConfig: [{ block: 0, size: 32 }] };
writeFileSync(join(dir, 'genesis.json'), JSON.stringify(genesis));
const node = new NodeProcess(options.otento, join(dir, 'data'), await freePorts(3));
node.start('--genesis', join(dir, 'genesis.json'), '--bootstrap-expect', '1', '--raftblocktime', '10', '--http.seconds');
await suite('the coin contract', async () => {
    onFailure(() => console.error(node.log.slice(-2000)));
    teardown(async () => {
        await node.stop();
        rmSync(dir, { recursive: true, force: true });
    });
    await node.waitUntilReady();
    const provider = new JsonRpcProvider(node.rpc, Network.from(Number(genesis.config.chainId)),
        { staticNetwork: true, pollingInterval: 20, cacheTimeout: -1 });
    const [office, emi, juri, stranger] = people.map((one) => one.connect(provider));
    const { abi, bytecode } = compileCoin();
    const coin = await new ContractFactory(abi, bytecode, office).deploy('Sun', 'SUN', 2, { gasPrice: 0 });
    await coin.waitForDeployment();
    const by = (person) => coin.connect(person);
    const done = async (method, ...words) => {
        const receipt = await (await method(...words, { gasPrice: 0 })).wait();
        check(receipt.status === 1, 'the transaction succeeds');
        return receipt.logs.map((log) => coin.interface.parseLog(log).name).join();
    };
    const balances = () => Promise.all([office, emi, juri, stranger].map((one) => coin.balanceOf(one.address)));
    const sum = async () => check((await balances()).reduce((a, b) => a + b) === await coin.totalSupply(),
        'the balances add up to the total supply');

    step('the coin has the given name and decimals, and never reads the block time', async () => {
        check(await coin.name() === 'Sun' && await coin.decimals() === 2n,
            'the name and decimals are those of the constructor');
        check(!opcodes(await provider.getCode(await coin.getAddress())).has(TIMESTAMP),
            'the code has no TIMESTAMP opcode, whose unit is nanoseconds on GoQuorum');
    });

    step('a payment reference can be used once, and a rejected payment does not use it up', async () => {
        check(await done(coin.mint, emi.address, 1000, named('wages')) === 'Reference,Transfer',
            'minting emits Reference and Transfer');
        await refused('ReferenceUsed', coin.mint, emi.address, 1000, named('wages'));
        check(await done(by(emi).transferWithRef, juri.address, 250, named('lunch')) === 'Reference,Transfer',
            'a payment emits Reference and Transfer');
        await refused('ReferenceUsed', by(emi).transferWithRef, juri.address, 250, named('lunch'));
        await refused('ERC20InsufficientBalance', by(emi).transferWithRef, juri.address, 751, named('too much'));
        check(await coin.isUsed(named('lunch')) && !await coin.isUsed(named('too much')),
            'only the successful payment used its reference');
        await done(coin.burn, juri.address, 50, named('mistake'));
        check((await balances()).join() === '0,750,200,0', String(await balances()));
    });

    let give;
    step("a bonus mints coins within the giver's allowance, which expires with the period", async () => {
        await done(coin.grantAllowances, [emi.address, juri.address], [100, 30]);
        await refused('UnequalLists', coin.grantAllowances, [emi.address], [1, 2]);
        give = [named('help'), id('Stayed until the sun came up')];
        check(await done(by(emi).giveBonus, juri.address, 60, ...give) === 'Transfer,Bonus',
            'a bonus emits Transfer and Bonus');
        check(await coin.balanceOf(emi.address) === 750n && await coin.bonusAllowance(emi.address) === 40n,
            'the bonus reduces the allowance but not the balance');
        await refused('AllowanceExceeded', by(emi).giveBonus, juri.address, 41, ...give);
        await refused('BonusToOneself', by(emi).giveBonus, emi.address, 1, ...give);
        await refused('AllowanceExceeded', by(stranger).giveBonus, juri.address, 1, ...give);
        await done(coin.beginPeriod);
        check(await coin.bonusAllowance(emi.address) === 0n && await coin.bonusAllowance(juri.address) === 0n,
            'the remaining allowances have expired');
    });

    step('privileged functions need a role, which can be granted and revoked', async () => {
        for (const [method, ...words] of [['mint', stranger.address, 1, named('x')],
            ['burn', emi.address, 1, named('x')], ['pause'], ['unpause'], ['beginPeriod'],
            ['grantAllowances', [stranger.address], [1]], ['grantRole', await coin.MINTER_ROLE(), stranger.address]]) {
            await refused('AccessControlUnauthorizedAccount', by(stranger)[method], ...words);
        }
        await done(coin.grantRole, await coin.MINTER_ROLE(), juri.address);
        await done(by(juri).mint, stranger.address, 5, named('by another official'));
        await done(coin.revokeRole, await coin.MINTER_ROLE(), juri.address);
        await refused('AccessControlUnauthorizedAccount', by(juri).mint, stranger.address, 5, named('later'));
    });

    step('a mint allowance lets an account without the role mint no more than its amount', async () => {
        await refused('AccessControlUnauthorizedAccount', by(juri).setMintAllowance, juri.address, 10);
        await refused('AccessControlUnauthorizedAccount', by(juri).mint, stranger.address, 0, named('nothing'));
        check(await done(coin.setMintAllowance, juri.address, 10) === 'MintAllowanceSet', 'the allowance emits an event');
        await done(by(juri).mint, stranger.address, 6, named('first line'));
        await refused('ReferenceUsed', by(juri).mint, stranger.address, 1, named('first line'));
        await refused('AccessControlUnauthorizedAccount', by(juri).mint, stranger.address, 5, named('second line'));
        await refused('AccessControlUnauthorizedAccount', by(juri).burn, stranger.address, 1, named('second line'));
        check(await coin.mintAllowance(juri.address) === 4n, 'only the successful mint reduced the allowance');
        await done(coin.setMintAllowance, juri.address, 0);
        await refused('AccessControlUnauthorizedAccount', by(juri).mint, stranger.address, 1, named('second line'));
    });

    step('no coins move while the contract is paused', async () => {
        await done(coin.grantAllowances, [emi.address], [10]);
        await done(coin.pause);
        for (const [person, method, ...words] of [[emi, 'transfer', juri.address, 1],
            [emi, 'transferWithRef', juri.address, 1, named('p')], [emi, 'giveBonus', juri.address, 1, ...give],
            [office, 'mint', emi.address, 1, named('p')], [office, 'burn', emi.address, 1, named('p')]]) {
            await refused('EnforcedPause', by(person)[method], ...words);
        }
        await done(coin.unpause);
        await done(by(emi).transfer, juri.address, 1);
    });

    step('the balances add up to the total supply', async () => {
        await sum();
        provider.destroy();
    });
});
