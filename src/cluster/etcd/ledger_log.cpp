#include <cluster/etcd/ledger_log.hpp>

#include <common/base/base64.hpp>
#include <common/base/hex.hpp>
#include <common/base/random.hpp>
#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>

#include <fmt/core.h>

namespace otento::etcd {
namespace {

constexpr std::string_view FORMAT = "1 ";
/// The prefix of the keys that nodes watch for changes: HEAD_KEY and LEADER_KEY.
constexpr std::string_view WATCH_PREFIX = "bell/";
constexpr std::string_view HEAD_KEY = "bell/head";
constexpr std::string_view LEADER_KEY = "bell/leader";
constexpr size_t PART_BYTES_MIN = size_t{16} << 10;

std::string hex_key(Index index) {
    return fmt::format("{:016x}", index);
}

Failure malformed(const std::string& key) {
    return {
        .kind = Failure::refused,
        .text = fmt::format(
            "the etcd key {} does not hold valid Otento data; check the prefix in --order", key)};
}

/// Returns the first key after all keys that start with `text`, for use as the end of a range.
std::string prefix_end(std::string text) {
    ++text.back();
    return text;
}

}  // namespace

/// Builds an etcd transaction, whose changes are applied atomically if all its comparisons hold.
class LedgerLog::Transaction {
  public:
    Transaction& absent(const std::string& key) { return compare(key, "VERSION", "version", "0"); }
    Transaction& unchanged(const std::string& key, std::string_view mod_revision) {
        return compare(key, "MOD", "mod_revision", mod_revision);
    }
    Transaction& created_at(const std::string& key, std::string_view create_revision) {
        return compare(key, "CREATE", "create_revision", create_revision);
    }
    Transaction& equals(const std::string& key, std::string_view value) {
        return compare(key, "VALUE", "value", to_base64(bytes_of(value)));
    }
    Transaction& put(const std::string& key, BytesView value, std::string_view lease = {}) {
        jsonrpc::Writer out;
        out.begin_object().key("request_put").begin_object();
        out.key("key").string(to_base64(bytes_of(key)));
        out.key("value").string(to_base64(value));
        if (!lease.empty()) {
            out.key("lease").string(lease);
        }
        return change(out.end_object().end_object().take());
    }
    Transaction& remove(const std::string& key) {
        jsonrpc::Writer out;
        out.begin_object().key("request_delete_range").begin_object();
        out.key("key").string(to_base64(bytes_of(key)));
        return change(out.end_object().end_object().take());
    }
    [[nodiscard]] std::string text() const {
        return fmt::format(R"({{"compare":[{}],"success":[{}]}})", compares_, changes_);
    }

  private:
    Transaction& compare(const std::string& key, std::string_view target, std::string_view field,
                         std::string_view value) {
        jsonrpc::Writer out;
        out.begin_object().key("result").string("EQUAL").key("target").string(target);
        out.key("key").string(to_base64(bytes_of(key)));
        out.key(field).string(value);
        compares_ += (compares_.empty() ? "" : ",") + out.end_object().take();
        return *this;
    }

    Transaction& change(const std::string& request) {
        changes_ += (changes_.empty() ? "" : ",") + request;
        return *this;
    }

    std::string compares_;
    std::string changes_;
};

// --- Requests

Result<std::vector<KeyValue>, Failure> LedgerLog::range(const std::string& from,
                                                        const std::string& to, size_t limit,
                                                        std::string_view more) {
    jsonrpc::Writer body;
    body.begin_object().key("key").string(to_base64(bytes_of(from)));
    if (!to.empty()) {
        body.key("range_end").string(to_base64(bytes_of(to)));
    }
    if (limit != 0) {
        body.key("limit").string(std::to_string(limit));
    }
    std::string text = body.end_object().take();
    if (!more.empty()) {
        text.insert(text.size() - 1, more);
    }
    TRY(const auto response, client_.call("/v3/kv/range", text));
    auto out = decode_range(response.root());
    return out ? Result<std::vector<KeyValue>, Failure>(*std::move(out)) : Err(malformed(from));
}

Result<std::optional<KeyValue>, Failure> LedgerLog::get(std::string_view name) {
    TRY(auto found, range(key_of(name), {}));
    return found.empty() ? std::optional<KeyValue>() : std::optional(std::move(found[0]));
}

Result<bool, Failure> LedgerLog::run(Transaction transaction, std::string* revision) {
    TRY(const auto response, client_.call("/v3/kv/txn", transaction.text()));
    const auto header = response.root().find("header");
    if (revision != nullptr && header) {
        *revision = jsonrpc::text_of(*header, "revision");
    }
    return jsonrpc::text_of(response.root(), "succeeded") == "true";
}

Result<void, Failure> LedgerLog::remove(const std::string& from, const std::string& to) {
    jsonrpc::Writer body;
    body.begin_object().key("key").string(to_base64(bytes_of(from)));
    body.key("range_end").string(to_base64(bytes_of(to)));
    TRY_VOID(client_.call("/v3/kv/deleterange", body.end_object().take()));
    return {};
}

// --- Creation and membership

Result<std::optional<Hash>, Failure> LedgerLog::genesis() {
    TRY(const auto found, get("ledger"));
    if (!found) {
        return std::optional<Hash>();
    }
    const std::string_view text = as_text(found->value);
    const auto hash = text.starts_with(FORMAT) ? fixed_from_hex<32>(text.substr(FORMAT.size()))
                                               : std::optional<Hash>();
    return hash ? Result<std::optional<Hash>, Failure>(hash) : Err(malformed(found->key));
}

Result<void, Failure> LedgerLog::create(const Hash& genesis, const StartBlock& start) {
    const std::string text = std::string(FORMAT) + to_hex(genesis);
    const std::string start_text = std::to_string(start.number) + " " + to_hex(start.hash);
    Transaction all;
    all.absent(key_of("ledger"))
        .put(key_of("ledger"), bytes_of(text))
        .put(key_of("start"), bytes_of(start_text));
    TRY_VOID(run(std::move(all)));
    return {};
}

Result<std::optional<StartBlock>, Failure> LedgerLog::start_block() {
    TRY(const auto found, get("start"));
    if (!found) {
        return std::optional<StartBlock>();
    }
    const std::string_view text = as_text(found->value);
    const size_t space = text.find(' ');
    const auto hash = fixed_from_hex<32>(text.substr(space + 1));
    if (space == std::string_view::npos || !hash) {
        return Err(malformed(found->key));
    }
    return std::optional(StartBlock{.number = number_in(text.substr(0, space)), .hash = *hash});
}

Result<raft::Configuration, Failure> LedgerLog::update_members(
    const std::function<raft::Configuration(const raft::Configuration&)>& update) {
    for (;;) {
        TRY(const auto found, get("members"));
        raft::Configuration known;
        if (found) {
            auto decoded = raft::decode_configuration(found->value);
            if (!decoded) {
                return Err(malformed(found->key));
            }
            known = *std::move(decoded);
        }
        raft::Configuration wanted = update(known);
        if (wanted == known) {
            return wanted;
        }
        TRY(const Index newest, last());
        TRY(const auto term, get("term"));
        const Bytes encoded = raft::encode_configuration(wanted);
        Bytes entry{static_cast<uint8_t>(raft::EntryType::configuration)};
        append_be(entry, term ? number_in(as_text(term->value)) : uint64_t{0});
        otento::append(entry, encoded);
        const std::string index = std::to_string(newest + 1);
        const std::string key = key_of("log/" + hex_key(newest + 1));
        Transaction all;
        all.absent(key)
            .unchanged(key_of("members"), found ? std::string_view(found->mod_revision) : "0")
            .put(key, entry)
            .put(key_of("members"), encoded)
            .put(key_of(HEAD_KEY), bytes_of(index));
        // Read again in any case: another member or a block may have been added first.
        TRY_VOID(run(std::move(all)));
    }
}

// --- The log

Result<Bytes, Failure> LedgerLog::store(const raft::Entry& entry) {
    const BytesView payload = entry.payload ? BytesView(*entry.payload) : BytesView();
    Bytes out{static_cast<uint8_t>(entry.type)};
    append_be(out, entry.term);
    while (payload.size() > part_bytes_) {
        // The random component keeps the parts of a failed append apart from those of another
        // writer.
        const std::string part_prefix =
            fmt::format("part/{}/{:016x}/", hex_key(entry.index), random_seed());
        uint64_t count = 0;
        std::optional<Failure> failed;
        for (size_t at = 0; at < payload.size() && !failed; at += part_bytes_, ++count) {
            Transaction one;
            one.put(key_of(part_prefix + hex_key(count)),
                    payload.subspan(at, std::min(part_bytes_, payload.size() - at)));
            if (const auto done = run(std::move(one)); !done) {
                failed = done.error();
            }
        }
        if (!failed) {
            out[0] |= IN_PARTS;
            otento::append(out, bytes_of(part_prefix));
            return out;
        }
        if (failed->kind != Failure::too_large || part_bytes_ <= PART_BYTES_MIN) {
            return Err(*std::move(failed));
        }
        part_bytes_ /= 2;
    }
    otento::append(out, payload);
    return out;
}

Result<raft::Entry, Failure> LedgerLog::load(const KeyValue& found) {
    auto stored = decode_entry(found);
    if (!stored) {
        return Err(malformed(found.key));
    }
    if (stored->parts.empty()) {
        return std::move(stored->entry);
    }
    Bytes payload;
    const std::string part_prefix = key_of(stored->parts);
    for (std::string from = part_prefix;;) {
        TRY(const auto parts, range(from, prefix_end(part_prefix), 8));
        if (parts.empty()) {
            break;
        }
        for (const KeyValue& part : parts) {
            if (part.key < from) {
                return Err(malformed(part.key));
            }
            otento::append(payload, part.value);
            from = part.key + '\0';
        }
    }
    stored->entry.payload = std::make_shared<const Bytes>(std::move(payload));
    return std::move(stored->entry);
}

Result<std::vector<raft::Entry>, Failure> LedgerLog::read(Index from, size_t limit) {
    TRY(const auto found, range(key_of("log/" + hex_key(from)), prefix_end(key_of("log/")), limit));
    std::vector<raft::Entry> out;
    for (const KeyValue& one : found) {
        TRY(auto entry, load(one));
        if (!out.empty() && entry.index != out.back().index + 1) {
            return Err(malformed(one.key));
        }
        out.push_back(std::move(entry));
    }
    return out;
}

Result<Index, Failure> LedgerLog::last() {
    TRY(const auto found, get(HEAD_KEY));
    return found ? number_in(as_text(found->value)) : 0;
}

Result<Index, Failure> LedgerLog::first() {
    TRY(const auto found,
        range(key_of("log/"), prefix_end(key_of("log/")), 1, R"(,"keys_only":true)"));
    return found.empty() ? 0 : number_of_key(found[0].key);
}

Result<bool, Failure> LedgerLog::append(std::span<const raft::Entry> entries,
                                        const Leadership& as) {
    ASSERT(!entries.empty());
    Transaction all;
    all.created_at(key_of(LEADER_KEY), as.revision);
    if (const Index parent = entries.front().index - 1; parent != 0) {
        all.equals(key_of(HEAD_KEY), std::to_string(parent));
    } else {
        all.absent(key_of(HEAD_KEY));
    }
    for (const raft::Entry& entry : entries) {
        const std::string key = key_of("log/" + hex_key(entry.index));
        TRY(const Bytes value, store(entry));
        all.absent(key).put(key, value);
    }
    all.put(key_of(HEAD_KEY), bytes_of(std::to_string(entries.back().index)));
    auto done = run(std::move(all));
    if (!done && done.error().kind == Failure::too_large && part_bytes_ > PART_BYTES_MIN) {
        part_bytes_ /= 2;
        return append(entries, as);
    }
    return done;
}

Result<void, Failure> LedgerLog::compact(Index index) {
    TRY_VOID(remove(key_of("log/"), key_of("log/" + hex_key(index))));
    return remove(key_of("part/"), key_of("part/" + hex_key(index)));
}

void LedgerLog::watch(const std::function<bool(bool leader_changed)>& on_change) {
    const std::string watched = key_of(WATCH_PREFIX);
    const std::string leader = to_base64(bytes_of(key_of(LEADER_KEY)));
    const std::string wanted =
        fmt::format(R"({{"create_request":{{"key":"{}","range_end":"{}"}}}})",
                    to_base64(bytes_of(watched)), to_base64(bytes_of(prefix_end(watched))));
    static_cast<void>(client_.listen("/v3/watch", wanted, [&](const std::string& line) {
        return on_change(line.find(leader) != std::string::npos);
    }));
}

// --- Leases, leadership and live members

Result<std::string, Failure> LedgerLog::grant_lease(uint32_t seconds) {
    TRY(const auto response,
        client_.call("/v3/lease/grant", fmt::format(R"({{"TTL":"{}"}})", seconds)));
    return std::string(jsonrpc::text_of(response.root(), "ID"));
}

Result<void, Failure> LedgerLog::renew_lease(const std::string& lease) {
    TRY(const auto response,
        client_.call("/v3/lease/keepalive", fmt::format(R"({{"ID":"{}"}})", lease)));
    const auto result = response.root().find("result");
    if (!result || jsonrpc::number_of<int64_t>(*result, "TTL") <= 0) {
        return Err(Failure{
            .kind = Failure::lease_expired,
            .text = "this node's etcd lease has expired because it was not renewed in time"});
    }
    return {};
}

Result<void, Failure> LedgerLog::revoke_lease(const std::string& lease) {
    TRY_VOID(client_.call("/v3/lease/revoke", fmt::format(R"({{"ID":"{}"}})", lease)));
    return {};
}

Result<Leader, Failure> LedgerLog::leader() {
    TRY(const auto found, get(LEADER_KEY));
    if (!found) {
        return Leader{};
    }
    return decode_leader(*found);
}

Result<std::optional<Leadership>, Failure> LedgerLog::campaign(NodeId id,
                                                               const std::string& lease) {
    TRY(const auto before, get("term"));
    const Term term = (before ? number_in(as_text(before->value)) : 0) + 1;
    const std::string key = key_of(LEADER_KEY);
    const std::string own = fmt::format("{} {}", id, term);
    const std::string number = std::to_string(term);
    Transaction all;
    all.absent(key)
        .unchanged(key_of("term"), before ? std::string_view(before->mod_revision) : "0")
        .put(key, bytes_of(own), lease)
        .put(key_of("term"), bytes_of(number));
    Leadership out{.term = term};
    TRY(const bool won, run(std::move(all), &out.revision));
    return won ? std::optional(std::move(out)) : std::nullopt;
}

Result<void, Failure> LedgerLog::resign(const Leadership& from) {
    Transaction one;
    one.created_at(key_of(LEADER_KEY), from.revision).remove(key_of(LEADER_KEY));
    TRY_VOID(run(std::move(one)));
    return {};
}

Result<void, Failure> LedgerLog::report(const LiveMember& self, const std::string& lease) {
    Bytes value;
    append_be(value, self.applied);
    otento::append(value, self.address);
    Transaction one;
    one.put(key_of("alive/" + hex_key(self.id)), value, lease);
    TRY_VOID(run(std::move(one)));
    return {};
}

Result<std::vector<LiveMember>, Failure> LedgerLog::live_members() {
    TRY(const auto found, range(key_of("alive/"), prefix_end(key_of("alive/"))));
    std::vector<LiveMember> out;
    for (const KeyValue& one : found) {
        if (auto member = decode_live_member(one)) {
            out.push_back(*std::move(member));
        }
    }
    return out;
}

// --- Migration from Raft

Result<void, Failure> LedgerLog::announce_migration(const MigratingMember& self) {
    const std::string text = fmt::format("{} {} {}", self.last_term, self.last_index, self.applied);
    Transaction one;
    one.put(key_of("move/" + hex_key(self.id)), bytes_of(text));
    TRY_VOID(run(std::move(one)));
    return {};
}

Result<std::vector<MigratingMember>, Failure> LedgerLog::migrating_members() {
    TRY(const auto found, range(key_of("move/"), prefix_end(key_of("move/"))));
    std::vector<MigratingMember> out;
    for (const KeyValue& one : found) {
        out.push_back(decode_migrating_member(one));
    }
    return out;
}

Result<void, Failure> LedgerLog::import_entries(std::span<const raft::Entry> entries) {
    for (const raft::Entry& entry : entries) {
        TRY(const Bytes value, store(entry));
        Transaction one;
        one.absent(key_of("ledger")).put(key_of("log/" + hex_key(entry.index)), value);
        TRY_VOID(run(std::move(one)));
    }
    return {};
}

Result<void, Failure> LedgerLog::finish_migration(const Hash& genesis, Term term, Index last,
                                                  const raft::Configuration& members) {
    const std::string ledger = std::string(FORMAT) + to_hex(genesis);
    const std::string term_text = std::to_string(term);
    const std::string last_text = std::to_string(last);
    Transaction all;
    all.absent(key_of("ledger"))
        .put(key_of("ledger"), bytes_of(ledger))
        .put(key_of("term"), bytes_of(term_text))
        .put(key_of(HEAD_KEY), bytes_of(last_text))
        .put(key_of("members"), raft::encode_configuration(members));
    TRY_VOID(run(std::move(all)));
    return remove(key_of("move/"), prefix_end(key_of("move/")));
}

}  // namespace otento::etcd
