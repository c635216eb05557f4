// Serves the fleet's read-only status page to browsers.
#pragma once

#include <fleet/machine/control.hpp>

namespace otento::machine {

class PageServer {
  public:
    /// Serves the status page at `address` (HOST:PORT) until the returned object is destroyed. Each
    /// time a browser refreshes the data, a "fleet_page" call is queued in `requests`.
    [[nodiscard]] static Result<std::unique_ptr<PageServer>, std::string> open(
        const std::string& address, Inbox<ControlRequest>& requests);
    virtual ~PageServer() = default;
};

}  // namespace otento::machine
