// Transfers that are signed before anything is measured, and the requests that carry them.
#pragma once

#include <common/base/bytes.hpp>

#include <netinet/in.h>

#include <string>
#include <vector>

namespace otento::load {

struct Options {
    std::vector<std::string> rpc;
    std::string accounts;
    std::string token;
    uint64_t chain_id = 1337;
    unsigned count = 10'000;
    unsigned connections = 32;
    unsigned senders = 20;
    unsigned recipients = 1000;
    unsigned batch = 1;
    double rate = 0;
    double seconds = 0;
    bool retry = false;
    bool receipts = false;
    uint64_t first_nonce = 0;
};

struct Target {
    sockaddr_in address{};
    std::string host;
};

/// Ends the program where it is none, as all of these do.
[[nodiscard]] Target parse_url(const std::string& url);
/// A blocking socket that sends at once; -1 if nobody answers, which it says.
[[nodiscard]] int connect_to(const Target& target);
[[nodiscard]] std::vector<Hash> read_keys(const Options& options);
/// In hex, sender by sender in turn, nonces ascending.
[[nodiscard]] std::vector<std::string> sign_all(const Options& options,
                                                const std::vector<Hash>& keys);
[[nodiscard]] std::string http_request(const Target& target, const std::string& body);

}  // namespace otento::load
