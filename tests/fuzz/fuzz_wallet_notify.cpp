// Feeds arbitrary bytes to the wallet's parsers of URLs, addresses and Slack users, and to its
// writer of email.
#include <common/base/assert.hpp>
#include <wallet/notify/addresses.hpp>
#include <wallet/notify/email.hpp>
#include <wallet/notify/slack_client.hpp>
#include <wallet/notify/transport.hpp>

#include <algorithm>
#include <cstdint>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    const std::string text(reinterpret_cast<const char*>(data), size);
    static_cast<void>(notify::parse_url(text));
    if (const auto address = notify::parse_ip_address(text)) {
        ASSERT(!notify::is_loopback(text) || !notify::is_public_address(*address));
    }
    if (const auto user = jsonrpc::parse(text)) {
        static_cast<void>(notify::verified_email(user->root(), "T1"));
    }
    const std::string email =
        notify::encode_email({.sender_name = text,
                              .from = "a@example.com",
                              .to = notify::is_deliverable_address(text) ? text : "b@example.com",
                              .sentence = text,
                              .quote = text});
    ASSERT(std::ranges::all_of(
        email, [](char c) { return (c >= ' ' && c < 0x7f) || c == '\r' || c == '\n'; }));
    ASSERT(!email.contains("\nBcc:"));
    return 0;
}
