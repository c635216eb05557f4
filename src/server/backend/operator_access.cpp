#include <server/backend/operator_access.hpp>

#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <common/base/random.hpp>
#include <common/net/fetch.hpp>
#include <common/text/text_file.hpp>

#include <fmt/format.h>

namespace otento::backend {
namespace {

bool is_url(std::string_view text) {
    return text.starts_with("http://") || text.starts_with("https://");
}

bool is_loopback(std::string_view host) {
    return host == "localhost" || host.starts_with("127.") || host == "::1";
}

/// Returns false for a plain HTTP URL on another machine. An attacker who replaced the signing keys
/// in transit could issue operator tokens.
bool is_safe_url(std::string_view url) {
    constexpr std::string_view PLAIN = "http://";
    if (!url.starts_with(PLAIN)) {
        return true;
    }
    const std::string_view rest = url.substr(PLAIN.size());
    return is_loopback(rest.substr(0, rest.find_first_of(":/?#@"))) || rest.starts_with("[::1]");
}

Result<std::string, std::string> read_text(const std::string& path) {
    auto text = text::read_text_file(path);
    return text ? Result<std::string, std::string>(*std::move(text)) : Err(text.error().message);
}

Result<jwt::Keys, std::string> read_secret(const std::string& path) {
    TRY(const Hash secret, read_jwt_secret(path));
    return jwt::Keys::shared_secret(to_bytes(secret));
}

Result<void, std::string> make_secret(const std::string& path) {
    if (text::file_exists(path)) {
        return {};
    }
    Hash secret;
    secure_random(secret.bytes);
    if (const auto written = text::write_text_file(path, to_hex(secret) + "\n", true); !written) {
        return Err(written.error().message);
    }
    return {};
}

Result<std::unique_ptr<jwt::Authorizer>, std::string> open_provider(
    const config::OperatorPortOptions& options, const Clock& clock) {
    if (options.audience.empty()) {
        return Err(
            std::string("--authrpc.jwks needs --authrpc.audience: without it, the node would "
                        "accept tokens that the provider issued for any other application"));
    }
    if (!is_safe_url(options.jwks)) {
        return Err(
            fmt::format("--authrpc.jwks {}: the URL must use https://, because an attacker who "
                        "replaced the keys in transit would gain operator access",
                        options.jwks));
    }
    const auto read = [from = options.jwks]() -> Result<jwt::Keys, std::string> {
        TRY(const std::string text, is_url(from) ? net::fetch(from) : read_text(from));
        auto keys = jwt::Keys::published(text);
        return keys ? std::move(keys) : Err(from + ": " + keys.error());
    };
    auto out = std::make_unique<jwt::Authorizer>(
        read, jwt::Rules{.issuer = options.issuer, .audience = options.audience}, clock);
    // An identity provider may be down temporarily, but an invalid file is a configuration error.
    if (const std::string problem = out->key_error(); !problem.empty()) {
        if (!is_url(options.jwks)) {
            return Err("--authrpc.jwks: " + problem);
        }
        logger::warn("start",
                     "  --authrpc.jwks: {}; the node tries to load the JWKS keys again when a "
                     "client presents a token",
                     problem);
    }
    return out;
}

Result<std::unique_ptr<jwt::Authorizer>, std::string> open_secret(const std::string& path,
                                                                  const Clock& clock) {
    TRY_VOID(make_secret(path));
    auto out = std::make_unique<jwt::Authorizer>([path] { return read_secret(path); }, jwt::Rules{},
                                                 clock);
    if (const std::string problem = out->key_error(); !problem.empty()) {
        return Err("--authrpc.jwtsecret: " + problem);
    }
    return out;
}

Result<std::shared_ptr<net::TlsTerminator>, std::string> open_tls_terminator(
    const config::OperatorPortOptions& options) {
    if (options.tls_certificate.empty() != options.tls_key.empty()) {
        return Err(std::string("--authrpc.tlscert and --authrpc.tlskey must be given together"));
    }
    if (options.tls_certificate.empty()) {
        return options.client_ca.empty()
                   ? Result<std::shared_ptr<net::TlsTerminator>, std::string>(nullptr)
                   : Err(std::string("--authrpc.clientca needs --authrpc.tlscert and "
                                     "--authrpc.tlskey"));
    }
    return net::TlsTerminator::open({.certificate = options.tls_certificate,
                                     .key = options.tls_key,
                                     .client_ca = options.client_ca});
}

}  // namespace

Result<Hash, std::string> read_jwt_secret(const std::string& path) {
    TRY(std::string text, read_text(path));
    const size_t from = text.find_first_not_of(" \t\n");
    const size_t to = text.find_last_not_of(" \t\n");
    const auto secret =
        from == std::string::npos
            ? std::nullopt
            : fixed_from_hex<32>(std::string_view(text).substr(from, to + 1 - from));
    if (!secret) {
        return Err(path + ": the JWT secret must be 64 hexadecimal digits");
    }
    return *secret;
}

Result<OperatorAccess, std::string> open_operator_access(const config::OperatorPortOptions& options,
                                                         const std::string& secret_path,
                                                         const Clock& clock) {
    if (!options.jwks.empty() && !options.jwt_secret.empty()) {
        return Err(std::string(
            "--authrpc.jwks and --authrpc.jwtsecret cannot be used together: choose one"));
    }
    OperatorAccess out;
    TRY(out.tls, open_tls_terminator(options));
    if (!options.client_ca.empty()) {
        out.requires_certificate = true;
        out.summary = "a client certificate issued by the CA in " + options.client_ca;
    }
    if (!options.jwks.empty()) {
        TRY(out.authorizer, open_provider(options, clock));
        out.summary += (out.summary.empty() ? "" : " and ") +
                       fmt::format("a token for audience {} signed with a key from {}",
                                   options.audience, options.jwks);
    } else if (options.client_ca.empty() || !options.jwt_secret.empty()) {
        const std::string path = options.jwt_secret.empty() ? secret_path : options.jwt_secret;
        TRY(out.authorizer, open_secret(path, clock));
        out.summary +=
            (out.summary.empty() ? "" : " and ") + ("a token signed with the secret in " + path);
    }
    if (options.listener.enabled && out.authorizer && !out.tls &&
        !is_loopback(options.listener.host)) {
        logger::warn("start",
                     "  --authrpc.addr {}: tokens are sent unencrypted over the network; set "
                     "--authrpc.tlscert and --authrpc.tlskey to enable TLS",
                     options.listener.host);
    }
    return out;
}

rpc::OperatorGuard operator_guard(const config::OperatorPortOptions& options,
                                  const OperatorAccess& access) {
    if (options.token_required_from == "none") {
        return {};
    }
    const auto verify = [&access](std::string_view authorization) -> std::string {
        // With a client CA, a token alone does not identify an operator.
        if (access.requires_certificate) {
            return "this node identifies operators by client certificate; use its --authrpc port";
        }
        return access.authorizer->rejection(authorization);
    };
    return {.verify = verify, .remote_clients = options.token_required_from == "remote"};
}

}  // namespace otento::backend
