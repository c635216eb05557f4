#include <server/backend/displayed_time.hpp>

#include <cluster/consensus/seal.hpp>

namespace otento::backend {

jsonrpc::BlockTime displayed_time(const types::Header& header, const types::ChainConfig& config,
                                  bool seconds) {
    if (const auto seal = consensus::read_seal(header)) {
        return {.timestamp = header.timestamp, .nanos = seal->timestamp_ns};
    }
    const uint64_t units = config.time_units_at(header.number);
    if (!seconds || units == 1) {
        return {.timestamp = header.timestamp};
    }
    return {.timestamp = header.timestamp / units, .nanos = header.timestamp};
}

}  // namespace otento::backend
