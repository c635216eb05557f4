// Deploys a sample company coin on a real node, for the explorer's tests and screenshots.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compile } from '../../examples/first-light/compile.mjs';

const { ContractFactory, JsonRpcProvider, Network, Wallet } =
    createRequire(new URL('../e2e/support/lib.mjs', import.meta.url))('ethers');
const HERE = dirname(fileURLToPath(import.meta.url));
const GAS = 3_000_000;  // A fixed limit skips estimation, so that failing calls are mined too.

/** Deploys the coin and returns it with its wallets. `settled` waits for a receipt, even of a failed transaction. */
export async function deployCoin(rpc, accounts, { name = 'Harbour Credit', symbol = 'HBC' } = {}) {
    const provider = new JsonRpcProvider(rpc, Network.from(1337),
        { staticNetwork: true, pollingInterval: 30, cacheTimeout: -1 });
    const wallets = accounts.slice(0, 8).map((account) => new Wallet(account.privateKey, provider));
    const { abi, bytecode } = compile(readFileSync(join(HERE, 'Coin.sol'), 'utf8'), 'Coin');
    const contract = await new ContractFactory(abi, bytecode, wallets[0])
        .deploy(name, symbol, 250_000_000n, { gasLimit: GAS });
    await contract.waitForDeployment();
    const settled = async (sending) => {
        const { hash } = await sending;
        let receipt = null;
        while (!receipt) receipt = await provider.send('eth_getTransactionReceipt', [hash]);
        return receipt;
    };
    return { abi, address: (await contract.getAddress()).toLowerCase(), contract, wallets, settled, provider,
        gas: { gasLimit: GAS } };
}
