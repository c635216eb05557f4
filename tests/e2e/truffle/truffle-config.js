// SOLC is the path of a compiler from npm. Without it, Truffle would download one.
module.exports = {
    networks: { otento: { url: process.env.OTENTO_RPC, network_id: '*', confirmations: 2 } },
    compilers: { solc: { version: process.env.SOLC, settings: { evmVersion: 'paris' } } },
};
