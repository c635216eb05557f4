// Describes a request once. A request's type derives from Input and initializes each member with
// one of its functions. That parses a request, and yields the route's fields when it runs without
// one:
//
//     struct Pay : Input {
//         std::string to = required("to", "The recipient's user ID");
//     };
#pragma once

#include <common/base/uint256.hpp>
#include <common/net/http.hpp>
#include <wallet/messages/error.hpp>

#include <map>

namespace otento::api {

/// A query parameter of a GET, or a member of the body of a POST.
struct Field {
    /// A request may send any of the first three as a string. A list has strings, and `objects`
    /// has strings or objects.
    enum class Type { text, boolean, integer, list, objects };

    std::string name;
    std::string description;
    Type type = Type::text;
    bool required = false;
    std::string choices{};  ///< The allowed strings, separated by "|". Empty if any is allowed.
    uint64_t min = 0;
    uint64_t max = 0;

    [[nodiscard]] bool is_list() const { return type == Type::list || type == Type::objects; }
};

/// The fields that a client has sent, by name. Only a list has other than one value.
using FieldValues = std::map<std::string, std::vector<std::string>, std::less<>>;

/// The query parameter that every GET route accepts, and the header after its prefix "Otento-".
inline constexpr std::string_view LANGUAGE_PARAMETER = "language";

/// Reads a request's fields, and checks that they are known, complete and valid text.
/// @param is_form  True for a URL-encoded body, whose unknown fields are ignored.
[[nodiscard]] Outcome<FieldValues> read_fields(const net::HttpRequest& http,
                                               std::span<const Field> fields, bool is_form);

/// What the members of one Input share.
struct InputState {
    FieldValues values{};
    unsigned decimals = 0;
    std::vector<Field>* fields = nullptr;  ///< If set, receives each field's description.
    std::optional<Error> error{};          ///< Why the first invalid value is invalid.
};

/// Unless a function says otherwise, an empty string counts as an absent field.
struct Input {
    using Text = std::string_view;
    InputState* state;

    [[nodiscard]] std::string required(Text name, Text description) const;
    [[nodiscard]] std::string optional(Text name, Text description) const;
    /// Returns nothing only if the field is absent, so that an empty string can remove a value.
    [[nodiscard]] std::optional<std::string> change(Text name, Text description) const;
    /// @param choices  The allowed values, separated by "|".
    [[nodiscard]] std::string choice(Text name, Text description, Text choices,
                                     bool is_required = false) const;
    [[nodiscard]] uint256 amount(Text name, Text description) const;
    [[nodiscard]] std::optional<uint256> optional_amount(Text name, Text description,
                                                         bool is_required = false) const;
    [[nodiscard]] std::optional<bool> flag(Text name, Text description) const;
    [[nodiscard]] std::optional<uint64_t> number(Text name, Text description, uint64_t min,
                                                 uint64_t max) const;
    [[nodiscard]] std::vector<std::string> list(Text name, Text description) const;
    /// An element that is an object is returned as its JSON.
    [[nodiscard]] std::optional<std::vector<std::string>> optional_list(
        Text name, Text description, Field::Type type = Field::Type::list) const;

    /// The fields `limit` and `after` of a list.
    [[nodiscard]] uint64_t page_size(uint64_t fallback = 20, uint64_t max = 100) const;
    [[nodiscard]] std::string page_cursor() const;

  private:
    [[nodiscard]] const std::vector<std::string>* find(Text name, Text description,
                                                       Field::Type type, bool is_required) const;
    [[nodiscard]] std::string text(Text name, Text description, Field::Type type,
                                   bool is_required) const;
    [[nodiscard]] uint256 parse_amount(Text typed) const;
    void reject(const ErrorCode& code, Message message) const;
};

struct Paging : Input {
    std::string after = page_cursor();
    uint64_t limit = page_size();
};

/// The descriptions of common fields.
inline constexpr std::string_view AMOUNT_FIELD =
    "The amount as a decimal string, such as \"12.50\" or \"1,234.50\"";
inline constexpr std::string_view PICTURE_FIELD =
    "A PNG, JPEG or WebP file of up to 45,000 bytes in base64, or empty for none";

}  // namespace otento::api
