// Methods that geth or GoQuorum have and that mean nothing here: error -32004 says why, and what to
// do instead. Those of functions that do not exist here at all (private transactions, proof of
// work) do not exist either, so that clients can tell.
#include <server/rpc/errors.hpp>
#include <server/rpc/method.hpp>

namespace otento::rpc {
namespace {

constexpr char LEADER_MINTS[] =
    "not supported: the leader that the cluster elects makes the blocks; otento_transferLeadership "
    "moves it";
constexpr char MINER_FLAGS[] =
    "not supported: set --miner.gaslimit or --miner.gastarget and start the node again";
constexpr char NO_COINBASE[] =
    "not supported: the rules of the chain say what blocks carry, and there is no reward";
constexpr char PRICES[] = "not supported: every transaction that the chain's rules allow is taken";
constexpr char PORTS[] =
    "not supported: ports are set by --http, --ws and their like when the node starts";
constexpr char FILES[] =
    "not supported: stop the node and run otento export or otento import with its --datadir";
constexpr char FINAL[] = "not supported: a committed block is final on every member";
constexpr char KEY_FILES[] =
    "not supported: this node signs with key files only, see personal_newAccount";
constexpr char NOBODY_CALLED[] =
    "not supported: eth_sendTransaction answers as soon as the transaction is safe";

template <const char* REASON>
constexpr Method refused(std::string_view name, std::string_view signature) {
    return {.name = name,
            .signature = signature,
            .sync = [](Context&, const Params&, Writer&) -> Result<void, Error> {
                return Err(Error{.code = jsonrpc::METHOD_NOT_SUPPORTED, .message = REASON});
            }};
}

}  // namespace

void add_unsupported_methods(std::vector<Method>& out) {
    const Method methods[] = {
        refused<LEADER_MINTS>("miner_start", "[threads] -> error -32004"),
        refused<LEADER_MINTS>("miner_stop", "-> error -32004"),
        refused<MINER_FLAGS>("miner_setGasLimit", "gas -> error -32004"),
        refused<NO_COINBASE>("miner_setEtherbase", "address -> error -32004"),
        refused<NO_COINBASE>("miner_setExtra", "text -> error -32004"),
        refused<PRICES>("miner_setGasPrice", "gasPrice -> error -32004"),
        refused<LEADER_MINTS>("miner_setRecommitInterval", "milliseconds -> error -32004"),
        refused<PORTS>("admin_startHTTP",
                       "[host], [port], [cors], [apis], [vhosts] -> error -32004"),
        refused<PORTS>("admin_startRPC",
                       "[host], [port], [cors], [apis], [vhosts] -> error -32004"),
        refused<PORTS>("admin_startWS", "[host], [port], [origins], [apis] -> error -32004"),
        refused<PORTS>("admin_stopHTTP", "-> error -32004"),
        refused<PORTS>("admin_stopRPC", "-> error -32004"),
        refused<PORTS>("admin_stopWS", "-> error -32004"),
        refused<FILES>("admin_exportChain", "file, [first], [last] -> error -32004"),
        refused<FILES>("admin_importChain", "file -> error -32004"),
        refused<FINAL>("debug_setHead", "block -> error -32004"),
        refused<KEY_FILES>("personal_openWallet", "url, [password] -> error -32004"),
        refused<KEY_FILES>("personal_deriveAccount", "url, path, [pin] -> error -32004"),
        refused<KEY_FILES>("personal_initializeWallet", "url -> error -32004"),
        refused<KEY_FILES>("personal_unpair", "url, pin -> error -32004"),
        refused<NOBODY_CALLED>("eth_sendTransactionAsync", "transaction -> error -32004"),
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
