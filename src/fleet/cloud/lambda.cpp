#include <fleet/cloud/lambda.hpp>

#include <common/jsonrpc/writer.hpp>

#include <fmt/format.h>

namespace otento::cloud {
namespace {

std::string error_body(std::string_view reason) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("errorMessage").string(reason);
    out.key("errorType").string("FleetError");
    return out.end_object().take();
}

}  // namespace

std::string serve_lambda(const std::string& api, aws::Http& http, const LambdaHandler& handler) {
    const std::string endpoint = "http://" + api;
    const std::string base = "/2018-06-01/runtime/invocation/";
    for (;;) {
        const auto event = http.send({.endpoint = endpoint, .path = base + "next"}, {});
        if (!event) {
            return event.error().text;
        }
        const auto id = event->header("lambda-runtime-aws-request-id");
        if (event->status != 200 || !id) {
            return fmt::format("the Lambda runtime API at {} returned no event: status {}", api,
                               event->status);
        }
        const auto response = handler(as_text(event->body));
        const std::string body = response ? *response : error_body(response.error());
        const auto taken =
            http.send({.method = "POST",
                       .endpoint = endpoint,
                       .path = fmt::format("{}{}/{}", base, *id, response ? "response" : "error"),
                       .headers = {{"content-type", "application/json"}},
                       .body = bytes_of(body)},
                      {});
        if (!taken) {
            return taken.error().text;
        }
    }
}

}  // namespace otento::cloud
