#include <ledger/chain/log_index.hpp>

#include <algorithm>

namespace otento::chain {
namespace {

constexpr std::string_view INDEX_END_KEY = "end";  // Sorts after the keys of all buckets.
constexpr unsigned BUCKET_BITS = 9;
constexpr unsigned FINGERPRINT_BITS = 32;
constexpr unsigned OFFSET_BITS = 16;
constexpr size_t POSTING_SIZE = (FINGERPRINT_BITS + OFFSET_BITS) / 8;
constexpr uint64_t STEP_BLOCKS_MAX = 1 << 18;  // Bounds the memory and the time of one find().
static_assert(LogSegment::BLOCKS_MAX <= 1 << OFFSET_BITS);

// The position codes of terms. Every log has a term with a zero value at ANY_LOG.
constexpr uint64_t ANY_LOG = 1;
constexpr uint64_t LOG_ADDRESS = 2;
constexpr uint64_t FIRST_TOPIC = 3;

using PostingsKey = std::array<uint8_t, 2 + 8>;

/// Hashes a search term of the log index (a log's address, or a topic and its position) to a bucket
/// and fingerprint; the result is never 0. This function is part of the data format. An attacker
/// who finds a collision only makes queries search extra blocks, which emitting a matching log
/// would also do.
[[nodiscard]] uint64_t term_of(uint64_t position, const Hash& value) noexcept {
    constexpr uint64_t GOLDEN_RATIO = 0x9e3779b97f4a7c15;
    uint64_t hash = position * GOLDEN_RATIO;
    for (size_t at = 0; at < Hash::SIZE; at += 8) {
        hash = (hash ^ load_be<uint64_t>(value.data() + at)) * GOLDEN_RATIO;
        hash ^= hash >> 32;
    }
    return ((hash * GOLDEN_RATIO) >> (64 - BUCKET_BITS - FINGERPRINT_BITS)) | 1;
}

[[nodiscard]] PostingsKey postings_key(uint64_t term, uint64_t last) noexcept {
    PostingsKey out{};
    store_be(out.data(), static_cast<uint16_t>(term >> FINGERPRINT_BITS));
    store_be(out.data() + 2, last);
    return out;
}

void sort_unique(std::vector<uint64_t>& values) {
    std::ranges::sort(values);
    values.erase(std::unique(values.begin(), values.end()), values.end());
}

/// Returns the log index's search terms (hashed addresses and topics) for `query`, as one list of
/// alternatives per condition; a block must have one term from every list. The most selective lists
/// come first: event arguments are usually rarer than the contract, which is rarer than the event
/// signature.
[[nodiscard]] std::vector<std::vector<uint64_t>> terms_of(const LogQuery& query) {
    std::vector<std::vector<uint64_t>> out;
    const auto add = [&out](uint64_t position, const auto& alternatives) {
        std::vector<uint64_t> terms;
        terms.reserve(alternatives.size());
        for (const auto& value : alternatives) {
            terms.push_back(term_of(position, Hash::right_aligned(value)));
        }
        sort_unique(terms);
        if (!terms.empty()) {
            out.push_back(std::move(terms));
        }
    };
    for (size_t i = query.topics().size(); i-- > 1;) {
        add(FIRST_TOPIC + i, query.topics()[i]);
    }
    add(LOG_ADDRESS, query.addresses());
    if (!query.topics().empty()) {
        add(FIRST_TOPIC, query.topics()[0]);
    }
    if (out.empty()) {
        out.push_back({term_of(ANY_LOG, {})});
    }
    return out;
}

}  // namespace

bool decode_postings(BytesView record, uint64_t last, uint32_t fingerprint,
                     std::vector<uint64_t>& out) {
    if (record.empty() || record.size() % POSTING_SIZE != 0) {
        return false;
    }
    for (; !record.empty(); record = record.subspan(POSTING_SIZE)) {
        const auto found = load_be<uint32_t>(record.data());
        const uint64_t below = load_be<uint16_t>(record.data() + 4);
        if (below > last) {
            return false;
        }
        if (found > fingerprint) {
            break;
        }
        if (found == fingerprint) {
            out.push_back(last - below);
        }
    }
    return true;
}

void LogSegment::add(uint64_t number, const types::Log& log) {
    ASSERT(number - first_ < BLOCKS_MAX);
    const auto post = [&](uint64_t position, const Hash& value) {
        const uint64_t term = term_of(position, value);
        const uint64_t posting = (term << OFFSET_BITS) | (number - first_);
        if (std::exchange(recent_[(term >> 1) % recent_.size()], posting) != posting) {
            postings_.push_back(posting);
        }
    };
    post(ANY_LOG, {});
    post(LOG_ADDRESS, Hash::right_aligned(log.address));
    for (size_t i = 0; i < log.topics.size(); ++i) {
        post(FIRST_TOPIC + i, log.topics[i]);
    }
    ++logs_;
}

database::StoreResult<void> LogIndex::append(const LogSegment& segment, uint64_t last) {
    std::vector<uint64_t> postings = segment.postings_;
    sort_unique(postings);
    auto batch = kv_.batch();
    Bytes record;
    for (size_t i = 0; i < postings.size(); ++i) {
        const uint64_t term = postings[i] >> OFFSET_BITS;
        const uint64_t number = segment.first_ + static_cast<uint16_t>(postings[i]);
        ASSERT(number <= last);
        append_be(record, static_cast<uint32_t>(term));
        append_be(record, static_cast<uint16_t>(last - number));
        const PostingsKey key = postings_key(term, last);
        if (i + 1 == postings.size() || postings_key(postings[i + 1] >> OFFSET_BITS, last) != key) {
            batch.put(column_, key, record);
            record.clear();
        }
    }
    append_be(record, last + 1);
    batch.put(column_, bytes_of(INDEX_END_KEY), record);
    return kv_.commit(batch);
}

std::optional<uint64_t> LogIndex::end() const {
    const auto record = kv_.get(column_, bytes_of(INDEX_END_KEY));
    if (!record) {
        return std::nullopt;
    }
    if (*record && (*record)->size() != sizeof(uint64_t)) {
        kv_.report_damage(column_, bytes_of(INDEX_END_KEY),
                          "the record of how many blocks the event log index covers is corrupt");
        return std::nullopt;
    }
    return *record ? load_be<uint64_t>((*record)->data()) : 0;
}

std::optional<LogCandidates> LogIndex::find(uint64_t from, uint64_t to,
                                            const LogQuery& query) const {
    const uint64_t indexed = end().value_or(0);
    if (from >= indexed) {
        return std::nullopt;
    }
    const uint64_t last = std::min({to, indexed - 1, from + STEP_BLOCKS_MAX - 1});
    const std::vector<Terms> terms = terms_of(query);
    auto hits = scan(from, last, terms.front());
    if (!hits || !std::all_of(terms.begin() + 1, terms.end(),
                              [&](const Terms& any) { return narrow(*hits, any); })) {
        return std::nullopt;
    }
    LogCandidates out{.blocks = {}, .end = last + 1};
    for (const auto& [segment, blocks] : *hits) {
        std::ranges::copy_if(blocks, std::back_inserter(out.blocks),
                             [&](uint64_t number) { return number >= from && number <= last; });
    }
    return out;
}

/// Returns the blocks that have a log with any of the addresses or topics in `any`. It reads every
/// segment of the log index that overlaps the blocks `from` to `to`.
std::optional<LogIndex::Hits> LogIndex::scan(uint64_t from, uint64_t to, const Terms& any) const {
    Hits out;
    std::vector<uint64_t> blocks;
    for (const uint64_t term : any) {
        const PostingsKey lower = postings_key(term, from);
        const PostingsKey upper = postings_key(term, to + LogSegment::BLOCKS_MAX);
        auto records = kv_.iterate(column_, {.lower = lower, .upper = upper});
        bool reached = false;
        for (records.seek(lower); !reached && records.valid(); records.next()) {
            blocks.clear();
            if (!collect(records.key(), records.value(), term, blocks)) {
                return std::nullopt;
            }
            const auto segment = load_be<uint64_t>(records.key().data() + 2);
            if (!blocks.empty()) {
                std::vector<uint64_t>& known = out[segment];
                known.insert(known.end(), blocks.begin(), blocks.end());
                sort_unique(known);
            }
            reached = segment >= to;
        }
        if (!records.status()) {
            return std::nullopt;
        }
    }
    return out;
}

/// Removes from `hits` the blocks that have no log with any of the addresses or topics in `any`.
/// Returns false if the log index cannot be read.
bool LogIndex::narrow(Hits& hits, const Terms& any) const {
    std::vector<uint64_t> having;
    for (auto& [segment, blocks] : hits) {
        having.clear();
        for (const uint64_t term : any) {
            const PostingsKey key = postings_key(term, segment);
            const auto record = kv_.get(column_, key);
            if (!record || (*record && !collect(key, **record, term, having))) {
                return false;
            }
        }
        sort_unique(having);
        std::erase_if(blocks,
                      [&](uint64_t number) { return !std::ranges::binary_search(having, number); });
    }
    std::erase_if(hits, [](const auto& entry) { return entry.second.empty(); });
    return true;
}

bool LogIndex::collect(BytesView key, BytesView record, uint64_t term,
                       std::vector<uint64_t>& out) const {
    if (key.size() == sizeof(PostingsKey) &&
        decode_postings(record, load_be<uint64_t>(key.data() + 2), static_cast<uint32_t>(term),
                        out)) {
        return true;
    }
    kv_.report_damage(column_, key,
                      "a record of the event log index in the chain database is corrupt");
    return false;
}

}  // namespace otento::chain
