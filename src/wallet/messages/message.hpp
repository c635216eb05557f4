// A text for users, which stays an ID with named arguments until it is shown in some language.
#pragma once

#include <wallet/messages/language.hpp>

#include <fmt/core.h>

#include <concepts>
#include <iosfwd>
#include <string>
#include <utility>
#include <vector>

namespace otento::inline messages {

/// The functions in ids.hpp create the catalog's messages. Any other text converts to a message
/// that is the same in every language, as names and the errors of other programs are.
class Message {
  public:
    struct Argument;

    // These are defined in message.cpp, because Argument is incomplete here.
    Message();
    Message(std::string text);
    Message(std::string_view text) : Message(std::string(text)) {}
    Message(const char* text) : Message(std::string(text)) {}
    Message(std::integral auto number) : Message(std::to_string(number)) {}
    Message(std::string id, std::vector<Argument> arguments);
    Message(const Message& other);
    Message(Message&& other) noexcept;
    Message& operator=(Message other) noexcept;
    ~Message();

    [[nodiscard]] bool empty() const noexcept { return text_.empty(); }
    /// Returns the text in a language, or in English if that language's catalog lacks it.
    [[nodiscard]] std::string in(Language language) const;
    [[nodiscard]] std::string english() const { return in({}); }
    /// Returns each different translation, for a reader whose language is unknown.
    [[nodiscard]] std::string in_all_languages(std::string_view separator) const;

    /// Returns the form for a database column or another process. It is empty if the message is.
    [[nodiscard]] std::string stored() const;
    /// Reads that form, or the English sentence that an earlier release has stored in its place.
    [[nodiscard]] static Message from_stored(std::string text);

    friend bool operator==(const Message& a, const Message& b) {
        return a.english() == b.english();
    }

    /// Writes the English text. The template spares this header the include of <ostream>.
    template <typename Traits>
    friend std::basic_ostream<char, Traits>& operator<<(std::basic_ostream<char, Traits>& out,
                                                        const std::same_as<Message> auto& message) {
        return out << message.english();
    }

  private:
    friend struct MessageCodec;
    enum class Kind { literal, catalog, stored_english };

    Kind kind_ = Kind::literal;
    std::string text_;  ///< The ID, if the message is the catalog's.
    std::vector<Argument> arguments_;
};

struct Message::Argument {
    std::string name;
    Message value;
};

/// Returns the message PREFIX_VALUE, which names a state or a type, or an empty one for no value.
[[nodiscard]] Message label(std::string_view prefix, std::string_view value,
                            std::vector<Message::Argument> arguments = {});

}  // namespace otento::inline messages

/// Logs and the command line are in English.
template <>
struct fmt::formatter<otento::Message> : formatter<string_view> {
    auto format(const otento::Message& message, format_context& context) const {
        return formatter<string_view>::format(message.english(), context);
    }
};
