#include <tools/archiver/testing/node.hpp>

#include <common/base/hex.hpp>
#include <common/jsonrpc/decode.hpp>
#include <tools/archive/testing/blocks.hpp>

#include <fmt/core.h>

namespace otento::archiver::testing {
namespace {

std::string quoted(const std::string& text) {
    return "\"" + text + "\"";
}

uint64_t number_of(jsonrpc::Value params) {
    const auto number = jsonrpc::decode_number64(*params.begin(), "");
    return number.value_or(0);
}

}  // namespace

Result<std::string, client::TransportFailure> NodeTransport::exchange(std::string_view text) {
    if (script_.down) {
        return Err(
            client::TransportFailure{client::TransportError::unreachable, name_ + " is down"});
    }
    const auto document = jsonrpc::parse(std::string(text));
    const jsonrpc::Value root = document->root();
    if (!root.is_array()) {
        return respond(root);
    }
    std::string out = "[";
    for (const jsonrpc::Value item : root) {
        out += (out.size() > 1 ? "," : "") + respond(item);
    }
    return out + "]";
}

std::string NodeTransport::respond(jsonrpc::Value request) {
    const std::string method(request.find("method")->text());
    ++script_.calls[method];
    const auto result = result_of(method, *request.find("params"));
    return fmt::format(R"({{"jsonrpc":"2.0","id":{},{}}})", request.find("id")->raw(),
                       result ? "\"result\":" + *result
                              : R"("error":{"code":-32601,"message":"there is no such method"})");
}

const Bytes& NodeTransport::block(uint64_t number) const {
    const auto altered = script_.altered_blocks.find(number);
    return altered == script_.altered_blocks.end() ? script_.blocks[number] : altered->second;
}

std::optional<std::string> NodeTransport::result_of(const std::string& method,
                                                    jsonrpc::Value params) {
    if (method == "eth_blockNumber" || (method == "otento_awaitBlock" && script_.otento)) {
        return quoted(to_quantity(script_.head));
    }
    if (method == "eth_chainId" && script_.chain_id != 0) {
        return quoted(to_quantity(script_.chain_id));
    }
    if (method == "debug_getRawBlock") {
        const uint64_t number = number_of(params);
        return number > script_.head ? "null" : quoted(to_hex0x(block(number)));
    }
    if (method == "eth_getBlockByNumber") {
        const uint64_t number = number_of(params);
        return number > script_.head
                   ? "null"
                   : fmt::format(R"({{"hash":"{0}","stateRoot":"{0}"}})",
                                 to_hex0x(archive::testing::hash_of(block(number))));
    }
    if (method == "otento_genesis" && script_.otento && !script_.genesis.empty()) {
        return fmt::format(R"({{"size":{},"data":"{}"}})", script_.genesis.size(),
                           to_hex0x(bytes_of(script_.genesis)));
    }
    const std::string members =
        fmt::format(R"([{{"nodeId":"{}"}}])", std::string(128, script_.member));
    if (method == "raft_cluster" && script_.raft) {
        return members;
    }
    if (method == "otento_members" && script_.otento) {
        return fmt::format(R"({{"revision":"1","members":{}}})", members);
    }
    if (method == "otento_status" && !script_.unready.empty()) {
        return fmt::format(R"({{"ready":false,"reason":"a reason","code":"{}"}})", script_.unready);
    }
    if (method == "otento_status" && script_.otento) {
        return script_.generation ? fmt::format(R"({{"generation":{},"rules":"{}"}})",
                                                *script_.generation, script_.rules)
                                  : "{}";
    }
    return std::nullopt;
}

}  // namespace otento::archiver::testing
