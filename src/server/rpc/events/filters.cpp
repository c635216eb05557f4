#include <server/rpc/events/filters.hpp>

#include <common/base/rlp.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/events/random_id.hpp>

#include <fmt/core.h>

namespace otento::rpc {
namespace {

// A filter's definition is the RLP list [kind, full, from, to, [block hash], addresses, topics].
// `from` and `to` are [number], or [] for the newest block.

void write_bound(rlp::Writer& out, const std::optional<jsonrpc::BlockParam>& bound) {
    using Tag = jsonrpc::BlockParam::Tag;
    out.begin_list();
    if (bound && (bound->tag == Tag::number || bound->tag == Tag::earliest)) {
        out.uint(bound->tag == Tag::number ? bound->number : 0);
    }
    out.end_list();
}

Result<std::optional<jsonrpc::BlockParam>, rlp::Error> read_bound(rlp::Reader& in) {
    TRY(rlp::Reader items, in.read_list());
    if (items.at_end()) {
        return std::nullopt;
    }
    TRY(const uint64_t number, items.read_uint64());
    return jsonrpc::BlockParam{.tag = jsonrpc::BlockParam::Tag::number, .number = number};
}

template <size_t N>
void write_terms(rlp::Writer& out, const std::vector<FixedBytes<N>>& terms) {
    out.begin_list();
    for (const FixedBytes<N>& term : terms) {
        out.string(term);
    }
    out.end_list();
}

template <size_t N>
Result<void, rlp::Error> read_terms(rlp::Reader& in, std::vector<FixedBytes<N>>& out) {
    TRY(rlp::Reader items, in.read_list());
    while (!items.at_end()) {
        TRY(out.emplace_back(), items.read_fixed<N>());
    }
    return {};
}

Bytes encode_definition(const Filter& filter) {
    const eth_json::LogFilter& logs = filter.logs;
    rlp::Writer out;
    out.begin_list().uint(static_cast<uint64_t>(filter.kind)).uint(uint64_t{filter.full});
    write_bound(out, logs.from);
    write_bound(out, logs.to);
    write_terms(out, logs.block_hash ? std::vector{*logs.block_hash} : std::vector<Hash>{});
    write_terms(out, logs.addresses);
    out.begin_list();
    for (const std::vector<Hash>& position : logs.topics) {
        write_terms(out, position);
    }
    return out.end_list().end_list().take();
}

Result<Filter, rlp::Error> decode_filter(const consistency::FilterRecord& record) {
    rlp::Reader outer(record.definition);
    TRY(rlp::Reader in, outer.read_list());
    TRY(const uint64_t kind, in.read_uint64());
    TRY(const uint64_t full, in.read_uint64());
    if (kind > static_cast<uint64_t>(Filter::Kind::mined_transactions)) {
        return Err(rlp::Error::unexpected_length);
    }
    Filter out{.kind = static_cast<Filter::Kind>(kind), .full = full != 0, .next = record.next};
    TRY(out.logs.from, read_bound(in));
    TRY(out.logs.to, read_bound(in));
    std::vector<Hash> block_hash;
    TRY_VOID(read_terms(in, block_hash));
    out.logs.block_hash = block_hash.empty() ? std::nullopt : std::optional(block_hash.front());
    TRY_VOID(read_terms(in, out.logs.addresses));
    TRY(rlp::Reader topics, in.read_list());
    while (!topics.at_end()) {
        TRY_VOID(read_terms(topics, out.logs.topics.emplace_back()));
    }
    return out;
}

}  // namespace

void Filters::replicate(consistency::FilterRecord record, const std::function<void()>& done) {
    if (sessions_ != nullptr) {
        sessions_->replicate(std::move(record), done);
    } else {
        done();
    }
}

void Filters::add(const Filter& filter,
                  const std::function<void(Result<std::string, jsonrpc::Error>)>& done) {
    const consistency::FilterRecord record{
        .id = random_id(), .definition = encode_definition(filter), .next = filter.next};
    if (!table_.add(record)) {
        done(Err(coded_error(error_codes::TOO_MANY_FILTERS,
                             fmt::format("the limit of {} filters, or of {} MiB of their addresses "
                                         "and topics, is reached: uninstall unused filters, or use "
                                         "eth_subscribe",
                                         COUNT_MAX, consistency::FilterTable::BYTES_MAX >> 20),
                             jsonrpc::LIMIT_EXCEEDED)));
        return;
    }
    replicate(record, [done, id = record.id] { done(id); });
}

std::optional<Filter> Filters::find(const std::string& id) {
    const auto record = table_.use(id);
    if (!record || record->is_removed()) {
        return std::nullopt;
    }
    auto filter = decode_filter(*record);
    return filter ? std::optional(*std::move(filter)) : std::nullopt;
}

void Filters::advance(const std::string& id, const Filter& filter, uint64_t next,
                      const std::function<void(bool)>& done) {
    if (next <= filter.next) {
        done(true);
    } else if (sessions_ != nullptr) {
        sessions_->advance({.id = id, .definition = encode_definition(filter), .next = filter.next},
                           next, done);
    } else {
        done(table_.claim({.id = id, .from = filter.next, .to = next, .token = random_seed()}));
    }
}

void Filters::remove(const std::string& id, const std::function<void(bool)>& done) {
    if (!find(id)) {
        done(false);
        return;
    }
    const consistency::FilterRecord removal{.id = id};
    table_.merge(removal);
    replicate(removal, [done] { done(true); });
}

}  // namespace otento::rpc
