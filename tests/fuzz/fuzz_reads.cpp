// Fuzzes the read service of a leader and a follower with arbitrary peer frames in any order. Each
// waiting read must complete exactly once, and nothing may abort. In each step, the first byte
// selects the action and the second gives the frame's length.
#include <cluster/consensus/read_service.hpp>

#include <algorithm>

namespace {

using namespace otento;

class Port final : public consensus::ReadPort {
  public:
    [[nodiscard]] const ordering::Leadership& leadership() const override { return lead; }
    [[nodiscard]] bool read_index(uint64_t id) override {
        asked.push_back(id);
        return lead.role == raft::Role::leader;
    }
    void send_read_request(uint64_t /*to*/, Bytes frame) override { sent = std::move(frame); }
    void send_read_response(uint64_t /*to*/, Bytes frame) override { sent = std::move(frame); }

    ordering::Leadership lead;
    std::vector<uint64_t> asked;
    Bytes sent;  ///< The last frame sent. It is also replayed as a peer's response.
};

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    Port port;
    consensus::ReadService service(port, 1);
    size_t waiting = 0;
    size_t answered = 0;
    uint64_t now_ms = 1;
    BytesView rest(data, size);
    while (rest.size() >= 2) {
        const unsigned what = rest[0] % 8;
        const BytesView frame = rest.subspan(2, std::min<size_t>(rest[1], rest.size() - 2));
        const uint64_t value = frame.empty() ? 0 : frame[0];
        switch (what) {
            case 0:
                service.await_fresh(now_ms + value, [&answered](bool) { ++answered; }, now_ms);
                ++waiting;
                break;
            case 1:
                service.on_request(value, frame);
                break;
            case 2:
                service.on_response(value, frame, now_ms);
                break;
            case 3:
                service.on_response(port.lead.leader, port.sent, now_ms);
                break;
            case 4: {
                const raft::ReadState read{.id = port.asked.empty() ? value : port.asked.back(),
                                           .ok = value % 2 == 0,
                                           .index = value};
                service.on_reads({&read, 1}, now_ms);
                break;
            }
            case 5:
                service.on_applied(value);
                break;
            case 6:
                port.lead.role = value % 2 == 0 ? raft::Role::leader : raft::Role::follower;
                port.lead.leader = value % 4;
                break;
            default:
                now_ms += value;
                service.run(now_ms);
        }
        rest = rest.subspan(2 + frame.size());
    }
    service.stop();
    ASSERT(answered == waiting);
    return 0;
}
