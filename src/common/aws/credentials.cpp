#include <common/aws/credentials.hpp>

#include <common/aws/credential_process.hpp>
#include <common/base/ascii.hpp>
#include <common/base/clock.hpp>
#include <common/base/utc_time.hpp>
#include <common/jsonrpc/json.hpp>

#include <fmt/core.h>

#include <cstdlib>
#include <fstream>
#include <iterator>

namespace otento::aws {
namespace {

/// The credentials endpoint of ECS tasks. It is used only if AWS_CONTAINER_CREDENTIALS_RELATIVE_URI
/// is set.
constexpr std::string_view CONTAINER_HOST = "http://169.254.170.2";
/// The hosts from which credentials may be fetched without TLS: the local machine, and the
/// link-local endpoints of ECS and EKS.
constexpr std::string_view PLAIN_HOSTS[] = {"localhost",     "127.0.0.1",      "[::1]",
                                            "169.254.170.2", "169.254.170.23", "[fd00:ec2::23]"};
constexpr size_t CREDENTIALS_BYTES_MAX = 64u << 10;
constexpr size_t FILE_BYTES_MAX = 1u << 20;
constexpr uint64_t RENEW_BEFORE_S = 300;
/// A program may return the same credentials until they expire, so it is not run for each request.
constexpr uint64_t PROGRAM_PAUSE_S = 30;

std::string_view trimmed(std::string_view text) noexcept {
    const size_t begin = text.find_first_not_of(" \t\r");
    if (begin == std::string_view::npos) {
        return {};
    }
    return text.substr(begin, text.find_last_not_of(" \t\r") - begin + 1);
}

std::optional<std::string> read_file(const std::string& path) {
    std::ifstream in(path, std::ios::binary);
    if (!in) {
        return std::nullopt;
    }
    std::string out(FILE_BYTES_MAX, '\0');
    in.read(out.data(), static_cast<std::streamsize>(out.size()));
    out.resize(static_cast<size_t>(in.gcount()));
    return out;
}

std::string file_of(const Environment& environment, const char* variable,
                    const char* default_path) {
    return environment(variable).value_or(environment("HOME").value_or("") + default_path);
}

std::string profile_of(const Environment& environment) {
    return environment("AWS_PROFILE").value_or("default");
}

/// Returns the value of `key` in the selected profile of ~/.aws/config.
std::optional<std::string> config_value(const Environment& environment, std::string_view key) {
    const auto file = read_file(file_of(environment, "AWS_CONFIG_FILE", "/.aws/config"));
    const std::string profile = profile_of(environment);
    // In the config file, every section name except "default" has the prefix "profile ".
    return file ? profile_value(*file, profile == "default" ? profile : "profile " + profile, key)
                : std::nullopt;
}

/// Returns true if credentials can be fetched from `url` without exposing them on the network.
bool is_safe_for_credentials(const std::string& url) {
    if (url.starts_with("https://")) {
        return true;
    }
    const std::string host = host_of(url);
    const size_t port = host.rfind(':');
    const bool has_port = port != std::string::npos && !host.ends_with(']');
    const std::string_view name = std::string_view(host).substr(0, has_port ? port : host.size());
    return url.starts_with("http://") &&
           std::ranges::find(PLAIN_HOSTS, name) != std::end(PLAIN_HOSTS);
}

std::string text_member(jsonrpc::Value object, const char* name) {
    const auto member = object.find(name);
    return member && member->is_string() ? std::string(member->text()) : std::string();
}

}  // namespace

Environment process_environment() {
    return [](const std::string& name) -> std::optional<std::string> {
        const char* const value = std::getenv(name.c_str());
        return value != nullptr && *value != '\0' ? std::optional<std::string>(value)
                                                  : std::nullopt;
    };
}

std::optional<std::string> profile_value(std::string_view file, std::string_view section,
                                         std::string_view key) {
    std::optional<std::string> out;
    bool inside = false;
    while (!file.empty()) {
        const size_t end = std::min(file.find('\n'), file.size());
        const std::string_view line = trimmed(file.substr(0, end));
        file.remove_prefix(std::min(end + 1, file.size()));
        if (line.starts_with('[') && line.ends_with(']')) {
            inside = trimmed(line.substr(1, line.size() - 2)) == section;
            continue;
        }
        const size_t equals = line.find('=');
        if (inside && equals != std::string_view::npos && !line.starts_with('#') &&
            !line.starts_with(';') && equal_ignoring_case(trimmed(line.substr(0, equals)), key)) {
            out = trimmed(line.substr(equals + 1));
        }
    }
    return out;
}

std::optional<std::string> find_region(const Environment& environment) {
    for (const char* name : {"AWS_REGION", "AWS_DEFAULT_REGION"}) {
        if (auto region = environment(name)) {
            return region;
        }
    }
    return config_value(environment, "region");
}

Result<Credentials, std::string> CredentialSource::get() {
    const uint64_t now_s = clock_.unix_ns() / NS_PER_SECOND;
    if (cached_ && now_s < std::min(next_program_s_, cached_->expires_s)) {
        return *cached_;
    }
    if (!cached_ ||
        (cached_->expires_s != UINT64_MAX && now_s + RENEW_BEFORE_S >= cached_->expires_s)) {
        auto found = find();
        if (!found && cached_ && now_s < cached_->expires_s) {
            // They have not expired yet, and the source may recover before they do.
            return *cached_;
        }
        TRY(cached_, std::move(found));
    }
    return *cached_;
}

Result<Credentials, std::string> CredentialSource::find() {
    const auto key_id = environment_("AWS_ACCESS_KEY_ID");
    const auto secret = environment_("AWS_SECRET_ACCESS_KEY");
    if (key_id && secret) {
        return Credentials{.access_key_id = *key_id,
                           .secret_access_key = *secret,
                           .session_token = environment_("AWS_SESSION_TOKEN").value_or("")};
    }
    if (key_id || secret) {
        return Err(
            fmt::format("the AWS credentials are incomplete: {} is set, but {} is not; set both "
                        "environment variables",
                        key_id ? "AWS_ACCESS_KEY_ID" : "AWS_SECRET_ACCESS_KEY",
                        key_id ? "AWS_SECRET_ACCESS_KEY" : "AWS_ACCESS_KEY_ID"));
    }

    const std::string path =
        file_of(environment_, "AWS_SHARED_CREDENTIALS_FILE", "/.aws/credentials");
    const std::string profile = profile_of(environment_);
    const auto file = read_file(path);
    if (file) {
        const auto id = profile_value(*file, profile, "aws_access_key_id");
        const auto key = profile_value(*file, profile, "aws_secret_access_key");
        if (id && key) {
            return Credentials{
                .access_key_id = *id,
                .secret_access_key = *key,
                .session_token = profile_value(*file, profile, "aws_session_token").value_or("")};
        }
    }
    auto command = file ? profile_value(*file, profile, "credential_process") : std::nullopt;
    if (!command) {
        command = config_value(environment_, "credential_process");
    }
    if (command) {
        return run_program({"/bin/sh", "-c", *command},
                           fmt::format("the credential_process of the profile \"{}\"", profile));
    }

    // A profile that the user has named never gives way to the container's role.
    const bool named = environment_("AWS_PROFILE").has_value();
    const auto relative = environment_("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI");
    const auto full = environment_("AWS_CONTAINER_CREDENTIALS_FULL_URI");
    if (!named && (relative || full)) {
        return fetch_from_container(relative ? std::string(CONTAINER_HOST) + *relative : *full);
    }

    const std::string missing =
        named ? fmt::format(
                    "AWS_PROFILE is {}, but {} has no such profile with aws_access_key_id "
                    "and aws_secret_access_key",
                    profile, path)
              : fmt::format(
                    "no AWS credentials found: set AWS_ACCESS_KEY_ID and "
                    "AWS_SECRET_ACCESS_KEY, add to {} a profile \"{}\", or run in a "
                    "container with an IAM role",
                    path, profile);
    const auto cli = find_program(environment_, "aws");
    if (!cli) {
        return Err(missing + ". For SSO and other roles, install version 2 of the AWS CLI");
    }
    // The CLI reads AWS_PROFILE itself.
    auto exported = run_program({*cli, "configure", "export-credentials", "--format", "process"},
                                "'aws configure export-credentials' (AWS CLI version 2)");
    if (!exported) {
        return Err(fmt::format("{}. In addition, {}", missing, exported.error()));
    }
    return exported;
}

Result<Credentials, std::string> CredentialSource::run_program(std::vector<std::string> words,
                                                               std::string_view name) {
    auto out = run_credential_process(std::move(words), clock_);
    const uint64_t now_s = clock_.unix_ns() / NS_PER_SECOND;
    next_program_s_ = now_s + PROGRAM_PAUSE_S;
    if (out && out->expires_s <= now_s) {
        return Err(fmt::format("{} returned credentials that expired at {}; log in again", name,
                               utc_time_text(out->expires_s)));
    }
    if (!out) {
        return Err(fmt::format("{} failed: {}", name, out.error()));
    }
    return out;
}

Result<Credentials, std::string> CredentialSource::fetch_from_container(const std::string& url) {
    if (!is_safe_for_credentials(url)) {
        return Err(
            fmt::format("AWS_CONTAINER_CREDENTIALS_FULL_URI is {}, but credentials are fetched "
                        "without TLS only from this machine, ECS or EKS: use an https URL",
                        url));
    }
    Request request;
    const size_t path = std::min(url.find('/', url.find("://") + 3), url.size());
    request.endpoint = url.substr(0, path);
    request.path = path < url.size() ? url.substr(path) : "/";
    // The URL's query string is sent unchanged.
    const size_t query_begin = std::min(request.path.find('?'), request.path.size());
    const std::string query = request.path.substr(query_begin);
    request.path.resize(query_begin);

    auto token = environment_("AWS_CONTAINER_AUTHORIZATION_TOKEN");
    if (const auto file = environment_("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE")) {
        const auto text = read_file(*file);
        if (!text) {
            return Err(fmt::format(
                "cannot read the token file {} that AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE names",
                *file));
        }
        token = trimmed(std::string_view(*text).substr(0, text->find('\n')));
    }
    if (token) {
        request.headers.emplace_back("authorization", *token);
    }

    const auto response =
        http_.send(request, {.response_bytes_max = CREDENTIALS_BYTES_MAX, .raw_query = query});
    if (!response) {
        return Err(fmt::format("cannot fetch AWS credentials from the container's endpoint: {}",
                               response.error().text));
    }
    const auto document = jsonrpc::parse(std::string(as_text(response->body)));
    if (response->status != 200 || !document) {
        return Err(fmt::format("{} returned no valid AWS credentials (HTTP status {})", url,
                               response->status));
    }
    Credentials out{.access_key_id = text_member(document->root(), "AccessKeyId"),
                    .secret_access_key = text_member(document->root(), "SecretAccessKey"),
                    .session_token = text_member(document->root(), "Token")};
    if (const auto end = parse_utc_time(text_member(document->root(), "Expiration"))) {
        out.expires_s = *end / NS_PER_SECOND;
    }
    if (out.access_key_id.empty() || out.secret_access_key.empty()) {
        return Err(fmt::format(
            "the credentials response from {} lacks AccessKeyId or SecretAccessKey", url));
    }
    return out;
}

}  // namespace otento::aws
