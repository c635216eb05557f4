#include <cluster/sync/known_logs.hpp>

#include <common/base/logger.hpp>
#include <common/base/random.hpp>
#include <common/base/rlp.hpp>
#include <common/disk/durable_file.hpp>

#include <fmt/core.h>

namespace otento::sync {
namespace {

constexpr const char* LOG_INSTANCE_ID_FILE = "/birth";

Result<std::map<uint64_t, uint64_t>, rlp::Error> decode_instance_ids(BytesView in) {
    rlp::Reader outer(in);
    TRY(rlp::Reader items, outer.read_list());
    std::map<uint64_t, uint64_t> out;
    while (!items.at_end()) {
        TRY(const uint64_t raft_id, items.read_uint64());
        TRY(out[raft_id], items.read_uint64());
    }
    return out;
}

Bytes encode(const std::map<uint64_t, uint64_t>& instance_ids) {
    rlp::Writer out;
    out.begin_list();
    for (const auto& [raft_id, instance_id] : instance_ids) {
        out.uint(raft_id).uint(instance_id);
    }
    return out.end_list().take();
}

}  // namespace

Result<uint64_t, std::string> load_or_create_log_instance_id(const std::string& directory) {
    const std::string path = directory + LOG_INSTANCE_ID_FILE;
    TRY(const std::optional<Bytes> found, disk::read_file_if_present(path));
    if (found && found->size() == sizeof(uint64_t)) {
        return load_be<uint64_t>(found->data());
    }
    uint8_t instance_id[sizeof(uint64_t)];
    secure_random(instance_id);
    TRY_VOID(disk::write_durably(path, instance_id));
    return load_be<uint64_t>(instance_id);
}

Result<KnownLogs, std::string> KnownLogs::open(std::string path) {
    KnownLogs out(std::move(path));
    TRY(const std::optional<Bytes> found, disk::read_file_if_present(out.path_));
    if (found) {
        auto instance_ids = decode_instance_ids(*found);
        if (!instance_ids) {
            return Err(
                fmt::format("{} is damaged; delete this file and start the node again", out.path_));
        }
        out.instance_ids_ = *std::move(instance_ids);
    }
    return out;
}

bool KnownLogs::admit(uint64_t raft_id, uint64_t instance_id) {
    const auto [known, added] = instance_ids_.try_emplace(raft_id, instance_id);
    if (!added) {
        return known->second == instance_id;
    }
    if (const auto written = disk::write_durably(path_, encode(instance_ids_)); !written) {
        logger::warn("p2p", "cannot store the log instance ID of member {}: {}", raft_id,
                     written.error());
    }
    return true;
}

}  // namespace otento::sync
