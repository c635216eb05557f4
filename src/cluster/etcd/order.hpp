// What --order says: where an etcd is, and below which key the ledger lies in it.
#pragma once

#include <common/base/result.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace otento::etcd {

/// How to reach an etcd, and who asks.
struct Access {
    std::vector<std::string> endpoints{};  ///< http://HOST:PORT or https://HOST:PORT
    std::string authorities{};             ///< PEM files, as etcdctl takes them; empty: none.
    std::string certificate{};
    std::string key{};
    std::string user{};  ///< Empty: nobody in particular.
    std::string password{};
};

struct Order {
    Access access{};
    std::string prefix{};  ///< Begins with a slash and ends without one.
};

/// "etcd://HOST:PORT,HOST:PORT/PREFIX"; "etcds://" where TLS proves the servers.
[[nodiscard]] Result<Order, std::string> parse_order(std::string_view text);

}  // namespace otento::etcd
