// A client for etcd's JSON API (the "gRPC gateway" of etcd 3.4 and later).
#pragma once

#include <cluster/etcd/order.hpp>
#include <common/jsonrpc/json.hpp>

#include <atomic>
#include <functional>
#include <memory>

namespace otento::etcd {

/// The reason why a request to etcd failed.
struct Failure {
    enum Kind {
        unreachable,  ///< No server responded. The request may or may not have been executed.
        refused,
        no_space,       ///< etcd has reached its storage quota and raised its NOSPACE alarm.
        too_large,      ///< The request exceeds etcd's size limit.
        lease_expired,  ///< The lease that the request refers to has expired.
    };
    Kind kind = unreachable;
    std::string text{};  ///< The error message, which names the server.
};

/// Sends requests to etcd, trying the endpoints in turn and logging in when needed. Not
/// thread-safe.
class Client {
  public:
    /// @param stopping  Setting it to true aborts the request in progress. It must outlive the
    ///     client.
    Client(Access access, const std::atomic<bool>& stopping);
    Client(const Client&) = delete;
    Client& operator=(const Client&) = delete;
    ~Client();

    /// Posts the JSON `body` to `path`, for example "/v3/kv/range", and returns the parsed
    /// response.
    [[nodiscard]] Result<jsonrpc::Document, Failure> call(const std::string& path,
                                                          const std::string& body);
    /// Posts a streaming request and passes each line of the response to the callback, until the
    /// callback returns false or the stream ends. Returns why it ended.
    [[nodiscard]] Failure listen(const std::string& path, const std::string& body,
                                 const std::function<bool(std::string line)>& hear);

  private:
    class Exchange;
    [[nodiscard]] Result<void, Failure> log_in();

    Access access_;
    const std::atomic<bool>* stopping_;
    std::unique_ptr<Exchange> exchange_;
    size_t current_ = 0;  ///< Index of the endpoint that responded last.
    std::string token_;
};

/// Converts the body of an error response from `server` into a Failure.
[[nodiscard]] Failure read_failure(const std::string& server, const std::string& body);

}  // namespace otento::etcd
