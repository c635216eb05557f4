// An etcd over its JSON gateway (etcd 3.4 and later, "gRPC gateway" in its documents).
#pragma once

#include <cluster/etcd/order.hpp>
#include <common/jsonrpc/json.hpp>

#include <atomic>
#include <functional>
#include <memory>

namespace otento::etcd {

struct Failure {
    enum Kind {
        unreachable,  ///< Nobody has answered: what was asked for may have been done or not.
        refused,
        no_space,       ///< etcd's own limit is reached: its NOSPACE alarm.
        too_large,      ///< For a request.
        lease_expired,  ///< It has run out.
    };
    Kind kind = unreachable;
    std::string text{};  ///< A sentence that names the server.
};

/// One thread.
class Client {
  public:
    /// @param stopping  True ends what is under way. Outlives the client.
    Client(Access access, const std::atomic<bool>& stopping);
    Client(const Client&) = delete;
    Client& operator=(const Client&) = delete;
    ~Client();

    /// @param path  "/v3/kv/range"
    [[nodiscard]] Result<jsonrpc::Document, Failure> call(const std::string& path,
                                                          const std::string& body);
    /// Hears what comes until `hear` gives false, or nothing more does.
    [[nodiscard]] Failure listen(const std::string& path, const std::string& body,
                                 const std::function<bool(std::string line)>& hear);

  private:
    class Exchange;
    [[nodiscard]] Result<void, Failure> log_in();

    Access access_;
    const std::atomic<bool>* stopping_;
    std::unique_ptr<Exchange> exchange_;
    size_t current_ = 0;  ///< Endpoint that answered last.
    std::string token_;
};

/// What the gateway says went wrong.
[[nodiscard]] Failure read_failure(const std::string& server, const std::string& body);

}  // namespace otento::etcd
