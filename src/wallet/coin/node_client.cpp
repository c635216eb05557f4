#include <wallet/coin/node_client.hpp>

#include <common/base/hex.hpp>
#include <common/jsonrpc/decode.hpp>
#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>
#include <wallet/coin/abi.hpp>

#include <fmt/format.h>

namespace otento::coin {
namespace {

using jsonrpc::elements_of;
using jsonrpc::text_of;
using jsonrpc::Value;

constexpr uint32_t REQUEST_TIMEOUT_MS = 10'000;

uint64_t quantity(std::string_view text) {
    return uint256::parse(text).value_or(uint256{}).limbs[0];
}

Hash hash_of(std::string_view text) {
    return fixed_from_hex<32>(text).value_or(Hash{});
}

/// Builds a JSON-RPC batch whose requests have the IDs 0, 1, 2 and so on.
class Batch {
  public:
    Batch() { out_.begin_array(); }
    /// Starts the next JSON-RPC request of the batch and opens its parameter array. The caller
    /// writes the parameters and then calls end().
    jsonrpc::Writer& begin(std::string_view method) {
        out_.begin_object().key("jsonrpc").string("2.0").key("id").number(count_++);
        return out_.key("method").string(method).key("params").begin_array();
    }
    void end() { out_.end_array().end_object(); }
    void add(std::string_view method, std::initializer_list<std::string_view> texts = {}) {
        jsonrpc::Writer& parameters = begin(method);
        for (const std::string_view text : texts) {
            parameters.string(text);
        }
        end();
    }
    std::string take() { return out_.end_array().take(); }

  private:
    jsonrpc::Writer out_;
    uint64_t count_ = 0;
};

void add_call(Batch& batch, const Address& contract, const Bytes& data, const Address* from,
              std::optional<uint64_t> block = {}) {
    jsonrpc::Writer& out = batch.begin("eth_call");
    out.begin_object().key("to").data(contract).key("data").data(data);
    if (from != nullptr) {
        out.key("from").data(*from);
    }
    out.end_object();
    block ? out.quantity(*block) : out.string("latest");
    batch.end();
}

}  // namespace

SendError classify_send_error(std::string_view message) noexcept {
    if (message.contains("already known")) {
        return SendError::already_known;
    }
    return message.contains("nonce too low") ? SendError::nonce_too_low : SendError::rejected;
}

Result<std::string, std::string> NodeClient::exchange(std::string_view calls) {
    std::string last_error = "--nodes lists no JSON-RPC URL";
    for (size_t attempt = 0; attempt < urls_.size(); ++attempt) {
        if (!transport_) {
            auto opened = client::open_transport(
                urls_[current_], {.connect_timeout_ms = 1'000, .timeout_ms = REQUEST_TIMEOUT_MS});
            if (!opened) {
                return Err(opened.error().detail);
            }
            transport_ = *std::move(opened);
        }
        auto response = transport_->exchange(calls);
        if (response) {
            return *std::move(response);
        }
        last_error = response.error().detail;
        transport_.reset();
        current_ = (current_ + 1) % urls_.size();
    }
    return Err(fmt::format("no blockchain node is responding: {}", last_error));
}

namespace {

/// Parses a node's response to a JSON-RPC batch. If the request failed, returns its error instead.
Result<jsonrpc::Document, std::string> parse_response(Result<std::string, std::string> response) {
    if (!response) {
        return Err(std::string(response.error()));
    }
    auto document = jsonrpc::parse(*std::move(response));
    if (!document) {
        return Err(std::string(
            "the node's response is not valid JSON; check that --nodes lists JSON-RPC endpoints"));
    }
    return *std::move(document);
}

Result<std::string, std::string> first_result(
    const Result<jsonrpc::Document, std::string>& document) {
    if (!document) {
        return Err(std::string(document.error()));
    }
    TRY(const Value result, jsonrpc::result_of(document->root(), "0"));
    return std::string(result.text());
}

}  // namespace

Result<uint64_t, std::string> NodeClient::chain_id() {
    Batch batch;
    batch.add("eth_chainId");
    TRY(const std::string text, first_result(parse_response(exchange(batch.take()))));
    return quantity(text);
}

Result<uint64_t, std::string> NodeClient::head() {
    Batch batch;
    batch.add("eth_blockNumber");
    TRY(const std::string text, first_result(parse_response(exchange(batch.take()))));
    return quantity(text);
}

Result<uint64_t, std::string> NodeClient::next_nonce(const Address& account) {
    Batch batch;
    batch.add("eth_getTransactionCount", {to_hex0x(account), "latest"});
    TRY(const std::string text, first_result(parse_response(exchange(batch.take()))));
    return quantity(text);
}

Result<std::vector<uint256>, std::string> NodeClient::call(const Address& contract,
                                                           const std::vector<Bytes>& calls,
                                                           std::optional<uint64_t> block) {
    Batch batch;
    for (const Bytes& data : calls) {
        add_call(batch, contract, data, nullptr, block);
    }
    TRY(const auto document, parse_response(exchange(batch.take())));
    std::vector<uint256> out;
    for (size_t i = 0; i < calls.size(); ++i) {
        const auto result = jsonrpc::result_of(document.root(), std::to_string(i));
        if (!result) {
            return Err("the node could not read the coin contract: " + result.error());
        }
        const auto number = word_at(from_hex(result->text()).value_or(Bytes{}), 0);
        if (!number) {
            return Err(
                fmt::format("the chain has no coin contract at {}; check that --nodes points to "
                            "the chain on which the coin was deployed",
                            to_hex0x(contract)));
        }
        out.push_back(*number);
    }
    return out;
}

Result<Bytes, std::string> NodeClient::revert_data(const Address& from, const Address& contract,
                                                   const Bytes& data) {
    Batch batch;
    add_call(batch, contract, data, &from);
    TRY(const auto document, parse_response(exchange(batch.take())));
    for (const Value response : document.root()) {
        if (const auto error = response.find("error")) {
            return from_hex(text_of(*error, "data")).value_or(Bytes{});
        }
    }
    return Bytes{};
}

Result<std::vector<std::string>, std::string> NodeClient::send(
    std::span<const std::string> raw_hex) {
    Batch batch;
    for (const std::string& raw : raw_hex) {
        batch.add("eth_sendRawTransaction", {raw});
    }
    TRY(const auto document, parse_response(exchange(batch.take())));
    std::vector<std::string> out;
    for (size_t i = 0; i < raw_hex.size(); ++i) {
        const auto result = jsonrpc::result_of(document.root(), std::to_string(i));
        const bool accepted = result || classify_send_error(result.error()) != SendError::rejected;
        out.push_back(accepted ? std::string() : result.error());
    }
    return out;
}

Result<std::vector<std::optional<Receipt>>, std::string> NodeClient::receipts(
    std::span<const Hash> transactions) {
    Batch batch;
    for (const Hash& transaction : transactions) {
        batch.add("eth_getTransactionReceipt", {to_hex0x(transaction)});
    }
    TRY(const auto document, parse_response(exchange(batch.take())));
    std::vector<std::optional<Receipt>> out;
    for (size_t i = 0; i < transactions.size(); ++i) {
        const auto result = jsonrpc::result_of(document.root(), std::to_string(i));
        out.push_back(!result || !result->is_object()
                          ? std::nullopt
                          : std::optional(Receipt{
                                .block = quantity(text_of(*result, "blockNumber")),
                                .succeeded = text_of(*result, "status") == "0x1",
                                .contract = fixed_from_hex<20>(text_of(*result, "contractAddress"))
                                                .value_or(Address{})}));
    }
    return out;
}

Result<std::vector<Log>, std::string> NodeClient::logs(const Address& contract, uint64_t from,
                                                       uint64_t to) {
    Batch batch;
    batch.begin("eth_getLogs")
        .begin_object()
        .key("address")
        .data(contract)
        .key("fromBlock")
        .quantity(from)
        .key("toBlock")
        .quantity(to)
        .end_object();
    batch.end();
    TRY(const auto document, parse_response(exchange(batch.take())));
    TRY(const Value list, jsonrpc::result_of(document.root(), "0"));
    std::vector<Log> out;
    for (const Value log : list) {
        std::vector<Hash> topics;
        for (const Value topic : elements_of(log, "topics")) {
            topics.push_back(hash_of(topic.text()));
        }
        out.push_back({.block = quantity(text_of(log, "blockNumber")),
                       .position = quantity(text_of(log, "logIndex")),
                       .transaction = hash_of(text_of(log, "transactionHash")),
                       .topics = std::move(topics),
                       .data = from_hex(text_of(log, "data")).value_or(Bytes{})});
    }
    return out;
}

Result<std::vector<uint64_t>, std::string> NodeClient::block_times_ms(
    std::span<const uint64_t> blocks) {
    // Chains that started on GoQuorum have timestamps in nanoseconds, which exceed this value.
    constexpr uint64_t NANOSECONDS_FROM = 100'000'000'000'000;
    Batch batch;
    for (const uint64_t block : blocks) {
        batch.begin("eth_getBlockByNumber").quantity(block).boolean(false);
        batch.end();
    }
    std::vector<uint64_t> out;
    if (blocks.empty()) {
        return out;
    }
    TRY(const auto document, parse_response(exchange(batch.take())));
    for (size_t i = 0; i < blocks.size(); ++i) {
        TRY(const Value block, jsonrpc::result_of(document.root(), std::to_string(i)));
        const std::string_view nanoseconds = text_of(block, "timestampNanos");
        const uint64_t time =
            quantity(nanoseconds.empty() ? text_of(block, "timestamp") : nanoseconds);
        out.push_back(time > NANOSECONDS_FROM ? time / 1'000'000 : time * 1'000);
    }
    return out;
}

}  // namespace otento::coin
