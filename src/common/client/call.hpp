// JSON-RPC 2.0 calls and batches over a Transport: builds the requests and reads the responses.
#pragma once

#include <common/client/transport.hpp>
#include <common/jsonrpc/error.hpp>
#include <common/jsonrpc/json.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::client {

/// Why a call has no result.
struct CallError {
    enum class Kind {
        transport,  ///< No response arrived; `transport` says why.
        malformed,  ///< The response is not JSON.
        too_large,  ///< The response exceeds the ParseLimits.
        no_result,  ///< The response has neither a result nor an error for the call.
        rejected,   ///< The server returned a JSON-RPC error.
    };
    Kind kind = Kind::transport;
    /// Error message for the user. It names the endpoint unless responded() is true.
    std::string message = {};
    std::optional<TransportError> transport = {};
    int code = 0;  ///< A rejection's `error.code`, such as jsonrpc::METHOD_NOT_FOUND; else 0.
    std::string stable_code = {};  ///< A rejection's `error.data.code`, if it has one.

    /// Returns true if the server sent valid JSON within the limits.
    [[nodiscard]] bool responded() const noexcept {
        return kind == Kind::no_result || kind == Kind::rejected;
    }
};

/// The response to a call that succeeded.
struct Response {
    jsonrpc::Document document;
    [[nodiscard]] jsonrpc::Value result() const { return *document.root().find("result"); }
};

/// Calls `method` and waits for its response.
/// @param params  JSON values separated by commas, without brackets. A jsonrpc::Writer produces
///                this form when it is given several values in a row.
[[nodiscard]] Result<Response, CallError> call(Transport& transport, std::string_view method,
                                               std::string_view params = {},
                                               const jsonrpc::ParseLimits& limits = {});

/// Calls that are sent together. It can be sent more than once, for example to another node.
class Batch {
  public:
    /// Appends a call, whose index is the size() before it. `params` is as for call().
    Batch& add(std::string_view method, std::string_view params = {});

    [[nodiscard]] size_t size() const noexcept { return size_; }
    [[nodiscard]] std::string_view text() const noexcept { return text_; }

  private:
    std::string text_ = "[]";
    size_t size_ = 0;
};

/// The responses to a batch, by the index of their call. The server may send them in any order.
class BatchResponse {
  public:
    /// Reads the response to a batch of `size` calls, whose IDs count from 1.
    BatchResponse(jsonrpc::Document document, size_t size);

    /// Returns the result of a call, which lives as long as this object, or the call's error.
    [[nodiscard]] Result<jsonrpc::Value, CallError> result(size_t index) const;

  private:
    jsonrpc::Document document_;
    std::vector<std::optional<jsonrpc::Value>> responses_;
};

/// Sends `calls`, which must not be empty, and waits for the response. Fails if none arrives or if
/// the server rejects the batch as a whole.
[[nodiscard]] Result<BatchResponse, CallError> batch(Transport& transport, const Batch& calls,
                                                     const jsonrpc::ParseLimits& limits = {});

}  // namespace otento::client
