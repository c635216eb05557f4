// Describes a response once. A type's function `describe(Output&, const T&)` writes a value as
// JSON, and the same function yields the type's JSON Schema when it runs on a default value.
#pragma once

#include <common/base/uint256.hpp>
#include <common/jsonrpc/writer.hpp>
#include <common/net/http.hpp>
#include <wallet/payments/outbox.hpp>

#include <map>

namespace otento::api {

/// Who receives a response.
struct Viewer {
    std::string id{};  ///< Empty without a login.
    Language language{};
    unsigned decimals = 0;
    bool sees_details = false;    ///< True if other users' unverified email addresses are shown.
    bool sees_addresses = false;  ///< True if other users' ledger addresses are shown.
    bool may_wait = true;         ///< False for a GET, whose status is never 202.
    const payments::Outbox* outbox = nullptr;
};

/// A string that is one of the words in `choices`, which are separated by "|".
struct OneOf {
    std::string_view value;
    std::string_view choices;
};
/// An amount that is an empty string if it has no value.
struct BlankAmount {
    std::optional<uint256> value;
};
/// A JSON object whose form another system defines.
struct ForeignObject {
    std::string json{};
};

/// The JSON Schemas of the named types.
using Schemas = std::map<std::string, std::string>;

/// A describe() function must name the same fields for every value.
class Output {
  public:
    /// Writes values for a viewer.
    explicit Output(const Viewer& receiver) : viewer(receiver) {}
    /// Writes schemas instead, and adds those of named types to `schemas`.
    Output(const Viewer& receiver, Schemas& schemas) : viewer(receiver), schemas_(&schemas) {}

    /// Names the current object's type. The last name counts, so one type can extend another.
    Output& type(std::string name, std::string_view description = {});
    /// Returns the name of the type of the latest field or of its items.
    [[nodiscard]] const std::string& field_type() const noexcept { return field_type_; }

    /// Adds a field. An empty std::optional is null, and a uint256 is an amount of coins.
    template <typename T>
    Output& field(std::string_view name, const T& value, std::string_view description = {}) {
        begin_field(name, true);
        put(value);
        return end_field(description);
    }
    /// Adds a field that is left out if it has no value.
    template <typename T>
    Output& optional(std::string_view name, const std::optional<T>& value,
                     std::string_view description = {}) {
        if (value || schemas_ != nullptr) {
            begin_field(name, false);
            put(value.value_or(T{}));
            end_field(description);
        }
        return *this;
    }
    /// Adds a field that holds an object, whose fields `fill` adds.
    Output& object(std::string_view name, const std::function<void()>& fill);

    /// Gives the response the status 202 if this object is all of it and `is_pending` is true.
    /// The last call counts.
    Output& pending(bool is_pending);
    /// Returns true if a schema's type has called pending().
    [[nodiscard]] bool can_be_pending() const noexcept { return can_be_pending_; }
    void header(std::string name, std::string value);

    /// Returns the response that consists of `value`.
    template <typename T>
    [[nodiscard]] net::HttpResponse respond(const T& value) {
        put(value);
        return finish();
    }
    /// Returns the schema of a type.
    template <typename T>
    [[nodiscard]] std::string schema() {
        json_ = {};
        json_.begin_object();
        put(T{});
        return json_.end_object().take();
    }

    const Viewer& viewer;

  private:
    template <typename T>
    void put(const T& value) {
        if constexpr (std::is_same_v<T, bool>) {
            put_boolean(value);
        } else if constexpr (std::is_integral_v<T>) {
            put_number(static_cast<uint64_t>(value));
        } else if constexpr (std::is_convertible_v<const T&, std::string_view>) {
            put_text(value);
        } else if constexpr (std::is_same_v<T, Address> || std::is_same_v<T, Hash>) {
            put_bytes(value);
        } else {
            put_object([&] { describe(*this, value); });
        }
    }
    template <typename T>
    void put(const std::vector<T>& items) {
        put_array(items.size(), [&](size_t i) { i < items.size() ? put(items[i]) : put(T{}); });
    }
    template <typename T>
    void put(const std::optional<T>& value) {
        put_nullable(value.has_value(), [&] { value ? put(*value) : put(T{}); });
    }
    void put(const Message& message);
    void put(const uint256& amount);
    void put(const BlankAmount& amount);
    void put(const OneOf& text);
    void put(const ForeignObject& object);
    void put(const std::map<std::string, std::string>& texts);

    void put_boolean(bool value);
    void put_number(uint64_t value);
    void put_text(std::string_view text);
    void put_bytes(BytesView bytes);
    void put_object(const std::function<void()>& fill);
    void put_array(size_t size, const std::function<void(size_t)>& put_item);
    void put_nullable(bool has_value, const std::function<void()>& put_value);
    void begin_field(std::string_view name, bool is_required);
    Output& end_field(std::string_view description);
    [[nodiscard]] net::HttpResponse finish();

    /// What is known of the object whose schema is being written.
    struct Definition {
        std::string name{};
        std::string_view description{};
        std::vector<std::string_view> required{};
    };

    jsonrpc::Writer json_;
    Schemas* schemas_ = nullptr;
    Definition definition_;
    std::string field_type_;
    size_t depth_ = 0;
    bool can_be_pending_ = false;
    net::HttpResponse response_;
};

/// Writes the member `enum` of a schema. `choices` are separated by "|".
void write_choices(jsonrpc::Writer& out, std::string_view choices);
/// Returns a 200 response with this JSON body, marked as not cacheable.
[[nodiscard]] net::HttpResponse json(std::string body);

}  // namespace otento::api
