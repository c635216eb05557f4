// The wallet's server: its API, its pages, and the clerk beside them.
#pragma once

#include <wallet/api/context.hpp>

#include <memory>

namespace otento::api {

class Server {
  public:
    /// @param address  HOST:PORT. With a demo log-in it must be this machine's own.
    [[nodiscard]] static Result<std::unique_ptr<Server>, std::string> open(
        const std::string& address, const Settings& settings);
    virtual ~Server() = default;

    /// Until `stop_wanted`: does the clerk's work, and tells what goes wrong when that changes.
    virtual void run(const std::function<bool()>& stop_wanted,
                         const std::function<void(std::string_view)>& log) = 0;
};

}  // namespace otento::api
