#include "transfers.hpp"

#include <common/base/hex.hpp>
#include <common/crypto/secp256k1.hpp>
#include <ledger/types/transaction.hpp>

#include <arpa/inet.h>
#include <fmt/core.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <regex>
#include <sstream>
#include <thread>

namespace otento::load {

Target parse_url(const std::string& url) {
    static const std::regex pattern(R"(http://([0-9.]+):([0-9]+)/?)");
    std::smatch match;
    if (!std::regex_match(url, match, pattern)) {
        fmt::print(stderr, "error: {} is not of the form http://IP:PORT\n", url);
        std::exit(2);
    }
    Target target;
    target.host = match[1].str() + ":" + match[2].str();
    target.address.sin_family = AF_INET;
    target.address.sin_port = htons(static_cast<uint16_t>(std::stoi(match[2].str())));
    inet_pton(AF_INET, match[1].str().c_str(), &target.address.sin_addr);
    return target;
}

int connect_to(const Target& target) {
    const int out = socket(AF_INET, SOCK_STREAM, 0);
    if (connect(out, reinterpret_cast<const sockaddr*>(&target.address), sizeof target.address) !=
        0) {
        fmt::print(stderr, "error: cannot connect to {}\n", target.host);
        ::close(out);
        return -1;
    }
    const int one = 1;
    setsockopt(out, IPPROTO_TCP, TCP_NODELAY, &one, sizeof one);
    return out;
}

std::vector<Hash> read_keys(const std::string& path, size_t count) {
    std::ifstream in(path);
    std::stringstream content;
    content << in.rdbuf();
    const std::string text = content.str();
    static const std::regex pattern(R"re("privateKey":\s*"0x([0-9a-f]{64})")re");
    std::vector<Hash> keys;
    for (auto it = std::sregex_iterator(text.begin(), text.end(), pattern);
         it != std::sregex_iterator(); ++it) {
        keys.push_back(*fixed_from_hex<32>((*it)[1].str()));
    }
    keys.resize(std::min<size_t>(keys.size(), count));
    if (keys.empty()) {
        fmt::print(stderr, "error: no private keys in {}\n", path);
        std::exit(2);
    }
    return keys;
}

namespace {

/// Returns the calldata of an ERC-20 transfer(address,uint256).
Bytes transfer_call(const Address& to, uint64_t amount) {
    Bytes out = *from_hex("a9059cbb");
    append(out, Hash::right_aligned(to));
    append(out, uint256{amount}.to_be());
    return out;
}

/// Returns the addresses of --recipient-accounts, or nothing if that flag is not given.
std::vector<Address> listed_recipients(const Options& options) {
    std::vector<Address> out;
    if (!options.recipient_accounts.empty()) {
        for (const Hash& key : read_keys(options.recipient_accounts, SIZE_MAX)) {
            out.push_back(crypto::address_of(*crypto::public_key(key)));
        }
    }
    return out;
}

}  // namespace

std::vector<std::string> sign_all(const Options& options, const std::vector<Hash>& keys) {
    std::vector<std::string> out(options.count);
    const auto token = options.token.empty() ? std::nullopt : fixed_from_hex<20>(options.token);
    const std::vector<Address> listed = listed_recipients(options);
    const auto sign_range = [&](size_t first, size_t step) {
        for (size_t i = first; i < out.size(); i += step) {
            types::Transaction tx;
            tx.chain_id = options.chain_id;
            tx.nonce = options.first_nonce + i / keys.size();
            const Address to = listed.empty()
                                   ? uint256{0x100000 + i % options.recipients}.to_address()
                                   : listed[i % listed.size()];
            tx.to = token ? *token : to;
            tx.gas_limit = token ? 100'000 : 21'000;
            tx.value = token ? 0 : options.amount;
            if (token) {
                tx.data = transfer_call(to, options.amount);
            }
            types::sign(tx, keys[i % keys.size()]);
            out[i] = to_hex0x(types::encode_transaction(tx));
        }
    };
    std::thread second([&] { sign_range(1, 2); });
    sign_range(0, 2);
    second.join();
    return out;
}

std::string http_request(const Target& target, const std::string& body) {
    return fmt::format(
        "POST / HTTP/1.1\r\nHost: {}\r\nContent-Type: application/json\r\nContent-Length: "
        "{}\r\n\r\n{}",
        target.host, body.size(), body);
}

}  // namespace otento::load
