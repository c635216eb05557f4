#include <wallet/translation/responses.hpp>

#include <common/jsonrpc/json.hpp>
#include <common/jsonrpc/writer.hpp>
#include <wallet/translation/catalog.hpp>

#include <algorithm>

namespace otento::translation {
namespace {

constexpr std::string_view MESSAGE_KEYS[] = {R"("deed")",      R"("error")",   R"("failure")",
                                             R"("lastError")", R"("problem")", R"("waitingReason")",
                                             R"("what")"};

/// Returns the JSON string at the start of `json`, with its quotation marks.
std::string_view string_token(std::string_view json) {
    size_t end = 1;
    while (end < json.size() && json[end] != '"') {
        end += json[end] == '\\' ? size_t{2} : size_t{1};
    }
    return json.substr(0, end + 1);
}

std::string translate_token(std::string_view token) {
    const auto document = jsonrpc::parse(std::string(token));
    if (!document) {
        return std::string(token);
    }
    jsonrpc::Writer out;
    return out.string(to_japanese(document->root().text())).take();
}

}  // namespace

std::string japanese_response(std::string_view json) {
    std::string out;
    out.reserve(json.size());
    bool after_message_key = false;
    for (size_t at = json.find('"'); at != std::string_view::npos; at = json.find('"')) {
        const std::string_view token = string_token(json.substr(at));
        const bool is_message = after_message_key && json.substr(0, at) == ":" && token.size() > 2;
        out += json.substr(0, at);
        out += is_message ? translate_token(token) : std::string(token);
        after_message_key = std::ranges::count(MESSAGE_KEYS, token) != 0;
        json.remove_prefix(at + token.size());
    }
    return out += json;
}

}  // namespace otento::translation
