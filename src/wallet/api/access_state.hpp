// The settings and the shared state of logins, rate limits and chat commands.
#pragma once

#include <wallet/accounts/logins.hpp>
#include <wallet/api/task_pool.hpp>
#include <wallet/users/rejections.hpp>
#include <wallet/users/users.hpp>

#include <map>
#include <unordered_map>

namespace otento::api {

/// The operator's settings for who may use the wallet, and how much.
struct AccessSettings {
    accounts::LoginPolicy login{};
    /// The number of requests per second that one user may send to one instance. 0 means no limit.
    uint32_t rate_limit = 1'000;
    /// If it is not empty, delayed chat replies go only to URLs below this one instead of Slack's.
    std::string chat_url{};
    /// "show" or "hide": whether employees see their colleagues' ledger addresses. Server::open()
    /// replaces an empty value with the database's default.
    std::string colleague_addresses{};

    [[nodiscard]] bool shows_addresses() const { return colleague_addresses == "show"; }
};
/// Normalizes the addresses and domains that the operator typed, or says which setting is invalid.
[[nodiscard]] Result<AccessSettings, std::string> check_access_settings(AccessSettings settings);

/// Limits the request rate of each user, and allows a burst of ten seconds' worth. Thread-safe.
class RateLimiter {
  public:
    /// Counts a request at the monotonic time `now_ns`. Returns false if it exceeds the limit.
    [[nodiscard]] bool admit(const std::string& user_id, uint32_t per_second, uint64_t now_ns);

  private:
    /// For each user, the time at which their requests so far would have ended at the allowed rate.
    Guarded<std::unordered_map<std::string, uint64_t>> busy_until_ns_;
    /// The number of entries above which idle ones are removed. The same lock guards it.
    size_t prune_size_ = 10'000;
};

/// The rejections for one reason and one user that are not in the database yet.
struct UnloggedRejections {
    int64_t count = 0;
    uint64_t logged_ms = 0;  ///< The time of the last write to the database.
};

/// Thread-safe.
struct AccessState {
    RateLimiter rate_limiter;
    Guarded<std::map<std::pair<users::RejectionReason, std::string>, UnloggedRejections>>
        rejections;

    TaskPool logins{{.threads_max = 32, .waiting_max = 512}};
    /// Serves requests with a provider's token, whose verification may have to fetch keys.
    TaskPool provider_requests{{.threads_max = 8}};
    TaskPool ledger_reads{{.threads_max = 8, .waiting_max = 16'384}};
    TaskPool chat_commands{{.threads_max = 16, .waiting_max = 256}};
    /// Responds to chat commands that are not finished in time. Its tasks do no other work.
    TaskPool chat_deadlines{{}};
    TaskPool chat_replies{{.threads_max = 4}};

    /// Ends all threads. Call it before destroying the HTTP server, to which they respond.
    void stop();
};

}  // namespace otento::api
