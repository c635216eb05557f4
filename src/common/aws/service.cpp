#include <common/aws/service.hpp>

#include <common/aws/s3_response.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::aws {
namespace {

constexpr size_t SERVICE_RESPONSE_BYTES_MAX = size_t{4} << 20;

struct ServiceError {
    std::string code{};
    std::string message{};
};

std::string text_of(const jsonrpc::Document& document, std::string_view key) {
    const auto member = document.root().find(key);
    return member && member->is_string() ? std::string(member->text()) : std::string();
}

/// Extracts the error code and message from an XML or JSON error response. A JSON code may have a
/// prefix, as in "com.amazonaws.ecs#ThrottlingException". The code may instead be in the header
/// x-amzn-errortype, followed by a colon and a URL.
ServiceError service_error_of(const Response& response) {
    if (const auto xml_error = parse_error(response.body)) {
        return {.code = xml_error->code, .message = xml_error->message};
    }
    ServiceError out{.code = response.header("x-amzn-errortype").value_or("")};
    if (const auto document = jsonrpc::parse(std::string(as_text(response.body)))) {
        const std::string type = text_of(*document, "__type");
        out.code = type.empty() ? out.code : type;
        const std::string lower_case = text_of(*document, "message");
        out.message = lower_case.empty() ? text_of(*document, "Message") : lower_case;
    }
    out.code = out.code.substr(0, out.code.find(':'));
    out.code = out.code.substr(out.code.find('#') + 1);
    return out;
}

bool is_clock_skew(const ServiceError& error) {
    return error.code == "RequestTimeTooSkewed" || error.code == "RequestExpired" ||
           error.message.find("Signature expired") != std::string::npos ||
           error.message.find("Signature not yet current") != std::string::npos;
}

}  // namespace

std::string find_endpoint(const Environment& environment, const ServiceName& name) {
    const auto own = environment(fmt::format("AWS_ENDPOINT_URL_{}", name.variable));
    return own ? *own : environment("AWS_ENDPOINT_URL").value_or("");
}

Service::Service(const ServiceName& name, const ServiceOptions& options,
                 CredentialSource& credentials, Http& http, const Clock& clock)
    : name_(name),
      endpoint_(!options.endpoint.empty()
                    ? options.endpoint
                    : fmt::format("https://{}.{}.amazonaws.com{}", name.signing_name,
                                  options.region, options.region.starts_with("cn-") ? ".cn" : "")),
      client_({.region = options.region,
               .service = std::string(name.signing_name),
               .tries = options.tries,
               .pause = options.pause},
              credentials, http, clock) {}

Result<Response, Failure> Service::post(std::string_view operation, std::string_view body,
                                        Pairs headers) {
    const Request request{.method = "POST",
                          .endpoint = endpoint_,
                          .headers = std::move(headers),
                          .body = bytes_of(body)};
    const auto check_response = [&](const Response& response) -> std::optional<AttemptError> {
        if (response.status / 100 == 2) {
            return std::nullopt;
        }
        const ServiceError error = service_error_of(response);
        const std::string host = host_of(endpoint_);
        AttemptError out{
            .text = fmt::format(
                "{} rejected {}: {}{}{}", host, operation,
                error.code.empty() ? fmt::format("status {}", response.status) : error.code,
                error.message.empty() ? "" : ", ", error.message),
            .retry = is_temporary(response.status, error.code),
            .credentials_expired = error.code.starts_with("ExpiredToken"),
            .code = error.code};
        if (is_clock_skew(error)) {
            out.text = fmt::format(
                "{} rejected the request because this machine's clock is wrong (server time: {}): "
                "synchronize the clock (timedatectl set-ntp true)",
                host, response.header("date").value_or("unknown"));
        } else if (error.code.starts_with("AccessDenied") ||
                   error.code == "UnauthorizedOperation") {
            out.text += fmt::format("; the credentials need {}:{}", name_.signing_name, operation);
        }
        return out;
    };
    return client_.exchange(request, SERVICE_RESPONSE_BYTES_MAX, check_response);
}

Result<jsonrpc::Document, Failure> Service::call(std::string_view operation,
                                                 std::string_view body) {
    TRY(const Response response,
        post(operation, body,
             {{"content-type", "application/x-amz-json-1.1"},
              {"x-amz-target", fmt::format("{}.{}", name_.version, operation)}}));
    auto document = jsonrpc::parse(std::string(as_text(response.body)));
    if (!document || !document->root().is_object()) {
        return Err(Failure{.text = fmt::format("the response of {} to {} is not a JSON object",
                                               host_of(endpoint_), operation)});
    }
    return *std::move(document);
}

Result<Bytes, Failure> Service::call_form(std::string_view operation, Pairs fields) {
    fields.emplace_back("Action", operation);
    fields.emplace_back("Version", name_.version);
    const std::string body = query_text(fields);
    TRY(Response response,
        post(operation, body,
             {{"content-type", "application/x-www-form-urlencoded; charset=utf-8"}}));
    return std::move(response.body);
}

}  // namespace otento::aws
