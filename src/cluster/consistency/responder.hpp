// Responds to members' requests from this node's pool, backup copies and filter table.
#pragma once

#include <cluster/consistency/port.hpp>

namespace otento::consistency {

/// One thread owns this object.
class Responder {
  public:
    /// The limit on the transactions in one response. Transactions beyond it are left out.
    static constexpr size_t TRANSACTION_BYTES_MAX = size_t{4} << 20;

    /// @param reply  Delivers a response to the member that sent the request.
    Responder(Port& port, FilterTable& filters, std::function<void(MemberId, Response)> reply)
        : port_(port), filters_(filters), reply_(std::move(reply)) {}

    /// Responds at once, unless the request needs this node's backup copies.
    void on_request(MemberId from, Request request);
    /// Fetches the backup copies for the requests that need them. Call it after every batch of
    /// inputs.
    void run();

  private:
    struct Parked {
        MemberId from = 0;
        Request request;
    };

    [[nodiscard]] Response respond(const Request& request,
                                   std::span<const types::RecoveredPtr> copies);

    Port& port_;
    FilterTable& filters_;
    const std::function<void(MemberId, Response)> reply_;
    std::vector<Parked> parked_;  ///< Requests that wait for the next fetch of the backup copies.
    bool is_fetching_ = false;
};

}  // namespace otento::consistency
