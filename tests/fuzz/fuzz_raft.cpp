// What members may say on the raft port: every message decodes to one that encodes to the same
// bytes, but for those of earlier releases, and a replica with its log survives any sequence of
// them, whoever lies.
#include <cluster/ordering/replica.hpp>
#include <cluster/raft/codec.hpp>
#include <common/base/logger.hpp>
#include <common/disk/testing/sim_disk.hpp>

namespace {

using namespace otento;

constexpr size_t FRAMES_MAX = 32;
constexpr uint64_t VOTERS = 3;

raft::Configuration members() {
    raft::Configuration out;
    for (uint64_t id = 1; id <= VOTERS; ++id) {
        out.members.push_back({.id = id, .voter = true, .address = {}});
    }
    return out;
}

/// InstallSnapshot and its answer.
bool is_of_an_earlier_release(BytesView frame) {
    return frame[1] == 4 || frame[1] == 5;
}

std::optional<raft::Message> check_codec(BytesView frame) {
    auto message = raft::decode_message(frame);
    if (!message) {
        return std::nullopt;
    }
    const Bytes encoded = raft::encode_message(*message);
    if (is_of_an_earlier_release(frame)) {
        const auto again = raft::decode_message(encoded);
        ASSERT(again);
        ASSERT(raft::encode_message(*again) == encoded);
    } else {
        ASSERT(equal(encoded, frame));
    }
    return std::move(message).value();
}

/// One frame of the input: sender, milliseconds since the last one, length, bytes.
void drive(ordering::Replica& replica, BytesView in) {
    uint64_t now_ms = 0;
    for (size_t i = 0; i < FRAMES_MAX && in.size() > 4; ++i) {
        const uint64_t from = in[0] % (VOTERS + 2);
        now_ms += in[1] * 2U;
        const size_t length = std::min<size_t>(load_be<uint16_t>(in.data() + 2), in.size() - 4);
        const BytesView frame = in.subspan(4, length);
        replica.set_time(now_ms);
        if (auto message = check_codec(frame)) {
            replica.receive(from, *std::move(message));
        }
        replica.tick();
        ordering::Outputs out = replica.take();
        if (out.sync) {
            replica.synced(out.sync->id(), out.sync->run());
        }
        if (!out.committed.empty()) {
            replica.applied(out.committed.back().index);
        }
        in = in.subspan(4 + length);
    }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    logger::set_level(logger::Level::off);
    disk::testing::SimDisk disk(1);
    ASSERT(disk.create_directories("log"));
    ordering::ReplicaOptions options;
    options.raft.id = 1;
    options.identity.raft_id = 1;
    options.log = {.directory = "log", .segment_bytes = 16384, .cache_bytes = 4096, .salt_seed = 7};
    options.bootstrap = members();
    auto replica = ordering::Replica::open(disk, options, 0);
    ASSERT(replica);
    drive(**replica, BytesView(data, size));
    static_cast<void>(check_codec(BytesView(data, size)));
    return 0;
}
