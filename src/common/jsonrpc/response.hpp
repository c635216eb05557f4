// JSON-RPC from the side of whoever asked: fields of an answer, and the answer to one call of a
// batch. What is not there, or null, reads as empty.
#pragma once

#include <common/base/result.hpp>
#include <common/jsonrpc/json.hpp>

#include <charconv>
#include <string>
#include <string_view>
#include <vector>

namespace otento::jsonrpc {

inline std::string_view text_of(Value object, std::string_view key) {
    const auto member = object.find(key);
    return member && !member->is_null() ? member->text() : std::string_view{};
}

/// 0 if it is no number of that type.
template <typename T>
T number_of(Value object, std::string_view key) {
    const std::string_view text = text_of(object, key);
    T out{};
    const auto end = text.data() + text.size();
    return std::from_chars(text.data(), end, out).ptr == end ? out : T{};
}

/// Elements of an array, or values of an object.
inline std::vector<Value> elements_of(Value object, std::string_view key) {
    std::vector<Value> out;
    if (const auto member = object.find(key)) {
        for (const Value element : *member) {
            out.push_back(element);
        }
    }
    return out;
}

/// Result of the call with that id in a batch's answer, or why there is none.
inline Result<Value, std::string> result_of(Value answers, std::string_view id) {
    for (const Value answer : answers) {
        if (text_of(answer, "id") != id) {
            continue;
        }
        if (const auto result = answer.find("result")) {
            return *result;
        }
        const auto error = answer.find("error");
        return Err(error ? std::string(text_of(*error, "message"))
                         : "the JSON-RPC response has neither a result nor an error");
    }
    return Err(std::string("the JSON-RPC batch response lacks the result of a call"));
}

}  // namespace otento::jsonrpc
