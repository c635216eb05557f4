// The wallet's HTTP server, which serves the API and the web pages and runs the payment engine.
#pragma once

#include <wallet/api/context.hpp>

#include <memory>

namespace otento::api {

/// A running wallet server. It accepts requests from open() until it is destroyed.
class Server {
  public:
    /// Prepares the database and starts listening on `address`, given as HOST:PORT. In demo mode
    /// the host must be a loopback address.
    [[nodiscard]] static Result<std::unique_ptr<Server>, std::string> open(
        const std::string& address, const Settings& settings);
    virtual ~Server() = default;

    /// Runs the payment engine (payment_engine.hpp) until `stop_requested` returns true. Calls
    /// `log` when an error first occurs, changes or clears.
    virtual void run(const std::function<bool()>& stop_requested,
                     const std::function<void(std::string_view)>& log) = 0;
};

}  // namespace otento::api
