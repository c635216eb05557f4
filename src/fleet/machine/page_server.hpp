// The fleet in a browser: a page of its own, which looks and changes nothing.
#pragma once

#include <fleet/machine/control.hpp>

namespace otento::machine {

class PageServer {
  public:
    /// @param address  HOST:PORT.
    /// @param orders   Gets "fleet_page" for each look.
    [[nodiscard]] static Result<std::unique_ptr<PageServer>, std::string> open(
        const std::string& address, Inbox<ControlRequest>& requests);
    virtual ~PageServer() = default;
};

}  // namespace otento::machine
