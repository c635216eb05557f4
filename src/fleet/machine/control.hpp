// The control API of a fleet's host process: JSON-RPC over the socket fleet.sock in the fleet's
// directory.
#pragma once

#include <common/base/error_code.hpp>
#include <common/base/inbox.hpp>
#include <common/base/result.hpp>

#include <functional>
#include <memory>
#include <string>

namespace otento::machine {

/// The names of the load balancer and the wallet in the `failures` list of the fleet's status. They
/// contain a space, so no node can have the same name.
inline constexpr const char* BALANCER_NAME = "the balancer";
inline constexpr const char* WALLET_NAME = "the wallet";
inline constexpr const char* PUBLISHER_NAME = "the publisher";

/// Describes why a control request failed.
struct ControlError {
    ErrorCode code{};       ///< Stable code for programs, from error_codes.hpp.
    std::string message{};  ///< Explanation for users. Its wording may change.
};

/// The result of a control request as JSON text, or its error.
using ControlResponse = Result<std::string, ControlError>;

/// A call to the control API, queued for the main thread of the fleet's host process.
struct ControlRequest {
    std::string method{};
    /// First parameter of the call to the fleet's control API. Empty if there is none.
    std::string argument{};
    /// Sends the response to the caller. Call it once, from any thread.
    std::function<void(ControlResponse)> respond{};
    /// Second parameter of the call to the fleet's control API. Empty if there is none.
    std::string option{};
};

class Control {
  public:
    /// Listens on fleet.sock in `folder` and queues each call in `requests`, until the returned
    /// object is destroyed.
    [[nodiscard]] static Result<std::unique_ptr<Control>, std::string> open(
        const std::string& folder, Inbox<ControlRequest>& requests);
    virtual ~Control() = default;
};

[[nodiscard]] std::string socket_of(const std::string& folder);

}  // namespace otento::machine
