#include <wallet/messages/catalog.hpp>

#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>

#include <algorithm>

namespace otento::inline messages {
namespace {

constexpr std::string_view STORED_PREFIX = R"({"message":)";
/// A list of problems nests one message for each of them.
constexpr jsonrpc::ParseLimits STORED_LIMITS{.depth_max = 256};

std::optional<std::string_view> find_text(const Catalog& catalog, std::string_view id) {
    const auto found = std::ranges::lower_bound(catalog.entries, id, {}, &CatalogEntry::id);
    return found != catalog.entries.end() && found->id == id ? std::optional(found->text)
                                                             : std::nullopt;
}

}  // namespace

/// Converts a message to and from JSON: a string for literal text, or else [ID, arguments].
struct MessageCodec {
    static void write(jsonrpc::Writer& out, const Message& message) {
        if (message.kind_ == Message::Kind::stored_english) {
            write(out, recognize_stored_text(message.text_));
        } else if (message.kind_ == Message::Kind::literal) {
            out.string(message.text_);
        } else {
            out.begin_array().string(message.text_).begin_object();
            for (const auto& [name, value] : message.arguments_) {
                write(out.key(name), value);
            }
            out.end_object().end_array();
        }
    }

    static Message read(jsonrpc::Value value) {
        if (!value.is_array() || value.size() != 2) {
            return value.text();
        }
        auto part = value.begin();
        const std::string id((*part).text());
        const jsonrpc::Value named = *++part;
        std::vector<Message::Argument> arguments;
        for (auto next = named.begin(); named.is_object() && next != named.end(); ++next) {
            arguments.push_back({std::string(next.key()), read(*next)});
        }
        return {id, std::move(arguments)};
    }
};

std::vector<Language> languages() {
    std::vector<Language> out;
    for (const Catalog& catalog : catalogs()) {
        out.push_back({catalog.language});
    }
    return out;
}

std::string language_codes(std::string_view separator) {
    std::string out;
    for (const Catalog& catalog : catalogs()) {
        out.append(out.empty() ? "" : separator).append(catalog.language);
    }
    return out;
}

std::optional<Language> language_from(std::string_view code) {
    const auto found = std::ranges::find(catalogs(), code, &Catalog::language);
    return found == catalogs().end() ? std::nullopt : std::optional(Language{found->language});
}

Pattern::Pattern(std::string_view text) {
    for (size_t open = text.find('{'); open != std::string_view::npos; open = text.find('{')) {
        const size_t close = text.find('}', open);
        const bool is_message = text[close - 1] == '*';
        literals.push_back(text.substr(0, open));
        slots.push_back({text.substr(open + 1, close - open - (is_message ? 2 : 1)), is_message});
        text.remove_prefix(close + 1);
    }
    literals.push_back(text);
}

Message::Message() = default;
Message::Message(std::string text) : text_(std::move(text)) {}
Message::Message(const Message& other) = default;
Message::Message(Message&& other) noexcept = default;
Message::~Message() = default;

Message& Message::operator=(Message other) noexcept {
    kind_ = other.kind_;
    text_ = std::move(other.text_);
    arguments_ = std::move(other.arguments_);
    return *this;
}

Message::Message(std::string id, std::vector<Argument> arguments)
    : kind_(Kind::catalog), text_(std::move(id)), arguments_(std::move(arguments)) {}

std::string Message::in(Language language) const {
    if (kind_ != Kind::catalog) {
        const bool translates = kind_ == Kind::stored_english && language != Language{};
        return translates ? recognize_stored_text(text_).in(language) : text_;
    }
    const auto catalog = std::ranges::find(catalogs(), language.code, &Catalog::language);
    auto text = catalog == catalogs().end() ? std::nullopt : find_text(*catalog, text_);
    text = text ? text : find_text(catalogs().front(), text_);
    const Pattern pattern(text.value_or(""));
    std::string out(text ? pattern.literals[0] : text_);  // A later release may have stored it.
    for (size_t i = 0; i < pattern.slots.size(); ++i) {
        const auto argument = std::ranges::find(arguments_, pattern.slots[i].name, &Argument::name);
        out += argument == arguments_.end() ? "" : argument->value.in(language);
        out += pattern.literals[i + 1];
    }
    return out;
}

std::string Message::in_all_languages(std::string_view separator) const {
    std::string out = english();
    for (const Language language : languages()) {
        if (const std::string text = in(language); text != english()) {
            out.append(separator).append(text);
        }
    }
    return out;
}

Message label(std::string_view prefix, std::string_view value,
              std::vector<Message::Argument> arguments) {
    return value.empty() ? Message()
                         : Message(fmt::format("{}_{}", prefix, value), std::move(arguments));
}

std::string Message::stored() const {
    if (empty() || kind_ == Kind::stored_english) {
        return text_;
    }
    jsonrpc::Writer out;
    MessageCodec::write(out.begin_object().key("message"), *this);
    return out.end_object().take();
}

Message Message::from_stored(std::string text) {
    if (text.starts_with(STORED_PREFIX)) {
        if (const auto document = jsonrpc::parse(text, STORED_LIMITS)) {
            return MessageCodec::read(*document->root().find("message"));
        }
    }
    Message out(std::move(text));
    out.kind_ = Kind::stored_english;
    return out;
}

}  // namespace otento::inline messages
