// Feeds arbitrary bytes to the wallet's parsers of chat commands, names, email addresses and
// messages.
#include <common/base/assert.hpp>
#include <wallet/api/slack_text.hpp>
#include <wallet/payments/user_text.hpp>

#include <cstdint>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    const std::string text(reinterpret_cast<const char*>(data), size);
    static_cast<void>(api::parse_chat_command(text));
    ASSERT(api::decode_slack_text(api::escape_slack_text(text)) == text);
    const std::string email = payments::normalize_email(text);
    ASSERT(payments::normalize_email(email) == email);
    const std::string form = payments::search_form(text);
    ASSERT(payments::valid_prefix(form, form.size()) == form);
    static_cast<void>(translation::japanese_response(text));
    if (payments::valid_prefix(text, size).size() == size) {
        const std::string japanese = translation::to_japanese(text);
        ASSERT(payments::valid_prefix(japanese, japanese.size()) == japanese);
    }
    return 0;
}
