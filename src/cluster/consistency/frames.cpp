#include <cluster/consistency/frames.hpp>

#include <common/base/rlp.hpp>

namespace otento::consistency {
namespace {

// Each type has a write_item() and a read_item(). Frames list their fields in the same order in
// both.
using ReadResult = Result<void, rlp::Error>;

void write_item(rlp::Writer& out, uint64_t value) {
    out.uint(value);
}
ReadResult read_item(rlp::Reader& in, uint64_t& out) {
    TRY(out, in.read_uint64());
    return {};
}

void write_item(rlp::Writer& out, bool value) {
    out.uint(uint64_t{value});
}
ReadResult read_item(rlp::Reader& in, bool& out) {
    TRY(const uint64_t value, in.read_uint64());
    out = value != 0;
    return {};
}

template <size_t N>
void write_item(rlp::Writer& out, const FixedBytes<N>& value) {
    out.string(value);
}
template <size_t N>
ReadResult read_item(rlp::Reader& in, FixedBytes<N>& out) {
    TRY(out, in.read_fixed<N>());
    return {};
}

void write_item(rlp::Writer& out, const Bytes& value) {
    out.string(value);
}
ReadResult read_item(rlp::Reader& in, Bytes& out) {
    TRY(const BytesView view, in.read_string());
    out.assign(view.begin(), view.end());
    return {};
}

void write_item(rlp::Writer& out, const std::shared_ptr<const Bytes>& value) {
    out.string(*value);
}
ReadResult read_item(rlp::Reader& in, std::shared_ptr<const Bytes>& out) {
    TRY(const BytesView view, in.read_string());
    out = std::make_shared<const Bytes>(view.begin(), view.end());
    return {};
}

void write_item(rlp::Writer& out, const std::string& value) {
    out.string(bytes_of(value));
}
ReadResult read_item(rlp::Reader& in, std::string& out) {
    TRY(const BytesView view, in.read_string());
    out.assign(view.begin(), view.end());
    return {};
}

/// Returns references to the fields of a message or record, in wire order.
template <typename T>
auto fields_of(T& x) {
    using Type = std::remove_const_t<T>;
    if constexpr (std::is_same_v<Type, HeadNotice> || std::is_same_v<Type, HeadAck>) {
        return std::tie(x.head);
    } else if constexpr (std::is_same_v<Type, Request>) {
        return std::tie(x.id, x.query.nonces_of, x.query.transactions_of, x.query.hashes,
                        x.query.whole_pool, x.query.filters, x.absent, x.writes, x.claim);
    } else if constexpr (std::is_same_v<Type, Response>) {
        return std::tie(x.id, x.head, x.pending.nonces, x.pending.transactions, x.filters,
                        x.claim_granted);
    } else if constexpr (std::is_same_v<Type, PendingNonce>) {
        return std::tie(x.sender, x.nonce);
    } else if constexpr (std::is_same_v<Type, PendingTransaction>) {
        return std::tie(x.sender, x.hash, x.accepted_ms, x.encoded);
    } else if constexpr (std::is_same_v<Type, FilterRecord>) {
        return std::tie(x.id, x.definition, x.next, x.idle_ms);
    } else {
        static_assert(std::is_same_v<Type, FilterClaim>);
        return std::tie(x.id, x.from, x.to, x.token);
    }
}

template <typename T>
concept Record = std::is_same_v<T, PendingNonce> || std::is_same_v<T, PendingTransaction> ||
                 std::is_same_v<T, FilterRecord> || std::is_same_v<T, FilterClaim>;

template <typename T>
void write_fields(rlp::Writer& out, const T& value);
template <typename T>
ReadResult read_fields(rlp::Reader& in, T& out);

template <Record T>
void write_item(rlp::Writer& out, const T& value) {
    write_fields(out.begin_list(), value);
    out.end_list();
}
template <Record T>
ReadResult read_item(rlp::Reader& in, T& out) {
    TRY(rlp::Reader items, in.read_list());
    return read_fields(items, out);
}

template <typename T>
void write_item(rlp::Writer& out, const std::vector<T>& values) {
    out.begin_list();
    for (const T& value : values) {
        write_item(out, value);
    }
    out.end_list();
}
template <typename T>
ReadResult read_item(rlp::Reader& in, std::vector<T>& out) {
    TRY(rlp::Reader items, in.read_list());
    while (!items.at_end()) {
        TRY_VOID(read_item(items, out.emplace_back()));
    }
    return {};
}

/// Writes an optional value as a list of zero or one items.
template <typename T>
void write_item(rlp::Writer& out, const std::optional<T>& value) {
    out.begin_list();
    if (value) {
        write_item(out, *value);
    }
    out.end_list();
}
template <typename T>
ReadResult read_item(rlp::Reader& in, std::optional<T>& out) {
    TRY(rlp::Reader items, in.read_list());
    return items.at_end() ? ReadResult{} : read_item(items, out.emplace());
}

template <typename T>
void write_fields(rlp::Writer& out, const T& value) {
    std::apply([&](const auto&... field) { (write_item(out, field), ...); }, fields_of(value));
}
template <typename T>
ReadResult read_fields(rlp::Reader& in, T& out) {
    ReadResult result;
    std::apply([&](auto&... field) { (void)((result = read_item(in, field)) && ...); },
               fields_of(out));
    return result;
}

/// Reads the fields of the frame whose index in the variant Frame is `kind`.
template <size_t INDEX = 0>
std::optional<Frame> read_frame(uint64_t kind, rlp::Reader& in) {
    if constexpr (INDEX == std::variant_size_v<Frame>) {
        return std::nullopt;
    } else {
        if (kind != INDEX) {
            return read_frame<INDEX + 1>(kind, in);
        }
        std::variant_alternative_t<INDEX, Frame> out;
        return read_fields(in, out) ? std::optional<Frame>(std::move(out)) : std::nullopt;
    }
}

}  // namespace

Bytes encode_frame(const Frame& frame) {
    rlp::Writer out;
    out.begin_list().uint(uint64_t{frame.index()});
    std::visit([&](const auto& message) { write_fields(out, message); }, frame);
    return out.end_list().take();
}

std::optional<Frame> decode_frame(BytesView bytes) {
    rlp::Reader outer(bytes);
    auto items = outer.read_list();
    if (!items || !outer.finish()) {
        return std::nullopt;
    }
    const auto kind = items->read_uint64();
    return kind ? read_frame(*kind, *items) : std::nullopt;
}

}  // namespace otento::consistency
