#include <cluster/p2p/hello.hpp>

#include <common/base/rlp.hpp>

namespace otento::p2p {
namespace {

// After the version, which the caller has read.
Result<Hello, rlp::Error> read_rest(rlp::Reader& items) {
    Hello hello;
    TRY(hello.network_id, items.read_uint64());
    TRY(hello.genesis_hash, items.read_fixed<32>());
    TRY(hello.raft_id, items.read_uint64());
    TRY(const uint64_t lane, items.read_uint64());
    TRY(hello.instance, items.read_uint64());
    TRY(hello.birth, items.read_uint64());
    TRY_VOID(items.finish());
    if (lane > static_cast<uint64_t>(Lane::questions)) {
        return Err(rlp::Error::overflow);
    }
    hello.lane = static_cast<Lane>(lane);
    return hello;
}

}  // namespace

std::string_view to_string(Lane lane) noexcept {
    switch (lane) {
        case Lane::p2p:
            return "p2p";
        case Lane::raft_urgent:
            return "raft";
        case Lane::raft_bulk:
            return "raft-bulk";
        case Lane::questions:
            return "questions";
    }
    return "unknown";
}

std::string_view to_string(Refusal refusal) noexcept {
    switch (refusal) {
        case Refusal::malformed:
            return "malformed hello";
        case Refusal::version:
            return "protocol version mismatch";
        case Refusal::network_id:
            return "network id mismatch";
        case Refusal::genesis:
            return "genesis block mismatch";
        case Refusal::not_member:
            return "the connecting node's key is not a member of the cluster";
        case Refusal::raft_id:
            return "the connecting node's raft id does not belong to the node key that it "
                   "presented";
        case Refusal::lane:
            return "wrong port: the p2p and raft ports are mixed up";
        case Refusal::unexpected_frame:
            return "unexpected frame";
        case Refusal::other_log:
            return "this raft id connected earlier with a different raft log; a node that lost its "
                   "log must rejoin under a new raft id";
        case Refusal::permission:
            return "permission denied";
        case Refusal::used_twice:
            return "another process with this node key is connected; run only one process per node "
                   "key";
    }
    return "unknown";
}

Bytes encode_hello(const Hello& hello) {
    rlp::Writer out;
    out.begin_list()
        .uint(hello.version)
        .uint(hello.network_id)
        .string(hello.genesis_hash)
        .uint(hello.raft_id)
        .uint(static_cast<uint64_t>(hello.lane))
        .uint(hello.instance)
        .uint(hello.birth)
        .end_list();
    return out.take();
}

Result<Hello, Refusal> decode_hello(BytesView body) {
    rlp::Reader message(body);
    auto items = message.read_list();
    if (!items || !message.at_end()) {
        return Err(Refusal::malformed);
    }
    const auto version = items->read_uint64();
    if (!version) {
        return Err(Refusal::malformed);
    }
    if (*version != PROTOCOL_VERSION) {
        return Err(Refusal::version);
    }
    const auto hello = read_rest(*items);
    if (!hello) {
        return Err(Refusal::malformed);
    }
    return *hello;
}

Bytes encode_news(const News& news) {
    rlp::Writer out;
    out.begin_list()
        .uint(news.unix_ms)
        .uint(news.missing_blocks)
        .uint(news.understands)
        .uint(news.awaited_block)
        .uint(news.blocks)
        .string(news.head)
        .uint(news.applied_index)
        .uint(uint64_t{news.halted})
        .string(news.rules)
        .uint(news.receipt_block)
        .uint(news.receipt_age_ms)
        .uint(news.poll_age_ms)
        .string(news.genesis_rules)
        .string(news.rule_change)
        .end_list();
    return out.take();
}

std::optional<News> decode_news(BytesView body) noexcept {
    rlp::Reader message(body);
    auto items = message.read_list();
    if (!items) {
        return std::nullopt;
    }
    const auto unix_ms = items->read_uint64();
    const auto missing_blocks = unix_ms ? items->read_uint64() : unix_ms;
    if (!missing_blocks) {
        return std::nullopt;
    }
    const auto next = [&items] {
        return items->at_end() ? Result<uint64_t, rlp::Error>(uint64_t{0}) : items->read_uint64();
    };
    const auto understands = next();
    const auto awaited_block = understands ? next() : understands;
    const auto blocks = awaited_block ? next() : awaited_block;
    if (!blocks) {
        return std::nullopt;
    }
    const auto next_hash = [&items] {
        return items->at_end() ? Result<Hash, rlp::Error>(Hash{}) : items->read_fixed<32>();
    };
    const auto head = next_hash();
    const auto applied_index = next();
    const auto halted = next();
    const auto rules = next_hash();
    const auto receipt_block = next();
    const auto receipt_age_ms = next();
    const auto poll_age_ms = next();
    const auto genesis_rules = next_hash();
    const auto rule_change = next_hash();
    if (!head || !applied_index || !halted || !rules || !receipt_block || !receipt_age_ms ||
        !poll_age_ms || !genesis_rules || !rule_change) {
        return std::nullopt;
    }
    return News{.unix_ms = *unix_ms,
                .missing_blocks = *missing_blocks,
                .understands = *understands,
                .awaited_block = *awaited_block,
                .blocks = *blocks,
                .head = *head,
                .applied_index = *applied_index,
                .halted = *halted != 0,
                .rules = *rules,
                .receipt_block = *receipt_block,
                .receipt_age_ms = *receipt_age_ms,
                .poll_age_ms = *poll_age_ms,
                .genesis_rules = *genesis_rules,
                .rule_change = *rule_change};
}

Bytes encode_refusal(Refusal refusal) {
    rlp::Writer out;
    out.begin_list().uint(static_cast<uint64_t>(refusal)).end_list();
    return out.take();
}

Refusal decode_refusal(BytesView body) noexcept {
    rlp::Reader message(body);
    auto items = message.read_list();
    const auto code = items ? items->read_uint64() : Result<uint64_t, rlp::Error>(uint64_t{0});
    const bool known = code && *code >= static_cast<uint64_t>(Refusal::malformed) &&
                       *code <= static_cast<uint64_t>(Refusal::used_twice);
    return known ? static_cast<Refusal>(*code) : Refusal::malformed;
}

Result<void, Refusal> check_hello(const Hello& theirs, const Hello& ours,
                                  uint64_t expected_raft_id) noexcept {
    if (theirs.version != ours.version) {
        return Err(Refusal::version);
    }
    if (theirs.network_id != ours.network_id) {
        return Err(Refusal::network_id);
    }
    if (theirs.genesis_hash != ours.genesis_hash) {
        return Err(Refusal::genesis);
    }
    if (theirs.raft_id != expected_raft_id && theirs.lane != Lane::questions) {
        return Err(Refusal::raft_id);
    }
    if (theirs.lane != ours.lane) {
        return Err(Refusal::lane);
    }
    return {};
}

}  // namespace otento::p2p
