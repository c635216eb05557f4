#include <tools/follow/source.hpp>

#include <common/base/hex.hpp>
#include <common/base/printable.hpp>
#include <common/jsonrpc/decode.hpp>
#include <common/jsonrpc/response.hpp>
#include <tools/follow/rebuild.hpp>

#include <fmt/core.h>

namespace otento::follow {
namespace {

using client::CallError;
using jsonrpc::Value;

/// A block of 38 000 transfers (800 million gas) has 1.4 million values; a batch that has more is
/// asked for in smaller ones.
constexpr jsonrpc::ParseLimits LIMITS{
    .depth_max = 32, .values_max = 1u << 22, .bytes_max = size_t{256} << 20};

SourceFailure refused(std::string text) {
    return {.error = SourceError::refused, .text = std::move(text)};
}

SourceFailure wrong(uint64_t number, std::string_view text) {
    return {.error = SourceError::wrong_block,
            .text = fmt::format("block {} {}", number, text),
            .number = number};
}

/// Converts the error of a call to which the source sent no usable response.
SourceFailure unanswered(const CallError& error) {
    using client::TransportError;
    const bool too_much = error.kind == CallError::Kind::too_large ||
                          error.transport == TransportError::too_large ||
                          error.transport == TransportError::timed_out;
    return {.error = error.transport == TransportError::bad_endpoint ? SourceError::refused
                     : too_much                                      ? SourceError::too_much
                                                                     : SourceError::unreachable,
            .text = error.message};
}

std::optional<Hash> hash_member(Value object, const char* name) {
    const auto member = object.find(name);
    const auto hash = member ? jsonrpc::decode_hash(*member)
                             : Result<Hash, jsonrpc::Cause>(Err(jsonrpc::Cause{}));
    return hash ? std::optional(*hash) : std::nullopt;
}

std::optional<uint64_t> count_of(std::optional<Value> value) {
    if (!value) {
        return std::nullopt;
    }
    const auto number = jsonrpc::decode_quantity64(*value);
    return number ? std::optional(*number) : std::nullopt;
}

}  // namespace

std::string_view Source::way() const noexcept {
    switch (way_) {
        case Way::unknown:
            return "";
        case Way::block_rlp:
            return "debug_getBlockRlp";
        case Way::raw_block:
            return "debug_getRawBlock";
        case Way::rebuild:
            return "eth_getBlockByNumber";
    }
    return "";
}

Result<std::optional<client::Response>, SourceFailure> Source::ask(std::string_view method,
                                                                   std::string_view params) {
    auto response = client::call(*transport_, method, params, LIMITS);
    if (response) {
        return std::optional(*std::move(response));
    }
    const CallError& error = response.error();
    if (error.code == jsonrpc::METHOD_NOT_FOUND) {
        return std::optional<client::Response>();
    }
    if (!error.responded()) {
        return Err(unanswered(error));
    }
    return Err(SourceFailure{.error = error.kind == CallError::Kind::rejected
                                          ? SourceError::refused
                                          : SourceError::unreachable,
                             .text = fmt::format("{}: {}: {}", endpoint(), method, error.message)});
}

Result<uint64_t, SourceFailure> Source::head_number() {
    TRY(const auto document, ask("eth_blockNumber"));
    if (!document) {
        return Err(refused(fmt::format(
            "{} does not serve the eth RPC module; enable it on that node", endpoint())));
    }
    const auto number = count_of(document->result());
    if (!number) {
        return Err(refused(fmt::format("{}: eth_blockNumber did not return a number", endpoint())));
    }
    return *number;
}

Result<std::optional<uint64_t>, SourceFailure> Source::await_head(uint64_t number,
                                                                  uint32_t wait_ms) {
    const auto response =
        client::call(*transport_, "otento_awaitBlock",
                     fmt::format(R"("{}",{})", to_quantity(number), wait_ms), LIMITS);
    if (!response && !response.error().responded()) {
        return Err(unanswered(response.error()));
    }
    const auto head = response ? count_of(response->result()) : std::nullopt;
    const int code = response ? 0 : response.error().code;
    // Older nodes refuse the second parameter.
    if (!head && code != jsonrpc::METHOD_NOT_FOUND && code != jsonrpc::INVALID_PARAMS) {
        return Err(SourceFailure{.error = SourceError::unreachable,
                                 .text = fmt::format("{}: otento_awaitBlock: {}", endpoint(),
                                                     response ? "the result is not a number"
                                                              : response.error().message)});
    }
    return head;
}

Result<std::optional<SourceHead>, SourceFailure> Source::header(uint64_t number) {
    TRY(const auto document,
        ask("eth_getBlockByNumber", fmt::format(R"("{}",false)", to_quantity(number))));
    if (!document) {
        return Err(refused(fmt::format(
            "{} does not serve the eth RPC module; enable it on that node", endpoint())));
    }
    const Value block = document->result();
    if (block.is_null()) {
        return std::optional<SourceHead>();
    }
    const auto hash = hash_member(block, "hash");
    const auto root = hash_member(block, "stateRoot");
    if (!hash || !root) {
        return Err(
            wrong(number, "was returned by the source node without its hash or stateRoot field"));
    }
    return std::optional(SourceHead{.number = number, .hash = *hash, .state_root = *root});
}

void Source::choose_way(uint64_t number) {
    struct Choice {
        Way way;
        std::string method;
        std::string params;
    };
    const Choice choices[] = {
        {Way::block_rlp, "debug_getBlockRlp", std::to_string(number)},
        {Way::raw_block, "debug_getRawBlock", fmt::format(R"("{}")", to_quantity(number))}};
    for (const Choice& choice : choices) {
        const auto response = client::call(*transport_, choice.method, choice.params, LIMITS);
        if (response && response->result().is_string() && response->result().text().size() > 2) {
            way_ = choice.way;
            return;
        }
    }
    way_ = Way::rebuild;
}

client::Batch Source::batch(uint64_t first, size_t count) const {
    client::Batch out;
    for (uint64_t number = first; number < first + count; ++number) {
        out.add("eth_getBlockByNumber",
                fmt::format(R"("{}",{})", to_quantity(number), way_ == Way::rebuild));
        if (way_ == Way::block_rlp) {
            out.add("debug_getBlockRlp", std::to_string(number));
        } else if (way_ == Way::raw_block) {
            out.add("debug_getRawBlock", fmt::format(R"("{}")", to_quantity(number)));
        }
    }
    return out;
}

Result<SourceBlock, SourceFailure> Source::read_block(uint64_t number,
                                                      const client::BatchResponse& answers,
                                                      size_t at) const {
    const auto named = answers.result(way_ == Way::rebuild ? at : 2 * at);
    if (!named || named->is_null()) {
        return Err(SourceFailure{
            .error = SourceError::unreachable,
            .text =
                fmt::format("{} did not return block {}: {}", endpoint(), number,
                            named ? "the node does not have this block" : named.error().message)});
    }
    SourceBlock out;
    const auto hash = hash_member(*named, "hash");
    if (!hash) {
        return Err(wrong(number, "was returned by the source node without a hash"));
    }
    out.hash = *hash;
    if (way_ == Way::rebuild) {
        auto encoded = rebuild_block(*named);
        if (!encoded) {
            return Err(wrong(number, encoded.error()));
        }
        out.encoded = std::make_shared<const Bytes>(*std::move(encoded));
        return out;
    }
    const auto raw = answers.result(2 * at + 1);
    auto bytes = raw ? from_hex(raw->text()) : std::nullopt;
    if (!bytes || bytes->empty()) {
        const std::string text = raw ? "" : raw.error().message;
        return Err(
            SourceFailure{.error = SourceError::unreachable,
                          .text = fmt::format("{} did not return the RLP encoding of block {}: {}",
                                              endpoint(), number, text)});
    }
    out.encoded = std::make_shared<const Bytes>(*std::move(bytes));
    return out;
}

Result<std::vector<SourceBlock>, SourceFailure> Source::blocks(uint64_t first, size_t count) {
    if (way_ == Way::unknown) {
        choose_way(first);
    }
    const auto answers = client::batch(*transport_, batch(first, count), LIMITS);
    if (!answers && answers.error().responded()) {
        return Err(refused(fmt::format("{} does not support JSON-RPC batch requests: {}",
                                       endpoint(), answers.error().message)));
    }
    if (!answers) {
        way_ = Way::unknown;  // What comes back may be another node, with other modules.
        return Err(unanswered(answers.error()));
    }
    std::vector<SourceBlock> out;
    for (size_t i = 0; i < count; ++i) {
        auto block = read_block(first + i, *answers, i);
        if (!block && i == 0) {
            return Err(std::move(block).error());
        }
        if (!block) {
            break;  // Those before it are of use; it comes first the next time.
        }
        out.push_back(*std::move(block));
    }
    return out;
}

Result<std::optional<uint64_t>, SourceFailure> Source::waiting_transactions() {
    TRY(const auto document, ask("txpool_status"));
    if (!document) {
        return std::optional<uint64_t>();
    }
    const Value status = document->result();
    const auto pending = count_of(status.find("pending"));
    const auto queued = count_of(status.find("queued"));
    if (!pending || !queued) {
        return std::optional<uint64_t>();
    }
    return std::optional(*pending + *queued);
}

Result<std::optional<std::vector<FixedBytes<64>>>, SourceFailure> Source::members() {
    using Keys = std::vector<FixedBytes<64>>;
    TRY(auto document, ask("raft_cluster"));
    auto list = document ? std::optional(document->result()) : std::nullopt;
    if (!document) {  // Most nodes do not serve the raft module over HTTP.
        TRY(document, ask("otento_members"));
        list = document ? document->result().find("members") : std::nullopt;
    }
    if (!list || !list->is_array()) {
        return std::optional<Keys>();
    }
    Keys out;
    for (const Value member : *list) {
        const auto id = member.find("nodeId");
        if (const auto key = id ? fixed_from_hex<64>(id->text()) : std::nullopt) {
            out.push_back(*key);
        }
    }
    return std::optional(std::move(out));
}

Result<SourceIdentity, SourceFailure> Source::identity() {
    const auto document = ask("otento_status");
    // A proxy or a client role may deny this method and still allow reading blocks.
    if (!document && document.error().error != SourceError::refused) {
        return Err(document.error());
    }
    SourceIdentity out;
    if (!document || !*document) {
        return out;
    }
    const Value status = (*document)->result();
    if (const auto field = status.find("generation")) {
        const auto number = jsonrpc::decode_number64(*field, "");
        out.generation = number ? std::optional(*number) : std::nullopt;
    }
    if (const auto field = status.find("rules")) {
        out.rules = field->text();
    }
    if (const auto ready = status.find("ready"); ready && ready->raw() == "false") {
        const std::string code(jsonrpc::text_of(status, "code"));
        out.state =
            sources::check_source({.name = endpoint(),
                                   .unready_code = code.empty() ? "UNKNOWN" : code,
                                   .unready_reason = printable(jsonrpc::text_of(status, "reason"))},
                                  {});
    }
    return out;
}

Result<sources::LedgerIdentity, SourceFailure> Source::ledger() {
    TRY(const auto first, header(0));
    if (!first) {
        return Err(SourceFailure{.text = endpoint() + " has no genesis block yet"});
    }
    const auto document = ask("eth_chainId");
    // geth rejects the request until the chain has reached EIP-155.
    if (!document && document.error().error != SourceError::refused) {
        return Err(document.error());
    }
    sources::LedgerIdentity out{.genesis = first->hash};
    if (document && *document) {
        out.chain_id = jsonrpc::decode_number64((*document)->result(), "").value_or(0);
    }
    return out;
}

Result<std::optional<std::string>, SourceFailure> Source::genesis_document() {
    constexpr uint64_t BYTES_MAX = uint64_t{1} << 30;
    std::string out;
    for (uint64_t size = 1; out.size() < size;) {
        TRY(const auto document, ask("otento_genesis", std::to_string(out.size())));
        if (!document) {
            return std::optional<std::string>();
        }
        const Value piece = document->result();
        const auto data = piece.find("data");
        const auto bytes = data ? from_hex(data->text()) : std::nullopt;
        const auto whole = piece.find("size");
        const auto told = whole ? jsonrpc::decode_number64(*whole, "")
                                : Result<uint64_t, jsonrpc::Cause>(Err(jsonrpc::Cause{}));
        if (!bytes || bytes->empty() || !told || *told > BYTES_MAX) {
            return Err(refused(
                fmt::format("{}: otento_genesis did not return a genesis document", endpoint())));
        }
        out += as_text(*bytes);
        size = *told;
    }
    return std::optional(std::move(out));
}

Result<SnapshotPage, SourceFailure> Source::snapshot_page(uint64_t number,
                                                          const std::optional<Bytes>& cursor) {
    const std::string after = cursor ? fmt::format(",\"{}\"", to_hex0x(*cursor)) : "";
    TRY(const auto document,
        ask("otento_getSnapshotPage", fmt::format("\"{}\"{}", to_quantity(number), after)));
    if (!document) {
        return Err(refused(fmt::format(
            "{} does not serve otento_getSnapshotPage; add otento to its --http.api, or upgrade it",
            endpoint())));
    }
    const Value result = document->result();
    const auto hex_field = [&result](std::string_view key) {
        const auto field = result.find(key);
        return field && field->is_string() ? from_hex(field->text()) : std::nullopt;
    };
    auto data = hex_field("data");
    if (!data) {
        return Err(refused(fmt::format("{}: the snapshot page has no data", endpoint())));
    }
    return SnapshotPage{.data = *std::move(data),
                        .next = hex_field("next"),
                        .fork = std::string(jsonrpc::text_of(result, "fork")),
                        .rule_changes = jsonrpc::number_of<uint64_t>(result, "ruleChanges")};
}

}  // namespace otento::follow
