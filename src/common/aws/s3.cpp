#include <common/aws/s3.hpp>

#include <common/base/base64.hpp>

#include <fmt/core.h>
#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <charconv>

namespace otento::aws {
namespace {

/// Size limit of one list response. It fits 1,000 XML-escaped keys of 1,024 bytes.
constexpr size_t LIST_BYTES_MAX = size_t{16} << 20;
constexpr size_t SMALL_BYTES_MAX = size_t{1} << 20;

std::string amazon_endpoint(const std::string& region) {
    return fmt::format("https://s3.{}.amazonaws.com{}", region,
                       region.starts_with("cn-") ? ".cn" : "");
}

/// Sets the body of an upload and its Content-MD5 header. S3's PutObject requires a checksum in a
/// bucket with Object Lock retention, and the signature's x-amz-content-sha256 does not count.
/// The header is omitted if OpenSSL offers no MD5, as in FIPS mode; other buckets do not need it.
void set_upload_body(Request& request, BytesView content) {
    request.body = content;
    std::array<uint8_t, 16> md5{};
    if (EVP_Digest(content.data(), content.size(), md5.data(), nullptr, EVP_md5(), nullptr) == 1) {
        request.headers.emplace_back("content-md5", to_base64(md5));
    }
}

constexpr std::string_view IF_NONE_MATCH = "if-none-match";

constexpr long OK = 200;
constexpr long NOT_FOUND = 404;
constexpr long CONFLICT = 409;
constexpr long PRECONDITION_FAILED = 412;
constexpr long NOT_IMPLEMENTED = 501;

}  // namespace

S3::S3(S3Options options, CredentialSource& credentials, Http& http, const Clock& clock)
    : options_(std::move(options)),
      client_({.region = options_.region,
               .service = "s3",
               .tries = options_.tries,
               .pause = options_.pause},
              credentials, http, clock) {}

Request S3::request_for(std::string method, const std::string& key) const {
    Request out;
    out.method = std::move(method);
    out.path = "/" + key;
    // Put the bucket in the path if its name contains a dot, because Amazon's TLS certificate
    // covers only one extra label. Other S3 services do not have a host name per bucket.
    const bool by_path =
        !options_.endpoint.empty() || options_.bucket.find('.') != std::string::npos;
    const std::string endpoint =
        options_.endpoint.empty() ? amazon_endpoint(options_.region) : options_.endpoint;
    if (by_path) {
        out.endpoint = endpoint;
        out.path = "/" + options_.bucket + out.path;
    } else {
        constexpr std::string_view SCHEME = "https://";
        out.endpoint =
            fmt::format("{}{}.{}", SCHEME, options_.bucket, endpoint.substr(SCHEME.size()));
    }
    return out;
}

Result<Response, Failure> S3::exchange(const Request& request, size_t response_bytes_max) {
    return client_.exchange(request, response_bytes_max, [&](const Response& response) {
        return check_response(request, response);
    });
}

std::optional<AttemptError> S3::check_response(const Request& request,
                                               const Response& response) const {
    const auto s3_error = request.method == "GET" && response.status == OK && request.query.empty()
                              // The body is the object itself, which may look like an XML error.
                              ? std::nullopt
                              : parse_error(response.body);
    const std::string code = s3_error ? s3_error->code : "";
    if (response.status / 100 == 2 && !s3_error) {
        return std::nullopt;
    }
    // A 404 from some other web server must not count as a missing object.
    const bool absent = response.status == NOT_FOUND &&
                        // A response to HEAD has no body.
                        (request.method == "HEAD" || code == "NoSuchKey");
    const bool conditional = std::ranges::any_of(
        request.headers, [](const auto& header) { return header.first == IF_NONE_MATCH; });
    if (absent || (conditional && (response.status == PRECONDITION_FAILED ||
                                   response.status == NOT_IMPLEMENTED))) {
        return std::nullopt;
    }
    if (code == "ExpiredToken" || code == "TokenRefreshRequired") {
        return AttemptError{.text = explain(request, response, *s3_error),
                            .credentials_expired = true,
                            .code = code};
    }
    // If two clients create the same object at once, one gets status 409 and should retry.
    return AttemptError{.text = explain(request, response, s3_error.value_or(S3Error{})),
                        .retry = is_temporary(response.status, code) || response.status == CONFLICT,
                        .code = code};
}

std::string S3::explain(const Request& request, const Response& response,
                        const S3Error& s3_error) const {
    const std::string& bucket = options_.bucket;
    const std::string host = host_of(request.endpoint);
    if (s3_error.code == "NoSuchBucket") {
        return fmt::format("{} has no bucket {}: create the bucket or correct its name", host,
                           bucket);
    }
    if (s3_error.code == "RequestTimeTooSkewed") {
        return fmt::format(
            "{} rejected the request because this machine's clock is wrong (server time: {}): "
            "synchronize the clock (timedatectl set-ntp true)",
            host, response.header("date").value_or("unknown"));
    }
    const std::string region = response.header("x-amz-bucket-region").value_or(s3_error.region);
    if (!region.empty() && region != options_.region &&
        (response.status == 400 || response.status / 100 == 3)) {
        return fmt::format("the bucket {} is in the region {}, not in {}: use --region {}", bucket,
                           region, options_.region, region);
    }
    if (s3_error.code == "InvalidAccessKeyId" || s3_error.code == "SignatureDoesNotMatch") {
        return fmt::format("{} rejected the AWS credentials: {}", host, s3_error.message);
    }
    if (response.status == 403) {
        return fmt::format(
            "{} denied {} in the bucket {}{}: the credentials need s3:ListBucket on the bucket, "
            "and s3:GetObject, s3:PutObject and s3:DeleteObject on its objects",
            host, request.method, bucket, s3_error.code.empty() ? "" : " (" + s3_error.code + ")");
    }
    return fmt::format("{} responded to {} {} with status {}{}", host, request.method, request.path,
                       response.status,
                       s3_error.code.empty()
                           ? ", but the response is not in the S3 format: check that the endpoint "
                             "URL belongs to an S3 service"
                           : fmt::format(", {}: {}", s3_error.code, s3_error.message));
}

Result<std::optional<Bytes>, S3Failure> S3::get(const std::string& key, size_t bytes_max) {
    TRY(auto response, exchange(request_for("GET", key), bytes_max));
    return response.status == NOT_FOUND ? std::nullopt : std::optional(std::move(response.body));
}

Result<std::optional<uint64_t>, S3Failure> S3::head(const std::string& key) {
    TRY(const auto response, exchange(request_for("HEAD", key), SMALL_BYTES_MAX));
    const std::string text = response.header("content-length").value_or("");
    uint64_t bytes = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), bytes);
    if (response.status == NOT_FOUND) {
        return std::optional<uint64_t>();
    }
    if (error != std::errc() || end != text.data() + text.size()) {
        return Err(
            S3Failure{.text = fmt::format("{} sent no valid Content-Length for the object {}",
                                          host_of(request_for("HEAD", key).endpoint), key)});
    }
    return std::optional(bytes);
}

Result<void, S3Failure> S3::put(const std::string& key, BytesView content) {
    Request request = request_for("PUT", key);
    set_upload_body(request, content);
    TRY_VOID(exchange(request, SMALL_BYTES_MAX));
    return {};
}

Result<bool, S3Failure> S3::create(const std::string& key, BytesView content) {
    if (conditional_put_supported_) {
        Request request = request_for("PUT", key);
        request.headers.emplace_back(IF_NONE_MATCH, "*");
        set_upload_body(request, content);
        TRY(const auto response, exchange(request, SMALL_BYTES_MAX));
        if (response.status != NOT_IMPLEMENTED) {
            return response.status != PRECONDITION_FAILED;
        }
        conditional_put_supported_ = false;
    }
    TRY(const auto existing, head(key));
    if (existing) {
        return false;
    }
    TRY_VOID(put(key, content));
    return true;
}

Result<std::vector<S3Object>, S3Failure> S3::list(const std::string& prefix) {
    std::vector<S3Object> out;
    std::string next;
    do {
        Request request = request_for("GET", "");
        request.query = {{"list-type", "2"}, {"prefix", prefix}};
        if (!next.empty()) {
            request.query.emplace_back("continuation-token", next);
        }
        TRY(const auto response, exchange(request, LIST_BYTES_MAX));
        auto page = parse_list(response.body);
        if (!page) {
            return Err(
                S3Failure{.text = fmt::format("{}: {}", host_of(request.endpoint), page.error())});
        }
        std::ranges::move(page->objects, std::back_inserter(out));
        if (page->next == next && !next.empty()) {
            return Err(S3Failure{
                .text = fmt::format(
                    "cannot list the bucket: {} keeps returning the same continuation token",
                    host_of(request.endpoint))});
        }
        next = std::move(page->next);
    } while (!next.empty());
    return out;
}

Result<void, S3Failure> S3::remove(const std::string& key) {
    TRY_VOID(exchange(request_for("DELETE", key), SMALL_BYTES_MAX));
    return {};
}

}  // namespace otento::aws
