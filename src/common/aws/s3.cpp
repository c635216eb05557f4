#include <common/aws/s3.hpp>

#include <common/base/base64.hpp>

#include <fmt/core.h>
#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <charconv>

namespace otento::aws {
namespace {

constexpr size_t LIST_BYTES_MAX = size_t{16} << 20;  ///< A thousand keys of 1024 bytes, escaped.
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
      courier_({.region = options_.region,
                .service = "s3",
                .tries = options_.tries,
                .pause = options_.pause},
               credentials, http, clock) {}

Request S3::request_for(std::string method, const std::string& key) const {
    Request out;
    out.method = std::move(method);
    out.path = "/" + key;
    // TLS certificates cover one label in front of the region, and other services know no hosts for
    // buckets.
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

Result<Answer, Failure> S3::exchange(const Request& request, size_t answer_bytes_max) {
    return courier_.exchange(request, answer_bytes_max,
                             [&](const Answer& answer) { return judge(request, answer); });
}

std::optional<Verdict> S3::judge(const Request& request, const Answer& answer) const {
    const auto trouble = request.method == "GET" && answer.status == OK && request.query.empty()
                             ? std::nullopt  // An object, which may be XML as well.
                             : parse_trouble(answer.body);
    const std::string code = trouble ? trouble->code : "";
    if (answer.status / 100 == 2 && !trouble) {
        return std::nullopt;
    }
    // Some web server's 404 must not pass for "there is no such object".
    const bool absent = answer.status == NOT_FOUND &&
                        (request.method == "HEAD" || code == "NoSuchKey");  // HEAD has no body.
    const bool conditional = std::ranges::any_of(
        request.headers, [](const auto& header) { return header.first == IF_NONE_MATCH; });
    if (absent || (conditional &&
                   (answer.status == PRECONDITION_FAILED || answer.status == NOT_IMPLEMENTED))) {
        return std::nullopt;
    }
    if (code == "ExpiredToken" || code == "TokenRefreshRequired") {
        return Verdict{
            .text = explain(request, answer, *trouble), .credentials_ended = true, .code = code};
    }
    // 409 is what one of two gets who create the same object at once.
    return Verdict{.text = explain(request, answer, trouble.value_or(S3Trouble{})),
                   .again = is_temporary(answer.status, code) || answer.status == CONFLICT,
                   .code = code};
}

std::string S3::explain(const Request& request, const Answer& answer,
                        const S3Trouble& trouble) const {
    const std::string& bucket = options_.bucket;
    const std::string host = host_of(request.endpoint);
    if (trouble.code == "NoSuchBucket") {
        return fmt::format("{} has no bucket {}: make it, or name another one", host, bucket);
    }
    if (trouble.code == "RequestTimeTooSkewed") {
        return fmt::format(
            "{} refuses, since the clock of this machine is wrong: it has {} there; set the clock "
            "(timedatectl set-ntp true)",
            host, answer.header("date").value_or("another time"));
    }
    const std::string region = answer.header("x-amz-bucket-region").value_or(trouble.region);
    if (!region.empty() && region != options_.region &&
        (answer.status == 400 || answer.status / 100 == 3)) {
        return fmt::format("the bucket {} is in the region {}, not in {}: say --region {}", bucket,
                           region, options_.region, region);
    }
    if (trouble.code == "InvalidAccessKeyId" || trouble.code == "SignatureDoesNotMatch") {
        return fmt::format("{} does not take the credentials: {}", host, trouble.message);
    }
    if (answer.status == 403) {
        return fmt::format(
            "{} refuses {} in the bucket {}{}: the credentials need s3:ListBucket on it, and "
            "s3:GetObject, s3:PutObject and s3:DeleteObject on what is in it",
            host, request.method, bucket, trouble.code.empty() ? "" : " (" + trouble.code + ")");
    }
    return fmt::format(
        "{} answers {} {} with status {}{}", host, request.method, request.path, answer.status,
        trouble.code.empty() ? ", and not as an object store does: look at the endpoint"
                             : fmt::format(", {}: {}", trouble.code, trouble.message));
}

Result<std::optional<Bytes>, S3Failure> S3::get(const std::string& key, size_t bytes_max) {
    TRY(auto answer, exchange(request_for("GET", key), bytes_max));
    return answer.status == NOT_FOUND ? std::nullopt : std::optional(std::move(answer.body));
}

Result<std::optional<uint64_t>, S3Failure> S3::head(const std::string& key) {
    TRY(const auto answer, exchange(request_for("HEAD", key), SMALL_BYTES_MAX));
    const std::string text = answer.header("content-length").value_or("");
    uint64_t bytes = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), bytes);
    if (answer.status == NOT_FOUND) {
        return std::optional<uint64_t>();
    }
    if (error != std::errc() || end != text.data() + text.size()) {
        return Err(S3Failure{.text = fmt::format("{} does not tell the size of {}",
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
    if (conditions_known_) {
        Request request = request_for("PUT", key);
        request.headers.emplace_back(IF_NONE_MATCH, "*");
        set_upload_body(request, content);
        TRY(const auto answer, exchange(request, SMALL_BYTES_MAX));
        if (answer.status != NOT_IMPLEMENTED) {
            return answer.status != PRECONDITION_FAILED;
        }
        conditions_known_ = false;
    }
    TRY(const auto there, head(key));
    if (there) {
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
        TRY(const auto answer, exchange(request, LIST_BYTES_MAX));
        auto page = parse_list(answer.body);
        if (!page) {
            return Err(
                S3Failure{.text = fmt::format("{}: {}", host_of(request.endpoint), page.error())});
        }
        std::ranges::move(page->objects, std::back_inserter(out));
        if (page->next == next && !next.empty()) {
            return Err(S3Failure{.text = fmt::format("{} lists the same objects again and again",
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
