// Feeds arbitrary bytes to the wallet's parsers of chat commands, names, email addresses and
// messages.
#include <common/base/assert.hpp>
#include <wallet/chat/slack_text.hpp>
#include <wallet/users/user_text.hpp>

#include <cstdint>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    const std::string text(reinterpret_cast<const char*>(data), size);
    static_cast<void>(chat::parse_chat_command(text));
    ASSERT(chat::decode_slack_text(chat::escape_slack_text(text)) == text);
    const std::string email = users::normalize_email(text);
    ASSERT(users::normalize_email(email) == email);
    const std::string form = users::search_form(text);
    ASSERT(users::valid_prefix(form, form.size()) == form);
    if (users::valid_prefix(text, size).size() == size) {
        const std::string japanese = Message::from_stored(text).in({"ja"});
        ASSERT(users::valid_prefix(japanese, japanese.size()) == japanese);
    }
    return 0;
}
