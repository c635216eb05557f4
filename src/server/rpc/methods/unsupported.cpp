// Methods of geth and GoQuorum that do not apply to Otento. Each returns error -32004 with the
// reason and an alternative. Methods of features that Otento lacks entirely (private transactions,
// proof of work) are not registered, so that clients can detect their absence.
#include <server/rpc/errors.hpp>
#include <server/rpc/method.hpp>

namespace otento::rpc {
namespace {

constexpr char LEADER_MINTS[] =
    "not supported: the elected leader creates the blocks; use otento_transferLeadership to change "
    "the leader";
constexpr char MINER_FLAGS[] =
    "not supported: set --miner.gaslimit or --miner.gastarget and restart the node";
constexpr char NO_COINBASE[] =
    "not supported: the chain's rules fix a block's coinbase and extra data, and there is no block "
    "reward";
constexpr char PRICES[] =
    "not supported: the node has no minimum gas price and accepts every transaction that the "
    "chain's rules allow";
constexpr char PORTS[] =
    "not supported: set the ports with flags such as --http and --ws and restart the node";
constexpr char FILES[] =
    "not supported: stop the node and run otento export or otento import with its --datadir";
constexpr char FINAL[] =
    "not supported: committed blocks are final, so the chain cannot be rewound";
constexpr char KEY_FILES[] =
    "not supported: this node signs only with key files; see personal_newAccount";
constexpr char NO_ASYNC_SEND[] =
    "not supported: use eth_sendTransaction, which returns as soon as the transaction is stored "
    "durably";

template <const char* REASON>
constexpr Method unsupported(std::string_view name, std::string_view signature,
                             Reads reads = Reads::nothing) {
    return {
        .name = name,
        .reads = reads,
        .signature = signature,
        .summary = "This method is not supported and always returns error -32004 with the reason.",
        .sync = [](Context&, const Params&, Writer&) -> Result<void, Error> {
            return Err(coded_error(error_codes::METHOD_NOT_SUPPORTED, REASON,
                                   jsonrpc::METHOD_NOT_SUPPORTED));
        }};
}

}  // namespace

void add_unsupported_methods(std::vector<Method>& out) {
    const Method methods[] = {
        unsupported<LEADER_MINTS>("miner_start", "[threads] -> error -32004"),
        unsupported<LEADER_MINTS>("miner_stop", "-> error -32004"),
        unsupported<MINER_FLAGS>("miner_setGasLimit", "gas -> error -32004"),
        unsupported<NO_COINBASE>("miner_setEtherbase", "address -> error -32004"),
        unsupported<NO_COINBASE>("miner_setExtra", "text -> error -32004"),
        unsupported<PRICES>("miner_setGasPrice", "gasPrice -> error -32004"),
        unsupported<LEADER_MINTS>("miner_setRecommitInterval", "milliseconds -> error -32004"),
        unsupported<PORTS>("admin_startHTTP",
                           "[host], [port], [cors], [apis], [vhosts] -> error -32004"),
        unsupported<PORTS>("admin_startRPC",
                           "[host], [port], [cors], [apis], [vhosts] -> error -32004"),
        unsupported<PORTS>("admin_startWS", "[host], [port], [origins], [apis] -> error -32004"),
        unsupported<PORTS>("admin_stopHTTP", "-> error -32004"),
        unsupported<PORTS>("admin_stopRPC", "-> error -32004"),
        unsupported<PORTS>("admin_stopWS", "-> error -32004"),
        unsupported<FILES>("admin_exportChain", "file, [first], [last] -> error -32004"),
        unsupported<FILES>("admin_importChain", "file -> error -32004"),
        unsupported<FINAL>("debug_setHead", "block -> error -32004", Reads::chain),
        unsupported<KEY_FILES>("personal_openWallet", "url, [password] -> error -32004"),
        unsupported<KEY_FILES>("personal_deriveAccount", "url, path, [pin] -> error -32004"),
        unsupported<KEY_FILES>("personal_initializeWallet", "url -> error -32004"),
        unsupported<KEY_FILES>("personal_unpair", "url, pin -> error -32004"),
        unsupported<NO_ASYNC_SEND>("eth_sendTransactionAsync", "transaction -> error -32004",
                                   Reads::chain),
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
