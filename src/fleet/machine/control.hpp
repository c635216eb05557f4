// What a fleet's host is told and asked while it runs: JSON-RPC at the socket fleet.sock in its
// folder.
#pragma once

#include <common/base/inbox.hpp>
#include <common/base/result.hpp>

#include <functional>
#include <memory>
#include <string>

namespace otento::machine {

/// What came in; `answer` may be called from any thread, once.
struct ControlRequest {
    std::string method{};
    std::string argument{};                                           ///< The first parameter.
    std::function<void(Result<std::string, std::string>)> respond{};  ///< JSON, or what is wrong.
    std::string option{};                                             ///< The second parameter.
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
