// Sends JSON-RPC requests to a node and receives its responses, one at a time, over HTTP(S) or the
// node's IPC socket.
#pragma once

#include <common/base/result.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace otento::client {

enum class TransportError {
    bad_endpoint,  ///< The endpoint is not a supported URL or path.
    unreachable,   ///< No connection to the endpoint could be opened.
    refused,       ///< The server responded with an HTTP status other than 200.
    timed_out,
    broken,       ///< The connection failed during the call, or the response is not JSON-RPC.
    too_large,    ///< The response exceeds TransportOptions::response_bytes_max.
    interrupted,  ///< TransportOptions::interrupted cancelled the call.
};
[[nodiscard]] std::string_view to_string(TransportError error) noexcept;

struct TransportFailure {
    TransportError error = TransportError::broken;
    std::string detail = {};  ///< Error message for the user, which names the endpoint.
};

struct TransportOptions {
    uint32_t connect_timeout_ms = 5'000;
    /// Time limit for one call. It is long because tracing calls are slow.
    uint32_t timeout_ms = 60'000;
    size_t response_bytes_max = size_t{256} << 20;
    /// Called at least once a second, and after each signal, while the transport waits for a
    /// response. Returning true cancels the call. If it is empty, calls are never cancelled.
    std::function<bool()> interrupted = {};
    /// Bearer token that authenticates HTTP requests. Empty sends none.
    std::string bearer = {};
    /// If true, a node with session guarantees responds from its own chain without asking the
    /// cluster, so that it can be read even after the cluster has lost its majority.
    bool accepts_stale = false;
};

/// A JSON-RPC connection to one node. After a failure, the next call reconnects. Not thread-safe.
class Transport {
  public:
    virtual ~Transport() = default;
    Transport() = default;
    Transport(const Transport&) = delete;
    Transport& operator=(const Transport&) = delete;

    /// Sends a JSON-RPC request or batch and returns the response text. `text` must not be a
    /// notification, because a notification gets no response.
    [[nodiscard]] virtual Result<std::string, TransportFailure> exchange(std::string_view text) = 0;
    [[nodiscard]] virtual const std::string& endpoint() const noexcept = 0;
};

/// Returns a transport for `endpoint`: HOST:PORT, an http or https URL, an IPC socket, or a data
/// directory that contains one. Accepts geth's prefixes "ipc:" and "rpc:". The transport connects
/// on its first call.
[[nodiscard]] Result<std::unique_ptr<Transport>, TransportFailure> open_transport(
    const std::string& endpoint, const TransportOptions& options = {});

// These create a transport of a specific kind. open_transport chooses between them.
[[nodiscard]] std::unique_ptr<Transport> make_http_transport(std::string url,
                                                             const TransportOptions& options);
[[nodiscard]] std::unique_ptr<Transport> make_ipc_transport(std::string path,
                                                            const TransportOptions& options);

}  // namespace otento::client
