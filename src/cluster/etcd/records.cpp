#include <cluster/etcd/records.hpp>

#include <common/base/base64.hpp>
#include <common/jsonrpc/response.hpp>

#include <algorithm>
#include <charconv>

namespace otento::etcd {
namespace {

constexpr size_t HEAD_BYTES = 9;  // One byte for the entry type and eight for the term.

}  // namespace

uint64_t number_in(std::string_view text, int base) {
    uint64_t out = 0;
    std::from_chars(text.data(), text.data() + text.size(), out, base);
    return out;
}

uint64_t number_of_key(std::string_view key) {
    return number_in(key.substr(key.rfind('/') + 1), 16);
}

std::optional<std::vector<KeyValue>> decode_range(const jsonrpc::Value& response) {
    std::vector<KeyValue> out;
    for (const jsonrpc::Value one : jsonrpc::elements_of(response, "kvs")) {
        const auto key = from_base64(jsonrpc::text_of(one, "key"));
        auto value = from_base64(jsonrpc::text_of(one, "value"));
        if (!key || !value) {
            return std::nullopt;
        }
        out.push_back({.key = std::string(as_text(*key)),
                       .value = *std::move(value),
                       .mod_revision = std::string(jsonrpc::text_of(one, "mod_revision")),
                       .lease = std::string(jsonrpc::text_of(one, "lease"))});
    }
    return out;
}

std::optional<StoredEntry> decode_entry(const KeyValue& found) {
    if (found.value.size() < HEAD_BYTES) {
        return std::nullopt;
    }
    const uint8_t kind = found.value[0] & static_cast<uint8_t>(~IN_PARTS);
    if (kind > static_cast<uint8_t>(raft::EntryType::configuration)) {
        return std::nullopt;
    }
    StoredEntry out{.entry = {.index = number_of_key(found.key),
                              .term = load_be<uint64_t>(found.value.data() + 1),
                              .type = static_cast<raft::EntryType>(kind)}};
    const BytesView rest = BytesView(found.value).subspan(HEAD_BYTES);
    if ((found.value[0] & IN_PARTS) != 0) {
        out.parts = as_text(rest);
        return out.parts.starts_with("part/") ? std::optional(std::move(out)) : std::nullopt;
    }
    if (out.entry.type != raft::EntryType::noop) {
        out.entry.payload = std::make_shared<const Bytes>(to_bytes(rest));
    }
    return out;
}

Leader decode_leader(const KeyValue& found) {
    const std::string_view text = as_text(found.value);
    const size_t space = std::min(text.find(' '), text.size());
    return {.id = number_in(text.substr(0, space)),
            .term = number_in(text.substr(std::min(space + 1, text.size()))),
            .lease = found.lease};
}

std::optional<LiveMember> decode_live_member(const KeyValue& found) {
    if (found.value.size() < 8) {
        return std::nullopt;
    }
    return LiveMember{.id = number_of_key(found.key),
                      .applied = load_be<uint64_t>(found.value.data()),
                      .address = to_bytes(BytesView(found.value).subspan(8))};
}

MigratingMember decode_migrating_member(const KeyValue& found) {
    std::string_view text = as_text(found.value);
    MigratingMember out{.id = number_of_key(found.key)};
    for (uint64_t* const number : {&out.last_term, &out.last_index, &out.applied}) {
        *number = number_in(text);
        text.remove_prefix(std::min(text.size(), text.find(' ') + 1));
    }
    return out;
}

}  // namespace otento::etcd
