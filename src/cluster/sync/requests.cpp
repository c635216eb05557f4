#include <cluster/sync/requests.hpp>

namespace otento::sync {
namespace {

enum Kind : uint64_t {
    request_to_join = 1,
    open_state = 2,
    read_state = 3,
    get_anchor = 4,
    hold_log = 5,
    handoff = 6,
    get_blocks = 7,
    bootstrap = 8,
    get_log_status = 9,
    get_cosignature = 10,
};

constexpr size_t FILES_MAX = 1'000'000;
constexpr size_t NAME_BYTES_MAX = 255;
constexpr size_t PATH_HASHES_MAX = 64;
constexpr size_t INITIAL_MEMBERS_MAX = 1'000;

void write_node(rlp::Writer& out, const config::Enode& node) {
    out.string(consensus::encode_member({.node_key = node.node_id,
                                         .host = node.host,
                                         .p2p_port = node.tcp_port,
                                         .raft_port = node.raft_port.value_or(0)}));
}

Result<config::Enode, rlp::Error> read_node(rlp::Reader& items) {
    TRY(const BytesView encoded, items.read_string());
    TRY(const consensus::MemberAddress member, consensus::decode_member(encoded));
    // Validate the host, because it is written to static-nodes.json.
    if (!member.host.empty() && !consensus::is_host(member.host)) {
        return Err(rlp::Error::overflow);
    }
    config::Enode out;
    out.node_id = member.node_key;
    out.host = member.host;
    out.tcp_port = member.p2p_port;
    out.discport = 0;
    out.raft_port = member.raft_port;
    return out;
}

void write_nodes(rlp::Writer& out, const InitialMembers& nodes) {
    out.begin_list();
    for (const config::Enode& node : nodes) {
        write_node(out, node);
    }
    out.end_list();
}

Result<InitialMembers, rlp::Error> read_nodes(rlp::Reader& items) {
    TRY(rlp::Reader nodes, items.read_list());
    InitialMembers out;
    while (!nodes.at_end()) {
        if (out.size() == INITIAL_MEMBERS_MAX) {
            return Err(rlp::Error::overflow);
        }
        TRY(config::Enode node, read_node(nodes));
        out.push_back(std::move(node));
    }
    return out;
}

struct Write {
    rlp::Writer& out;
    void operator()(const JoinRequest& join) const {
        out.uint(uint64_t{request_to_join})
            .string(join.token)
            .string(consensus::encode_member(join.address));
    }
    void operator()(const OpenState& open) const {
        out.uint(uint64_t{open_state});
        if (open.history_bytes_max) {
            out.uint(*open.history_bytes_max);
        }
    }
    void operator()(const ReadState& read) const {
        out.uint(uint64_t{read_state})
            .uint(read.handle)
            .uint(read.file)
            .uint(read.offset)
            .uint(read.length);
    }
    void operator()(const GetBlocks& blocks) const {
        out.uint(uint64_t{get_blocks}).uint(blocks.from);
    }
    void operator()(const GetAnchor& anchor) const {
        out.uint(uint64_t{get_anchor}).uint(anchor.index).uint(anchor.number);
    }
    void operator()(const HoldLog& hold) const { out.uint(uint64_t{hold_log}).uint(hold.index); }
    void operator()(const HandoffRequest& given) const {
        out.uint(uint64_t{handoff}).begin_list();
        for (const Bytes& transaction : given.transactions) {
            out.string(transaction);
        }
        out.end_list();
    }
    void operator()(const GetLogStatus&) const { out.uint(uint64_t{get_log_status}); }
    void operator()(const GetCosignature& request) const {
        out.uint(uint64_t{get_cosignature}).uint(request.size).string(bytes_of(request.origin));
    }
    void operator()(const BootstrapRequest& request) const {
        out.uint(uint64_t{bootstrap})
            .uint(request.ballot.round)
            .string(request.ballot.node)
            .uint(request.expect);
        write_node(out, request.self);
        write_nodes(out, request.initial_members);
    }
};

Result<Request, rlp::Error> read_bootstrap_request(rlp::Reader& items) {
    BootstrapRequest out;
    TRY(out.ballot.round, items.read_uint64());
    TRY(const BytesView node, items.read_string());
    if (node.size() != out.ballot.node.size()) {
        return Err(rlp::Error::overflow);
    }
    out.ballot.node = config::NodeId::from(node);
    TRY(out.expect, items.read_uint64());
    TRY(out.self, read_node(items));
    TRY(out.initial_members, read_nodes(items));
    return Request(std::move(out));
}

Result<Request, rlp::Error> read_join_request(rlp::Reader& items) {
    JoinRequest out;
    TRY(const BytesView token, items.read_string());
    TRY(const BytesView address, items.read_string());
    out.token = to_bytes(token);
    TRY(out.address, consensus::decode_member(address));
    return Request(std::move(out));
}

Result<Request, rlp::Error> read_state_request(rlp::Reader& items) {
    ReadState out;
    TRY(out.handle, items.read_uint64());
    TRY(out.file, items.read_uint64());
    TRY(out.offset, items.read_uint64());
    TRY(out.length, items.read_uint64());
    return Request(out);
}

Result<Request, rlp::Error> read_anchor_request(rlp::Reader& items) {
    GetAnchor out;
    TRY(out.index, items.read_uint64());
    TRY(out.number, items.read_uint64());
    return Request(out);
}

Result<Request, rlp::Error> read_handoff_request(rlp::Reader& items) {
    HandoffRequest out;
    TRY(rlp::Reader transactions, items.read_list());
    while (!transactions.at_end()) {
        TRY(const BytesView transaction, transactions.read_string());
        if (out.transactions.size() == HANDOFF_COUNT_MAX) {
            return Err(rlp::Error::overflow);
        }
        out.transactions.push_back(to_bytes(transaction));
    }
    return Request(std::move(out));
}

Result<Request, rlp::Error> read_request(uint64_t kind, rlp::Reader& items) {
    switch (kind) {
        case request_to_join:
            return read_join_request(items);
        case open_state: {
            OpenState open;
            if (!items.at_end()) {
                TRY(open.history_bytes_max, items.read_uint64());
            }
            return Request(open);
        }
        case read_state:
            return read_state_request(items);
        case get_anchor:
            return read_anchor_request(items);
        case hold_log: {
            TRY(const uint64_t index, items.read_uint64());
            return Request(HoldLog{index});
        }
        case handoff:
            return read_handoff_request(items);
        case get_blocks: {
            TRY(const uint64_t from, items.read_uint64());
            return Request(GetBlocks{from});
        }
        case bootstrap:
            return read_bootstrap_request(items);
        case get_log_status:
            return Request(GetLogStatus{});
        case get_cosignature: {
            TRY(const uint64_t size, items.read_uint64());
            TRY(const BytesView origin, items.read_string());
            return Request(GetCosignature{size, std::string(as_text(origin))});
        }
        default:
            return Err(rlp::Error::overflow);
    }
}

bool plain_name(std::string_view name) {
    return !name.empty() && name.size() <= NAME_BYTES_MAX && name.front() != '.' &&
           name.find('/') == std::string_view::npos && name.find('\0') == std::string_view::npos;
}

}  // namespace

Bytes encode_request(const Request& request) {
    rlp::Writer out;
    out.begin_list();
    std::visit(Write{out}, request);
    return out.end_list().take();
}

Result<Request, rlp::Error> decode_request(BytesView in) {
    rlp::Reader outer(in);
    TRY(rlp::Reader items, outer.read_list());
    TRY_VOID(outer.finish());
    TRY(const uint64_t kind, items.read_uint64());
    TRY(Request request, read_request(kind, items));
    TRY_VOID(items.finish());
    return request;
}

Bytes encode_bootstrap_response(const BootstrapResponse& response) {
    rlp::Writer out;
    out.begin_list()
        .uint(uint64_t{response.promised})
        .uint(response.round)
        .uint(response.expect)
        .uint(uint64_t{response.formed})
        .string(bytes_of(response.seen_host));
    write_node(out, response.self);
    write_nodes(out, response.initial_members);
    write_nodes(out, response.others);
    out.uint(response.head.number).string(response.head.hash);
    return out.end_list().take();
}

Result<BootstrapResponse, rlp::Error> decode_bootstrap_response(BytesView in) {
    rlp::Reader outer(in);
    TRY(rlp::Reader items, outer.read_list());
    TRY_VOID(outer.finish());
    BootstrapResponse out;
    TRY(const uint64_t promised, items.read_uint64());
    TRY(out.round, items.read_uint64());
    TRY(out.expect, items.read_uint64());
    TRY(const uint64_t formed, items.read_uint64());
    TRY(const BytesView seen_host, items.read_string());
    TRY(out.self, read_node(items));
    TRY(out.initial_members, read_nodes(items));
    TRY(out.others, read_nodes(items));
    TRY(out.head.number, items.read_uint64());
    TRY(out.head.hash, items.read_fixed<32>());
    out.promised = promised != 0;
    out.formed = formed != 0;
    out.seen_host = as_text(seen_host);
    return out;
}

Bytes encode_join_response(const JoinResponse& response) {
    rlp::Writer out;
    out.begin_list()
        .uint(response.raft_id)
        .string(response.configuration)
        .string(response.member_keys)
        .uint(response.commit_index)
        .uint(response.leader)
        .uint(uint64_t{response.removed})
        .string(bytes_of(response.seen_host))
        .string(bytes_of(response.text))
        .uint(response.epoch)
        .uint(uint64_t{response.raft_port})
        .uint(uint64_t{response.can_omit_history});
    return out.end_list().take();
}

Result<JoinResponse, rlp::Error> decode_join_response(BytesView in) {
    rlp::Reader outer(in);
    TRY(rlp::Reader items, outer.read_list());
    TRY_VOID(outer.finish());
    JoinResponse out;
    TRY(out.raft_id, items.read_uint64());
    TRY(const BytesView configuration, items.read_string());
    TRY(const BytesView member_keys, items.read_string());
    TRY(out.commit_index, items.read_uint64());
    TRY(out.leader, items.read_uint64());
    TRY(const uint64_t removed, items.read_uint64());
    TRY(const BytesView seen_host, items.read_string());
    out.seen_host = as_text(seen_host);
    TRY(const BytesView text, items.read_string());
    if (!items.at_end()) {
        TRY(out.epoch, items.read_uint64());
    }
    if (!items.at_end()) {
        TRY(const uint64_t raft_port, items.read_uint64());
        if (raft_port > UINT16_MAX) {
            return Err(rlp::Error::overflow);
        }
        out.raft_port = static_cast<uint16_t>(raft_port);
    }
    if (!items.at_end()) {
        TRY(const uint64_t can_omit_history, items.read_uint64());
        out.can_omit_history = can_omit_history != 0;
    }
    out.configuration = to_bytes(configuration);
    out.member_keys = to_bytes(member_keys);
    out.removed = removed != 0;
    out.text = as_text(text);
    return out;
}

Bytes encode_log_status(const LogStatus& status) {
    rlp::Writer out;
    out.begin_list()
        .uint(status.raft_id)
        .uint(status.epoch)
        .uint(status.leader)
        .uint(status.last_term)
        .uint(status.last_index)
        .uint(status.number);
    return out.end_list().take();
}

Result<LogStatus, rlp::Error> decode_log_status(BytesView in) {
    rlp::Reader outer(in);
    TRY(rlp::Reader items, outer.read_list());
    TRY_VOID(outer.finish());
    LogStatus out;
    TRY(out.raft_id, items.read_uint64());
    TRY(out.epoch, items.read_uint64());
    TRY(out.leader, items.read_uint64());
    TRY(out.last_term, items.read_uint64());
    TRY(out.last_index, items.read_uint64());
    TRY(out.number, items.read_uint64());
    return out;
}

Bytes encode_state_offer(const StateOffer& offer) {
    rlp::Writer out;
    out.begin_list().uint(offer.handle).uint(offer.applied_index).begin_list();
    for (const StateFile& file : offer.files) {
        out.begin_list().string(bytes_of(file.name)).uint(file.size).end_list();
    }
    return out.end_list().end_list().take();
}

Result<StateOffer, rlp::Error> decode_state_offer(BytesView in) {
    rlp::Reader outer(in);
    TRY(rlp::Reader items, outer.read_list());
    TRY_VOID(outer.finish());
    StateOffer out;
    TRY(out.handle, items.read_uint64());
    TRY(out.applied_index, items.read_uint64());
    TRY(rlp::Reader files, items.read_list());
    while (!files.at_end()) {
        TRY(rlp::Reader file, files.read_list());
        TRY(const BytesView name, file.read_string());
        TRY(const uint64_t size, file.read_uint64());
        if (!plain_name(as_text(name)) || out.files.size() == FILES_MAX ||
            size > UINT64_MAX - out.bytes) {
            return Err(rlp::Error::overflow);
        }
        out.bytes += size;
        out.files.push_back({.name = std::string(as_text(name)), .size = size});
    }
    return out;
}

Bytes encode_state_chunk(const StateChunk& chunk) {
    rlp::Writer out;
    out.begin_list()
        .uint(uint64_t{chunk.ok})
        .uint(uint64_t{chunk.crc32c})
        .string(chunk.data)
        .end_list();
    return out.take();
}

Result<StateChunk, rlp::Error> decode_state_chunk(BytesView in) {
    rlp::Reader outer(in);
    TRY(rlp::Reader items, outer.read_list());
    TRY_VOID(outer.finish());
    StateChunk out;
    TRY(const uint64_t ok, items.read_uint64());
    TRY(const uint64_t crc32c, items.read_uint64());
    TRY(const BytesView data, items.read_string());
    if (crc32c > UINT32_MAX) {
        return Err(rlp::Error::overflow);
    }
    out.ok = ok != 0;
    out.crc32c = static_cast<uint32_t>(crc32c);
    out.data = to_bytes(data);
    return out;
}

Bytes encode_blocks(const std::vector<chain::StoredBlock>& blocks) {
    rlp::Writer out;
    out.begin_list();
    for (const chain::StoredBlock& block : blocks) {
        out.string(block.block).string(block.receipts);
    }
    return out.end_list().take();
}

Result<std::vector<chain::StoredBlock>, rlp::Error> decode_blocks(BytesView in) {
    rlp::Reader outer(in);
    TRY(rlp::Reader items, outer.read_list());
    TRY_VOID(outer.finish());
    std::vector<chain::StoredBlock> out;
    while (!items.at_end()) {
        TRY(const BytesView block, items.read_string());
        TRY(const BytesView receipts, items.read_string());
        if (out.size() == BLOCKS_COUNT_MAX) {
            return Err(rlp::Error::overflow);
        }
        out.push_back({.block = to_bytes(block), .receipts = to_bytes(receipts)});
    }
    return out;
}

Bytes encode_anchor(const Anchor& anchor) {
    rlp::Writer out;
    out.begin_list()
        .uint(uint64_t{anchor.ok})
        .uint(anchor.term)
        .string(anchor.configuration)
        .string(anchor.block_hash);
    if (const auto& position = anchor.position) {
        out.uint(position->number)
            .string(position->block_hash)
            .uint(position->head_index)
            .uint(position->applied_index);
    }
    return out.end_list().take();
}

Result<Anchor, rlp::Error> decode_anchor(BytesView in) {
    rlp::Reader outer(in);
    TRY(rlp::Reader items, outer.read_list());
    TRY_VOID(outer.finish());
    Anchor out;
    TRY(const uint64_t ok, items.read_uint64());
    out.ok = ok != 0;
    TRY(out.term, items.read_uint64());
    TRY(const BytesView configuration, items.read_string());
    out.configuration = to_bytes(configuration);
    TRY(out.block_hash, items.read_fixed<32>());
    if (!items.at_end()) {
        ChainPosition& position = out.position.emplace();
        TRY(position.number, items.read_uint64());
        TRY(position.block_hash, items.read_fixed<32>());
        TRY(position.head_index, items.read_uint64());
        TRY(position.applied_index, items.read_uint64());
    }
    return out;
}

Bytes encode_head_cosignature(const HeadCosignature& response) {
    rlp::Writer out;
    out.begin_list().string(bytes_of(response.rejection)).string(bytes_of(response.note));
    out.begin_list();
    for (const Hash& hash : response.path) {
        out.string(hash);
    }
    return out.end_list().end_list().take();
}

Result<HeadCosignature, rlp::Error> decode_head_cosignature(BytesView in) {
    rlp::Reader outer(in);
    TRY(rlp::Reader items, outer.read_list());
    TRY_VOID(outer.finish());
    TRY(const BytesView rejection, items.read_string());
    TRY(const BytesView note, items.read_string());
    TRY(rlp::Reader hashes, items.read_list());
    HeadCosignature out{std::string(as_text(rejection)), std::string(as_text(note)), {}};
    while (!hashes.at_end()) {
        if (out.path.size() == PATH_HASHES_MAX) {
            return Err(rlp::Error::overflow);
        }
        TRY(const Hash hash, hashes.read_fixed<Hash::SIZE>());
        out.path.push_back(hash);
    }
    return out;
}

Bytes encode_handoff_response(const std::vector<std::string>& texts) {
    rlp::Writer out;
    out.begin_list();
    for (const std::string& text : texts) {
        out.string(bytes_of(text));
    }
    return out.end_list().take();
}

Result<std::vector<std::string>, rlp::Error> decode_handoff_response(BytesView in) {
    rlp::Reader outer(in);
    TRY(rlp::Reader items, outer.read_list());
    TRY_VOID(outer.finish());
    std::vector<std::string> out;
    while (!items.at_end()) {
        TRY(const BytesView text, items.read_string());
        if (out.size() == HANDOFF_COUNT_MAX) {
            return Err(rlp::Error::overflow);
        }
        out.emplace_back(as_text(text));
    }
    return out;
}

}  // namespace otento::sync
