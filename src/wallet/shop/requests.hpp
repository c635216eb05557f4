// Payment requests, which a user shares as a link or QR code. All attempts to pay a single-use
// request have one reference, whoever makes them, so the contract executes at most one.
#pragma once

#include <wallet/shop/paging.hpp>

namespace otento::shop {

/// The most open requests that one user may have.
inline constexpr int64_t OPEN_REQUESTS_MAX = 100;

enum class RequestStatus { open, paid, canceled };
/// Returns the name of a status, as it is shown in the API.
[[nodiscard]] std::string_view to_string(RequestStatus status) noexcept;

/// What a user asks for.
struct RequestTerms {
    uint256 amount{};
    std::string note{};
    std::string payer_id{};  ///< Empty if any user who has the link may pay.
    bool reusable = false;   ///< True if the request stays open after a payment.

    bool operator==(const RequestTerms&) const = default;
};

/// A stored payment request.
struct CoinRequest {
    Position position{};
    User recipient{};
    RequestTerms terms{};
    std::optional<User> payer{};  ///< The named payer, or the account into which they were merged.
    /// A request whose recipient is disabled counts as canceled.
    RequestStatus status = RequestStatus::open;
    bool paying = false;    ///< True while a payment of a single-use request is pending.
    bool reversed = false;  ///< True if an administrator has reversed its payment.
    int64_t times_paid = 0;
    int64_t attempts = 0;  ///< The number of payments that were created for a single-use request.
    /// The address that paid a single-use request, if a database restore has lost that payment.
    std::optional<Address> lost_payer{};
};

/// Creates a request and notifies its payer. With the same non-empty idempotency key, it returns
/// the same request.
[[nodiscard]] Outcome<CoinRequest> create_request(const Services& services, const User& recipient,
                                                  const RequestTerms& terms,
                                                  const std::string& idempotency_key);
/// Returns a request. Fails with PAYMENT_REQUEST_NOT_FOUND if `viewer` may not see it.
[[nodiscard]] Outcome<CoinRequest> read_request(const Services& services, const User& viewer,
                                                const std::string& id);

enum class RequestRole { recipient, payer };
/// Returns a page of the requests that a user has made, or that name the user, newest first.
[[nodiscard]] Outcome<Page<CoinRequest>> list_requests(const Services& services, const User& user,
                                                       RequestRole role, const PageQuery& query);

/// Creates the transfer for a request. Repeating the idempotency key returns the same transfer.
[[nodiscard]] Outcome<Payment> pay_request(const Services& services, const Spending& spending,
                                           const std::string& id);
/// Cancels a request for its recipient or its named payer. Repeating it changes nothing.
[[nodiscard]] Outcome<CoinRequest> cancel_request(const Services& services, const User& caller,
                                                  const std::string& id);

}  // namespace otento::shop
