#include <common/client/call.hpp>

#include <common/jsonrpc/response.hpp>

#include <fmt/core.h>

namespace otento::client {
namespace {

using jsonrpc::Document;
using jsonrpc::Value;

std::string request_text(size_t id, std::string_view method, std::string_view params) {
    return fmt::format(R"({{"jsonrpc":"2.0","id":{},"method":"{}","params":[{}]}})", id, method,
                       params);
}

Result<Document, CallError> send_and_parse(Transport& transport, std::string_view request,
                                           const jsonrpc::ParseLimits& limits) {
    auto text = transport.exchange(request);
    if (!text) {
        return Err(CallError{.message = text.error().detail, .transport = text.error().error});
    }
    auto document = jsonrpc::parse(*std::move(text), limits);
    if (!document) {
        const bool malformed = document.error() == jsonrpc::ParseError::malformed;
        return Err(
            CallError{.kind = malformed ? CallError::Kind::malformed : CallError::Kind::too_large,
                      .message = fmt::format("{}: cannot parse the JSON-RPC response: {}",
                                             transport.endpoint(), to_string(document.error()))});
    }
    return *std::move(document);
}

Err<CallError> no_result(std::string message) {
    return Err(CallError{.kind = CallError::Kind::no_result, .message = std::move(message)});
}

Result<Value, CallError> read_result(Value response) {
    if (const auto error = response.find("error"); error && error->is_object()) {
        const std::string_view message = jsonrpc::text_of(*error, "message");
        const auto data = error->find("data");
        return Err(CallError{
            .kind = CallError::Kind::rejected,
            .message = std::string(
                message.empty() ? "the node returned a JSON-RPC error without a message" : message),
            .code = jsonrpc::number_of<int>(*error, "code"),
            .stable_code = std::string(data ? jsonrpc::text_of(*data, "code") : "")});
    }
    if (const auto result = response.find("result")) {
        return *result;
    }
    return no_result("the JSON-RPC response has neither a result nor an error");
}

}  // namespace

Result<Response, CallError> call(Transport& transport, std::string_view method,
                                 std::string_view params, const jsonrpc::ParseLimits& limits) {
    TRY(Document document, send_and_parse(transport, request_text(1, method, params), limits));
    TRY_VOID(read_result(document.root()));
    return Response{std::move(document)};
}

Batch& Batch::add(std::string_view method, std::string_view params) {
    text_.pop_back();
    text_ += size_ == 0 ? "" : ",";
    text_ += request_text(++size_, method, params) + "]";
    return *this;
}

BatchResponse::BatchResponse(Document document, size_t size)
    : document_(std::move(document)), responses_(size) {
    for (const Value response : document_.root()) {
        if (const auto id = jsonrpc::number_of<size_t>(response, "id"); id != 0 && id <= size) {
            responses_[id - 1] = response;
        }
    }
}

Result<Value, CallError> BatchResponse::result(size_t index) const {
    const std::optional<Value>& response = responses_[index];
    if (!response) {
        return no_result(
            "the JSON-RPC batch response has no entry for one of the calls in the request");
    }
    return read_result(*response);
}

Result<BatchResponse, CallError> batch(Transport& transport, const Batch& calls,
                                       const jsonrpc::ParseLimits& limits) {
    TRY(Document document, send_and_parse(transport, calls.text(), limits));
    if (!document.root().is_array()) {
        TRY_VOID(read_result(document.root()));
        return no_result("the response to a JSON-RPC batch is not an array");
    }
    return BatchResponse(std::move(document), calls.size());
}

}  // namespace otento::client
