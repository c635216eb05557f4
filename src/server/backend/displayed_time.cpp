#include <server/backend/displayed_time.hpp>

#include <cluster/consensus/seal.hpp>

namespace otento::backend {

eth_json::BlockTime displayed_time(const types::Header& header, const types::ChainConfig& config,
                                   bool seconds) {
    const uint64_t units = config.time_units_at(header.number);
    if (const auto seal = consensus::read_seal(header)) {
        return {.timestamp = header.timestamp / (seconds ? units : 1), .nanos = seal->timestamp_ns};
    }
    if (!seconds || units == 1) {
        return {.timestamp = header.timestamp};
    }
    return {.timestamp = header.timestamp / units, .nanos = header.timestamp};
}

}  // namespace otento::backend
