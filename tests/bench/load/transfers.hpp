// Signs transfers before a measurement starts, and builds the HTTP requests that carry them.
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
    /// A second accounts file. If set, the transfers go to its accounts, in turn.
    std::string recipient_accounts;
    uint64_t amount = 1;  ///< Wei or token units per transfer.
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

/// Parses http://IP:PORT. Exits the program if the URL has another form.
[[nodiscard]] Target parse_url(const std::string& url);
/// Returns a blocking socket with TCP_NODELAY. Prints an error and returns -1 on failure.
[[nodiscard]] int connect_to(const Target& target);
/// Returns the first `count` private keys of an accounts file. Exits the program if it has none.
[[nodiscard]] std::vector<Hash> read_keys(const std::string& path, size_t count);
/// Returns the signed transfers in hex. The senders take turns, and their nonces ascend.
[[nodiscard]] std::vector<std::string> sign_all(const Options& options,
                                                const std::vector<Hash>& keys);
[[nodiscard]] std::string http_request(const Target& target, const std::string& body);

}  // namespace otento::load
