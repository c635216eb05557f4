// Options of the subcommands that publish checkpoints, and that check histories and proofs.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace otento::config {

/// attest_flags.cpp has the help text of each.
struct AttestOptions {
    // archive, attest key and attest policy
    std::string publisher_policy;  ///< Path of the publisher's policy; empty publishes nothing.
    std::string log_key;
    uint32_t interval_ms = 10'000;
    uint32_t timeout_ms = 5'000;
    std::string metrics_host;
    uint16_t metrics_port = 0;  ///< 0 serves no metrics.
    std::optional<bool> deliver;
    std::optional<uint64_t> generation;
    std::vector<std::string> witnesses;
    std::optional<uint64_t> witness_quorum;

    // archive verify, restore, follow, audit and verify
    std::string policy;  ///< Path of the verifier's policy; empty checks no checkpoint.
    std::string checkpoint;
    std::vector<std::string> since;
    std::string save_to;
    std::optional<uint64_t> max_age_s;
    bool discard_attested = false;
    std::string proof_file;

    // proof
    std::string transaction;
    std::string account;
    std::string token;
    std::optional<uint64_t> mapping_slot;
    std::optional<uint64_t> block;
};

}  // namespace otento::config
