#include <cluster/raft/codec.hpp>

#include <cluster/raft/reader.hpp>

namespace otento::raft {
namespace {

/// On the wire, by position in Message::body. A number is not used twice.
constexpr std::array<uint8_t, 6> KINDS = {0, 1, 2, 3, 4, 6};
static_assert(std::variant_size_v<decltype(Message::body)> == KINDS.size());

constexpr size_t ENTRY_HEADER_BYTES = 8 + 1 + 4;

void put(Bytes& out, bool value) {
    append_be(out, static_cast<uint8_t>(value ? 1 : 0));
}
void put(Bytes& out, uint64_t value) {
    append_be(out, value);
}
void put(Bytes& out, uint32_t value) {
    append_be(out, value);
}

size_t payload_size(const Entry& entry) noexcept {
    return entry.payload == nullptr ? 0 : entry.payload->size();
}

void put_blob(Bytes& out, BytesView blob) {
    ASSERT(blob.size() <= UINT32_MAX);
    put(out, static_cast<uint32_t>(blob.size()));
    append(out, blob);
}

void write(Bytes& out, const RequestVote& m) {
    put(out, m.pre_vote);
    put(out, m.disrupt_leader);
    put(out, m.term);
    put(out, m.last_log_index);
    put(out, m.last_log_term);
}

/// `granted` on the wire. Who does not know the later values drops the message, and the vote with
/// it.
constexpr uint8_t REFUSED = 0;
constexpr uint8_t GRANTED = 1;
constexpr uint8_t GRANTED_IF_ALL_DO = 2;
constexpr uint8_t GRANTED_AS_LEARNER = 3;

void write(Bytes& out, const RequestVoteReply& m) {
    put(out, m.pre_vote);
    append_be(out, !m.granted      ? REFUSED
                   : m.as_learner  ? GRANTED_AS_LEARNER
                   : m.conditional ? GRANTED_IF_ALL_DO
                                   : GRANTED);
    put(out, m.term);
    put(out, m.request_term);
}

void write(Bytes& out, const AppendEntries& m) {
    put(out, m.term);
    put(out, m.request);
    put(out, m.prev_log_index);
    put(out, m.prev_log_term);
    put(out, m.leader_commit);
    put(out, m.read_round);
    ASSERT(m.entry_count == m.entries.size());
    put(out, m.entry_count);
    for (const Entry& entry : m.entries) {
        ASSERT(payload_size(entry) <= UINT32_MAX);
        put(out, entry.term);
        append_be(out, static_cast<uint8_t>(entry.type));
        put(out, static_cast<uint32_t>(payload_size(entry)));
    }
    for (const Entry& entry : m.entries) {
        if (entry.payload != nullptr) {
            append(out, *entry.payload);
        }
    }
}

void write(Bytes& out, const AppendEntriesReply& m) {
    put(out, m.term);
    put(out, m.request);
    put(out, m.success);
    put(out, m.match_index);
    put(out, m.conflict_index);
    put(out, m.conflict_term);
    put(out, m.read_round);
}

/// As InstallSnapshot (Raft, Figure 13) with nothing in it, which has members of earlier releases
/// fetch the state, too.
void write(Bytes& out, const StateNeeded& m) {
    put(out, m.term);
    put(out, uint64_t{1});  // Number of the request.
    put(out, m.index);
    put(out, m.index_term);
    put_blob(out, encode_configuration({}));
    put(out, uint64_t{0});  // Offset.
    put(out, true);         // Done.
    put_blob(out, {});
}

void write(Bytes& out, const TimeoutNow& m) {
    put(out, m.term);
}

// Braced initialisers are evaluated in order, so the fields are read in theirs.

RequestVote read_request_vote(Reader& in) {
    return {.pre_vote = in.read_bool(),
            .disrupt_leader = in.read_bool(),
            .term = in.read<uint64_t>(),
            .last_log_index = in.read<uint64_t>(),
            .last_log_term = in.read<uint64_t>()};
}

RequestVoteReply read_request_vote_reply(Reader& in) {
    RequestVoteReply m{.pre_vote = in.read_bool()};
    const auto granted = in.read<uint8_t>();
    if (granted > GRANTED_AS_LEARNER) {
        in.fail();
    }
    m.granted = granted != REFUSED;
    m.conditional = granted == GRANTED_IF_ALL_DO;
    m.as_learner = granted == GRANTED_AS_LEARNER;
    m.term = in.read<uint64_t>();
    m.request_term = in.read<uint64_t>();
    return m;
}

AppendEntries read_append_entries(Reader& in) {
    AppendEntries m{.term = in.read<uint64_t>(),
                    .request = in.read<uint64_t>(),
                    .prev_log_index = in.read<uint64_t>(),
                    .prev_log_term = in.read<uint64_t>(),
                    .leader_commit = in.read<uint64_t>(),
                    .read_round = in.read<uint64_t>(),
                    .entry_count = in.read<uint32_t>(),
                    .entries = {}};
    if (m.entry_count > in.rest().size() / ENTRY_HEADER_BYTES) {
        in.fail();
        return {};
    }
    m.entries.reserve(m.entry_count);
    std::vector<uint32_t> payload_sizes;
    payload_sizes.reserve(m.entry_count);
    for (uint32_t i = 0; i < m.entry_count; ++i) {
        Entry entry{.index = m.prev_log_index + 1 + i, .term = in.read<uint64_t>(), .payload = {}};
        const auto type = in.read<uint8_t>();
        if (type > static_cast<uint8_t>(EntryType::configuration)) {
            in.fail();
        }
        entry.type = static_cast<EntryType>(type);
        payload_sizes.push_back(in.read<uint32_t>());
        m.entries.push_back(std::move(entry));
    }
    for (size_t i = 0; i < m.entries.size() && in.ok(); ++i) {
        Entry& entry = m.entries[i];
        const BytesView payload = in.take(payload_sizes[i]);
        if (entry.type != EntryType::noop || !payload.empty()) {
            entry.payload = std::make_shared<const Bytes>(payload.begin(), payload.end());
        }
    }
    return m;
}

AppendEntriesReply read_append_entries_reply(Reader& in) {
    return {.term = in.read<uint64_t>(),
            .request = in.read<uint64_t>(),
            .success = in.read_bool(),
            .match_index = in.read<uint64_t>(),
            .conflict_index = in.read<uint64_t>(),
            .conflict_term = in.read<uint64_t>(),
            .read_round = in.read<uint64_t>()};
}

StateNeeded read_state_needed(Reader& in) {
    StateNeeded m{.term = in.read<uint64_t>()};
    in.skip(8);
    m.index = in.read<uint64_t>();
    m.index_term = in.read<uint64_t>();
    in.skip(in.read<uint32_t>());
    in.skip(8 + 1);
    in.skip(in.read<uint32_t>());
    return m;
}

/// What members of earlier releases answer to it. Only the term is of use: what they have, they say
/// at every heartbeat.
AppendEntriesReply read_install_snapshot_reply(Reader& in) {
    AppendEntriesReply m{.term = in.read<uint64_t>()};
    in.skip(3 * 8 + 1);
    return m;
}

void read_body(Reader& in, uint8_t kind, decltype(Message::body)& body) {
    switch (kind) {
        case 0:
            body = read_request_vote(in);
            break;
        case 1:
            body = read_request_vote_reply(in);
            break;
        case 2:
            body = read_append_entries(in);
            break;
        case 3:
            body = read_append_entries_reply(in);
            break;
        case 4:
            body = read_state_needed(in);
            break;
        case 5:
            body = read_install_snapshot_reply(in);
            break;
        case 6:
            body = TimeoutNow{.term = in.read<uint64_t>()};
            break;
        default:
            in.fail();
    }
}

}  // namespace

Bytes encode_message(const Message& message) {
    Bytes out;
    append_be(out, MESSAGE_VERSION);
    append_be(out, KINDS[message.body.index()]);
    put(out, message.from);
    put(out, message.to);
    std::visit([&](const auto& body) { write(out, body); }, message.body);
    return out;
}

Result<Message, DecodeError> decode_message(BytesView in) {
    Reader reader(in);
    const auto version = reader.read<uint8_t>();
    const auto kind = reader.read<uint8_t>();
    Message message{.from = reader.read<uint64_t>(), .to = reader.read<uint64_t>(), .body = {}};
    if (version != MESSAGE_VERSION) {
        return Err(DecodeError::malformed);
    }
    read_body(reader, kind, message.body);
    if (!reader.ok() || !reader.rest().empty()) {
        return Err(DecodeError::malformed);
    }
    return message;
}

}  // namespace otento::raft
