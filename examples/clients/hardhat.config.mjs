import hardhatEthers from '@nomicfoundation/hardhat-ethers';
import { configVariable, defineConfig } from 'hardhat/config';

export default defineConfig({
    plugins: [hardhatEthers],
    solidity: { version: '0.8.30', settings: { evmVersion: 'constantinople' } },
    networks: {
        otento: { type: 'http', url: configVariable('RPC_URL'), accounts: [configVariable('PRIVATE_KEY')] },
    },
});
