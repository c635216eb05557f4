#include <common/aws/service.hpp>

#include <common/aws/s3_answer.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::aws {
namespace {

constexpr size_t SERVICE_ANSWER_BYTES_MAX = size_t{4} << 20;

struct Trouble {
    std::string code{};
    std::string message{};
};

std::string text_of(const jsonrpc::Document& document, std::string_view key) {
    const auto member = document.root().find(key);
    return member && member->is_string() ? std::string(member->text()) : std::string();
}

/// Errors in JSON name themselves "com.amazonaws.ecs#ThrottlingException", or without what stands
/// before the #; a header may do so instead, with an address behind a colon.
Trouble trouble_of(const Answer& answer) {
    if (const auto said = parse_trouble(answer.body)) {
        return {.code = said->code, .message = said->message};
    }
    Trouble out{.code = answer.header("x-amzn-errortype").value_or("")};
    if (const auto document = jsonrpc::parse(std::string(as_text(answer.body)))) {
        const std::string type = text_of(*document, "__type");
        out.code = type.empty() ? out.code : type;
        const std::string lower_case = text_of(*document, "message");
        out.message = lower_case.empty() ? text_of(*document, "Message") : lower_case;
    }
    out.code = out.code.substr(0, out.code.find(':'));
    out.code = out.code.substr(out.code.find('#') + 1);
    return out;
}

bool is_about_time(const Trouble& trouble) {
    return trouble.code == "RequestTimeTooSkewed" || trouble.code == "RequestExpired" ||
           trouble.message.find("Signature expired") != std::string::npos ||
           trouble.message.find("Signature not yet current") != std::string::npos;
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
                    : fmt::format("https://{}.{}.amazonaws.com{}", name.signs_as, options.region,
                                  options.region.starts_with("cn-") ? ".cn" : "")),
      courier_({.region = options.region,
                .service = std::string(name.signs_as),
                .tries = options.tries,
                .pause = options.pause},
               credentials, http, clock) {}

Result<Answer, Failure> Service::post(std::string_view operation, std::string_view body,
                                      Pairs headers) {
    const Request request{.method = "POST",
                          .endpoint = endpoint_,
                          .headers = std::move(headers),
                          .body = bytes_of(body)};
    const auto judge = [&](const Answer& answer) -> std::optional<Verdict> {
        if (answer.status / 100 == 2) {
            return std::nullopt;
        }
        const Trouble trouble = trouble_of(answer);
        const std::string host = host_of(endpoint_);
        Verdict out{
            .text = fmt::format(
                "{} refuses {}: {}{}{}", host, operation,
                trouble.code.empty() ? fmt::format("status {}", answer.status) : trouble.code,
                trouble.message.empty() ? "" : ", ", trouble.message),
            .again = is_temporary(answer.status, trouble.code),
            .credentials_ended = trouble.code.starts_with("ExpiredToken"),
            .code = trouble.code};
        if (is_about_time(trouble)) {
            out.text = fmt::format(
                "{} refuses, since the clock of this machine is wrong: it has {} there; set the "
                "clock (timedatectl set-ntp true)",
                host, answer.header("date").value_or("another time"));
        } else if (trouble.code.starts_with("AccessDenied") ||
                   trouble.code == "UnauthorizedOperation") {
            out.text += fmt::format("; the credentials need {}:{}", name_.signs_as, operation);
        }
        return out;
    };
    return courier_.exchange(request, SERVICE_ANSWER_BYTES_MAX, judge);
}

Result<jsonrpc::Document, Failure> Service::call(std::string_view operation,
                                                 std::string_view body) {
    TRY(const Answer answer,
        post(operation, body,
             {{"content-type", "application/x-amz-json-1.1"},
              {"x-amz-target", fmt::format("{}.{}", name_.version, operation)}}));
    auto document = jsonrpc::parse(std::string(as_text(answer.body)));
    if (!document || !document->root().is_object()) {
        return Err(Failure{
            .text = fmt::format("{} answers {}, but not in JSON", host_of(endpoint_), operation)});
    }
    return *std::move(document);
}

Result<Bytes, Failure> Service::call_form(std::string_view operation, Pairs fields) {
    fields.emplace_back("Action", operation);
    fields.emplace_back("Version", name_.version);
    const std::string body = query_text(fields);
    TRY(Answer answer,
        post(operation, body,
             {{"content-type", "application/x-www-form-urlencoded; charset=utf-8"}}));
    return std::move(answer.body);
}

}  // namespace otento::aws
