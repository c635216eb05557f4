#include <wallet/api/access_state.hpp>

#include <common/base/clock.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::api {

Result<AccessSettings, std::string> check_access_settings(AccessSettings settings) {
    for (std::string& typed : settings.login.first_admins) {
        std::string email = users::normalize_email(typed);
        if (email.empty()) {
            return Err(fmt::format("invalid --first-admins: '{}' is not an email address", typed));
        }
        typed = std::move(email);
    }
    for (std::string& typed : settings.login.domains) {
        const std::string email =
            users::normalize_email((typed.starts_with('@') ? "a" : "a@") + typed);
        if (email.empty() || email.find_first_of("*/:") != std::string::npos) {
            return Err(fmt::format(
                "invalid --login-domains: '{}' is not a domain such as example.com", typed));
        }
        typed = email.substr(2);
    }
    if (const std::string& mode = settings.colleague_addresses;
        !mode.empty() && mode != "show" && mode != "hide") {
        return Err(fmt::format("invalid --colleague-addresses: '{}' is not show or hide", mode));
    }
    std::string& url = settings.chat_url;
    if (!url.empty() && !url.starts_with("https://") && !url.starts_with("http://")) {
        return Err(fmt::format("invalid --chat-url: '{}' is not an HTTP or HTTPS URL", url));
    }
    // Without the slash, another host or port could start with the same text.
    if (!url.empty() && !url.ends_with('/')) {
        url.push_back('/');
    }
    return settings;
}

bool RateLimiter::admit(const std::string& user_id, uint32_t per_second, uint64_t now_ns) {
    constexpr uint64_t BURST_NS = 10 * NS_PER_SECOND;
    return per_second == 0 || busy_until_ns_.with([&](auto& users) {
        if (users.size() > prune_size_) {
            std::erase_if(users, [&](const auto& user) { return user.second < now_ns; });
            prune_size_ = std::max(prune_size_, 2 * users.size());
        }
        uint64_t& busy_until_ns = users[user_id];
        const uint64_t end_ns = std::max(busy_until_ns, now_ns) + NS_PER_SECOND / per_second;
        if (end_ns > now_ns + BURST_NS) {
            return false;
        }
        busy_until_ns = end_ns;
        return true;
    });
}

void AccessState::stop() {
    for (TaskPool* pool : {&logins, &provider_requests, &ledger_reads, &chat_commands,
                           &chat_deadlines, &chat_replies}) {
        pool->stop();
    }
}

}  // namespace otento::api
