// Fuzzes the decoders of etcd's JSON responses and of the values that a cluster stores in etcd.
#include <cluster/etcd/client.hpp>
#include <cluster/etcd/records.hpp>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    const std::string text(reinterpret_cast<const char*>(data), size);
    ASSERT(!etcd::read_failure("etcd", text).text.empty());
    std::vector<etcd::KeyValue> found{
        {.key = "/ledger/log/00000000000000ff", .value = Bytes(data, data + size)}};
    if (const auto answer = jsonrpc::parse(text)) {
        if (auto range = etcd::decode_range(answer->root())) {
            found.insert(found.end(), range->begin(), range->end());
        }
    }
    for (const etcd::KeyValue& one : found) {
        if (const auto stored = etcd::decode_entry(one)) {
            ASSERT(stored->entry.type == raft::EntryType::noop ||
                   stored->entry.payload != nullptr || !stored->parts.empty());
        }
        static_cast<void>(etcd::decode_leader(one));
        static_cast<void>(etcd::decode_live_member(one));
        static_cast<void>(etcd::decode_migrating_member(one));
    }
    return 0;
}
