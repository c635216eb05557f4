// Helpers for JSON-RPC clients to read the fields of a response. A missing or null field reads as
// empty.
#pragma once

#include <common/base/result.hpp>
#include <common/jsonrpc/json.hpp>

#include <charconv>
#include <string>
#include <string_view>
#include <vector>

namespace otento::jsonrpc {

/// Returns the text of the member `key` of `object`, or an empty string if it is missing or null.
inline std::string_view text_of(Value object, std::string_view key) {
    const auto member = object.find(key);
    return member && !member->is_null() ? member->text() : std::string_view{};
}

/// Returns the member `key` of `object` as a number, or 0 if it is missing or not a valid T.
template <typename T>
T number_of(Value object, std::string_view key) {
    const std::string_view text = text_of(object, key);
    T out{};
    const auto end = text.data() + text.size();
    return std::from_chars(text.data(), end, out).ptr == end ? out : T{};
}

/// Returns the elements of the array, or the values of the object, in the member `key` of `object`.
/// The result is empty if the member is missing.
inline std::vector<Value> elements_of(Value object, std::string_view key) {
    std::vector<Value> out;
    if (const auto member = object.find(key)) {
        for (const Value element : *member) {
            out.push_back(element);
        }
    }
    return out;
}

}  // namespace otento::jsonrpc
