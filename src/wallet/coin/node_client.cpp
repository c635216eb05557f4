#include <wallet/coin/node_client.hpp>

#include <common/base/hex.hpp>
#include <common/jsonrpc/decode.hpp>
#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>
#include <wallet/coin/abi.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::coin {
namespace {

using jsonrpc::elements_of;
using jsonrpc::text_of;
using jsonrpc::Value;

/// A batch ends once its signed transactions and call data exceed this size. Nodes accept 5 MiB.
constexpr size_t BATCH_BYTES_MAX = size_t{1} << 20;
/// The most calls in a batch. Nodes accept 1,000 by default; a rejected batch is halved.
constexpr size_t BATCH_CALLS_MAX = 500;
/// A batch is never split into smaller ones than this, which holds the calls of any one item.
constexpr size_t BATCH_CALLS_MIN = 4;
constexpr jsonrpc::ParseLimits RESPONSE_LIMITS{.values_max = 1u << 23,
                                               .bytes_max = size_t{256} << 20};

uint64_t quantity(std::string_view text) {
    return uint256::parse(text).value_or(uint256{}).limbs[0];
}

Hash hash_of(std::string_view text) {
    return fixed_from_hex<32>(text).value_or(Hash{});
}

uint64_t timestamp_ms(std::string_view text) {
    // Chains that started on GoQuorum have timestamps in nanoseconds, which exceed this value.
    constexpr uint64_t NANOSECONDS_FROM = 100'000'000'000'000;
    const uint64_t time = quantity(text);
    return time > NANOSECONDS_FROM ? time / 1'000'000 : time * 1'000;
}

std::optional<Receipt> receipt_of(Value result) {
    if (!result.is_object()) {
        return std::nullopt;
    }
    const auto logs = result.find("logs");
    return Receipt{
        .block = quantity(text_of(result, "blockNumber")),
        .succeeded = text_of(result, "status") == "0x1",
        .contract = fixed_from_hex<20>(text_of(result, "contractAddress")).value_or(Address{}),
        .block_hash = hash_of(text_of(result, "blockHash")),
        .position = logs && logs->size() != 0 ? quantity(text_of(*logs->begin(), "logIndex")) : 0};
}

std::optional<BlockHeader> header_of(Value result) {
    if (!result.is_object()) {
        return std::nullopt;
    }
    const std::string_view nanoseconds = text_of(result, "timestampNanos");
    return BlockHeader{
        .number = quantity(text_of(result, "number")),
        .hash = hash_of(text_of(result, "hash")),
        .time_ms = timestamp_ms(nanoseconds.empty() ? text_of(result, "timestamp") : nanoseconds)};
}

Log log_of(Value log) {
    std::vector<Hash> topics;
    for (const Value topic : elements_of(log, "topics")) {
        topics.push_back(hash_of(topic.text()));
    }
    return {.block = quantity(text_of(log, "blockNumber")),
            .position = quantity(text_of(log, "logIndex")),
            .transaction = hash_of(text_of(log, "transactionHash")),
            .topics = std::move(topics),
            .data = from_hex(text_of(log, "data")).value_or(Bytes{})};
}

}  // namespace

/// Builds a JSON-RPC batch whose requests have the IDs 0, 1, 2 and so on.
class NodeClient::Batch {
  public:
    Batch() { out_.begin_array(); }
    /// Starts the next JSON-RPC request of the batch and opens its parameter array. The caller
    /// writes the parameters and then calls end().
    jsonrpc::Writer& begin(std::string_view method) {
        out_.begin_object().key("jsonrpc").string("2.0").key("id").number(uint64_t{count_++});
        return out_.key("method").string(method).key("params").begin_array();
    }
    void end() { out_.end_array().end_object(); }
    void add(std::string_view method, std::initializer_list<std::string_view> texts = {}) {
        jsonrpc::Writer& parameters = begin(method);
        for (const std::string_view text : texts) {
            parameters.string(text);
            bytes_ += text.size();
        }
        end();
    }
    void add_call(const Address& contract, const Bytes& data, const Address* from,
                  std::optional<uint64_t> block) {
        jsonrpc::Writer& out = begin("eth_call");
        out.begin_object().key("to").data(contract).key("data").data(data);
        if (from != nullptr) {
            out.key("from").data(*from);
        }
        out.end_object();
        block ? out.quantity(*block) : out.string("latest");
        end();
        bytes_ += 2 * data.size();
    }
    void add_header(uint64_t block) {
        jsonrpc::Writer& out = begin("eth_getBlockByNumber");
        (block == LATEST ? out.string("latest") : out.quantity(block)).boolean(false);
        end();
    }
    [[nodiscard]] size_t size() const { return count_; }
    [[nodiscard]] size_t bytes() const { return bytes_; }
    std::string take() { return out_.end_array().take(); }

  private:
    jsonrpc::Writer out_;
    size_t count_ = 0;
    size_t bytes_ = 0;
};

/// The responses to a batch, by the index of their call.
class NodeClient::Responses {
  public:
    Responses(jsonrpc::Document document, size_t count)
        : document_(std::move(document)), responses_(count) {
        for (const Value response : document_.root()) {
            const auto id = jsonrpc::number_of<size_t>(response, "id");
            if (id < count && !text_of(response, "id").empty()) {
                responses_[id] = response;
            }
        }
    }
    /// Returns true if the node rejected the batch or cut it short, as it does when the batch or
    /// its responses are too large.
    [[nodiscard]] bool truncated() const {
        constexpr int64_t RESPONSE_TOO_LARGE = -32003;
        const auto failure = error(responses_.size() - 1);
        return !responses_.back() ||
               (failure && jsonrpc::number_of<int64_t>(*failure, "code") == RESPONSE_TOO_LARGE &&
                text_of(*failure, "message").contains("too large"));
    }
    [[nodiscard]] std::optional<Value> error(size_t index) const {
        return responses_[index] ? responses_[index]->find("error") : std::nullopt;
    }
    /// Returns true if the node does not serve the method of a call.
    [[nodiscard]] bool method_missing(size_t index) const {
        constexpr int64_t METHOD_MISSING = -32601;
        const auto failure = error(index);
        return failure && jsonrpc::number_of<int64_t>(*failure, "code") == METHOD_MISSING;
    }
    [[nodiscard]] Result<Value, Message> result(size_t index) const {
        if (const auto found =
                responses_[index] ? responses_[index]->find("result") : std::nullopt) {
            return *found;
        }
        const auto failure = error(index);
        const std::string_view message = failure ? text_of(*failure, "message") : "";
        return Err(std::string(message.empty() ? "the node's response lacks the result of a call"
                                               : message));
    }

  private:
    jsonrpc::Document document_;
    std::vector<std::optional<Value>> responses_;
};

SendError classify_send_error(std::string_view message) noexcept {
    if (message.contains("already known")) {
        return SendError::already_known;
    }
    return message.contains("nonce too low") ? SendError::nonce_too_low : SendError::rejected;
}

void NodeClient::use_next_node() {
    transport_.reset();
    current_ = urls_.empty() ? 0 : (current_ + 1) % urls_.size();
}

Result<NodeClient::Responses, Message> NodeClient::exchange(Batch& batch) {
    const std::string calls = batch.take();
    std::string last_error = "--nodes lists no JSON-RPC URL";
    responding_ = false;
    for (size_t attempt = 0; attempt < urls_.size(); ++attempt) {
        if (!transport_) {
            auto opened = client::open_transport(
                urls_[current_], {.connect_timeout_ms = 1'000, .timeout_ms = timeout_ms_});
            if (!opened) {
                return Err(opened.error().detail);
            }
            transport_ = *std::move(opened);
        }
        auto response = transport_->exchange(calls);
        if (!response) {
            last_error = response.error().detail;
            use_next_node();
            continue;
        }
        responding_ = true;
        auto document = jsonrpc::parse(*std::move(response), RESPONSE_LIMITS);
        if (!document) {
            return Err(msg::node_response_invalid());
        }
        return Responses(*std::move(document), batch.size());
    }
    return Err(msg::nodes_unavailable({.cause = last_error}));
}

template <typename T, typename Add, typename Read>
Result<std::vector<T>, Message> NodeClient::for_each(size_t count, const Add& add,
                                                     const Read& read) {
    std::vector<T> out;
    size_t calls_max = BATCH_CALLS_MAX;
    while (out.size() < count) {
        Batch batch;
        std::vector<size_t> first_calls;
        while (out.size() + first_calls.size() < count && batch.size() < calls_max &&
               batch.bytes() < BATCH_BYTES_MAX) {
            first_calls.push_back(batch.size());
            add(batch, out.size() + first_calls.size() - 1);
        }
        TRY(const Responses responses, exchange(batch));
        if (responses.truncated() && std::min(batch.size(), calls_max) > BATCH_CALLS_MIN) {
            calls_max = std::max(std::min(batch.size(), calls_max) / 2, BATCH_CALLS_MIN);
            continue;
        }
        for (const size_t first : first_calls) {
            TRY(T item, read(responses, first));
            out.push_back(std::move(item));
        }
    }
    return out;
}

Result<std::string, Message> NodeClient::call_method(
    std::string_view method, std::initializer_list<std::string_view> parameters) {
    Batch batch;
    batch.add(method, parameters);
    TRY(const Responses responses, exchange(batch));
    TRY(const Value result, responses.result(0));
    return std::string(result.text());
}

Result<uint64_t, Message> NodeClient::chain_id() {
    TRY(const std::string text, call_method("eth_chainId"));
    return quantity(text);
}

Result<uint64_t, Message> NodeClient::head() {
    TRY(const std::string text, call_method("eth_blockNumber"));
    return quantity(text);
}

Result<bool, Message> NodeClient::syncing() {
    TRY(const std::string text, call_method("eth_syncing"));
    return text != "false";
}

Result<uint64_t, Message> NodeClient::next_nonce(const Address& account) {
    TRY(const std::string text,
        call_method("eth_getTransactionCount", {to_hex0x(account), "latest"}));
    return quantity(text);
}

Result<std::vector<uint256>, Message> NodeClient::call(const Address& contract,
                                                       const std::vector<Bytes>& calls,
                                                       std::optional<uint64_t> block) {
    return for_each<uint256>(
        calls.size(),
        [&](Batch& batch, size_t i) { batch.add_call(contract, calls[i], nullptr, block); },
        [&](const Responses& responses, size_t first) -> Result<uint256, Message> {
            const auto result = responses.result(first);
            if (!result) {
                return Err(msg::contract_unreadable({.cause = result.error()}));
            }
            const auto number = word_at(from_hex(result->text()).value_or(Bytes{}), 0);
            if (!number) {
                return Err(msg::contract_missing({.address = to_hex0x(contract)}));
            }
            return *number;
        });
}

Result<std::vector<Bytes>, Message> NodeClient::revert_data(const Address& contract,
                                                            std::span<const Simulation> calls) {
    return for_each<Bytes>(
        calls.size(),
        [&](Batch& batch, size_t i) {
            batch.add_call(contract, calls[i].data, &calls[i].from, calls[i].block);
        },
        [](const Responses& responses, size_t first) -> Result<Bytes, Message> {
            const auto error = responses.error(first);
            return error ? from_hex(text_of(*error, "data")).value_or(Bytes{}) : Bytes{};
        });
}

Result<std::vector<std::string>, Message> NodeClient::send(std::span<const std::string> raw_hex) {
    return for_each<std::string>(
        raw_hex.size(),
        [&](Batch& batch, size_t i) { batch.add("eth_sendRawTransaction", {raw_hex[i]}); },
        [](const Responses& responses, size_t first) -> Result<std::string, Message> {
            const auto result = responses.result(first);
            const bool accepted =
                result || classify_send_error(result.error().english()) == SendError::already_known;
            return accepted ? std::string() : result.error().english();
        });
}

Result<std::vector<std::optional<Receipt>>, Message> NodeClient::receipts(
    std::span<const Hash> transactions) {
    return for_each<std::optional<Receipt>>(
        transactions.size(),
        [&](Batch& batch, size_t i) {
            batch.add("eth_getTransactionReceipt", {to_hex0x(transactions[i])});
        },
        [](const Responses& responses, size_t first) -> Result<std::optional<Receipt>, Message> {
            const auto result = responses.result(first);
            return result ? receipt_of(*result) : std::nullopt;
        });
}

Result<std::vector<TransactionState>, Message> NodeClient::transaction_states(
    std::span<const SentTransaction> transactions) {
    // The calls for one transaction are in one batch, so one node answers them all.
    size_t done = 0;
    return for_each<TransactionState>(
        transactions.size(),
        [&](Batch& batch, size_t i) {
            batch.add("eth_getTransactionCount", {to_hex0x(transactions[i].sender), "latest"});
            batch.add("eth_getTransactionReceipt", {to_hex0x(transactions[i].hash)});
            batch.add("eth_blockNumber");
        },
        [&](const Responses& responses, size_t first) -> Result<TransactionState, Message> {
            TRY(const Value nonce, responses.result(first));
            TRY(const Value latest, responses.result(first + 2));
            TransactionState out{.next_nonce = quantity(nonce.text()),
                                 .head = quantity(latest.text())};
            const bool nonce_is_used = out.next_nonce > transactions[done++].nonce;
            // A node that is still fetching its history cannot look up an unknown hash. No block
            // has the transaction while its nonce is unused, so that error does not matter then.
            if (nonce_is_used || !responses.error(first + 1)) {
                TRY(const Value receipt, responses.result(first + 1));
                out.receipt = receipt_of(receipt);
            }
            return out;
        });
}

Result<std::vector<Bytes>, Message> NodeClient::raw_transactions(
    std::span<const Hash> transactions) {
    return for_each<Bytes>(
        transactions.size(),
        [&](Batch& batch, size_t i) {
            batch.add("eth_getRawTransactionByHash", {to_hex0x(transactions[i])});
        },
        [](const Responses& responses, size_t first) -> Result<Bytes, Message> {
            if (responses.method_missing(first)) {
                return Bytes{};
            }
            TRY(const Value raw, responses.result(first));
            return from_hex(raw.text()).value_or(Bytes{});
        });
}

Result<LogPage, Message> NodeClient::logs(const LogQuery& query) {
    Batch batch;
    if (!query.awaited.empty()) {
        batch.begin("eth_sendRawTransactionSync")
            .string(query.awaited)
            .number(uint64_t{query.await_ms});
        batch.end();
    }
    const size_t first = batch.size();
    // The headers come before the logs. A node that has a block then also has its logs.
    for (const uint64_t block : query.headers) {
        batch.add_header(block);
    }
    jsonrpc::Writer& filter = batch.begin("eth_getLogs");
    filter.begin_object().key("address").data(query.contract);
    filter.key("fromBlock").quantity(query.first).key("toBlock");
    query.last == LATEST ? filter.string("latest") : filter.quantity(query.last);
    filter.key("topics").begin_array().begin_array();
    for (const Hash& topic : query.topics) {
        filter.data(topic);
    }
    filter.end_array().end_array().end_object();
    batch.end();
    TRY(const Responses responses, exchange(batch));
    LogPage out;
    for (size_t i = 0; i < query.headers.size(); ++i) {
        TRY(const Value block, responses.result(first + i));
        out.headers.push_back(header_of(block));
    }
    if (std::ranges::any_of(out.headers, [](const auto& header) { return !header; })) {
        return out;
    }
    TRY(const Value list, responses.result(first + query.headers.size()));
    for (const Value log : list) {
        out.logs.push_back(log_of(log));
    }
    return out;
}

Result<std::vector<std::optional<BlockHeader>>, Message> NodeClient::headers(
    std::span<const uint64_t> blocks) {
    return for_each<std::optional<BlockHeader>>(
        blocks.size(), [&](Batch& batch, size_t i) { batch.add_header(blocks[i]); },
        [](const Responses& responses,
           size_t first) -> Result<std::optional<BlockHeader>, Message> {
            TRY(const Value block, responses.result(first));
            return header_of(block);
        });
}

Result<bool, Message> NodeClient::has_checkpoint() {
    Batch batch;
    batch.add("otento_attestation");
    TRY(const Responses responses, exchange(batch));
    if (responses.method_missing(0)) {
        return false;
    }
    TRY(const Value attestation, responses.result(0));
    const auto checkpoint = attestation.find("checkpoint");
    return checkpoint && checkpoint->is_object();
}

Result<std::string, ProofError> NodeClient::transaction_proof(const Hash& transaction) {
    Batch batch;
    batch.begin("otento_proof").begin_object().key("transaction").data(transaction).end_object();
    batch.end();
    return exchange_proof(batch);
}

Result<std::string, ProofError> NodeClient::token_balance_proof(const TokenBalance& balance) {
    Batch batch;
    jsonrpc::Writer& request = batch.begin("otento_proof").begin_object();
    request.key("account").data(balance.holder).key("token").data(balance.contract);
    request.key("mappingSlot").number(balance.mapping_slot).end_object();
    batch.end();
    return exchange_proof(batch);
}

Result<std::string, ProofError> NodeClient::exchange_proof(Batch& batch) {
    const auto responses = exchange(batch);
    if (!responses) {
        return Err(ProofError{.message = responses.error()});
    }
    const auto result = responses->result(0);
    if (result && !text_of(*result, "proof").empty()) {
        return std::string(text_of(*result, "proof"));
    }
    const auto error = responses->error(0);
    const auto data = error ? error->find("data") : std::nullopt;
    const std::string_view code = data ? text_of(*data, "code") : "";
    ProofError out{.message = result ? "its response lacks the field 'proof'" : result.error()};
    if (code == "NOT_ATTESTED_YET") {
        out.kind = ProofError::Kind::not_attested_yet;
    } else if (code == "ATTESTATION_NOT_SET_UP" || responses->method_missing(0)) {
        out.kind = ProofError::Kind::not_set_up;
    }
    return Err(std::move(out));
}

}  // namespace otento::coin
