// What a fleet's host is told and asked while it runs: JSON-RPC at the socket fleet.sock in its
// folder.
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

/// Describes why a control request failed.
struct ControlError {
    ErrorCode code{};       ///< Stable code for programs, from error_codes.hpp.
    std::string message{};  ///< Explanation for users. Its wording may change.
};

/// The result of a control request as JSON text, or its error.
using ControlResponse = Result<std::string, ControlError>;

/// What came in; `answer` may be called from any thread, once.
struct ControlRequest {
    std::string method{};
    std::string argument{};                          ///< The first parameter.
    std::function<void(ControlResponse)> respond{};  ///< JSON, or what is wrong.
    std::string option{};                            ///< The second parameter.
};

class Control {
  public:
    /// @param orders  Gets what comes in.
    [[nodiscard]] static Result<std::unique_ptr<Control>, std::string> open(
        const std::string& folder, Inbox<ControlRequest>& requests);
    virtual ~Control() = default;
};

[[nodiscard]] std::string socket_of(const std::string& folder);

}  // namespace otento::machine
