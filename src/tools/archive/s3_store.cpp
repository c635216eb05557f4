// An object store that keeps an archive in an S3 bucket.
#include <common/aws/s3.hpp>
#include <tools/archive/error_codes.hpp>
#include <tools/archive/object_store.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::archive {
namespace {

constexpr std::string_view SCHEME = "s3://";
constexpr size_t FILE_BYTES_MAX = size_t{2} << 30;

ToolError failure(aws::S3Failure&& from) {
    return {.code = ARCHIVE_UNAVAILABLE, .text = std::move(from.text), .temporary = from.temporary};
}

template <typename T>
ToolResult<T> translated(Result<T, aws::S3Failure> result) {
    if (!result) {
        return Err(failure(std::move(result).error()));
    }
    if constexpr (std::is_void_v<T>) {
        return {};
    } else {
        return *std::move(result);
    }
}

class S3Store final : public ObjectStore {
  public:
    S3Store(std::string name, std::string prefix, aws::S3Options options,
            std::function<bool()> interrupted)
        : name_(std::move(name)),
          prefix_(std::move(prefix)),
          http_(aws::make_http({.interrupted = std::move(interrupted)})),
          credentials_(aws::process_environment(), clock_, *http_),
          s3_(std::move(options), credentials_, *http_, clock_) {}

    [[nodiscard]] const std::string& name() const noexcept override { return name_; }

    [[nodiscard]] ToolResult<std::optional<Bytes>> read(const std::string& file) override {
        return translated(s3_.get(prefix_ + file, FILE_BYTES_MAX));
    }
    [[nodiscard]] ToolResult<bool> create(const std::string& file, BytesView content) override {
        return translated(s3_.create(prefix_ + file, content));
    }
    [[nodiscard]] ToolResult<void> replace(const std::string& file, BytesView content) override {
        return translated(s3_.put(prefix_ + file, content));
    }
    [[nodiscard]] ToolResult<std::vector<StoredFile>> list(const std::string& folder) override {
        TRY(auto objects, translated(s3_.list(prefix_ + folder + "/")));
        std::vector<StoredFile> out;
        for (aws::S3Object& object : objects) {
            if (object.key.starts_with(prefix_)) {
                out.push_back({.name = object.key.substr(prefix_.size()), .bytes = object.bytes});
            }
        }
        return out;
    }
    [[nodiscard]] ToolResult<void> remove(const std::string& file) override {
        return translated(s3_.remove(prefix_ + file));
    }

  private:
    const std::string name_;
    const std::string prefix_;  ///< Key prefix of all files; empty or ending in a slash.
    const SystemClock clock_;
    const std::unique_ptr<aws::Http> http_;
    aws::CredentialSource credentials_;
    aws::S3 s3_;
};

}  // namespace

Result<std::unique_ptr<ObjectStore>, std::string> make_s3_store(const std::string& name,
                                                                const ObjectStoreOptions& options) {
    const std::string_view path = std::string_view(name).substr(SCHEME.size());
    const size_t slash = std::min(path.find('/'), path.size());
    const std::string bucket(path.substr(0, slash));
    std::string_view folder = path.substr(std::min(slash + 1, path.size()));
    while (folder.ends_with('/')) {
        folder.remove_suffix(1);
    }
    const auto fits = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '.';
    };
    if (bucket.size() < 3 || !std::ranges::all_of(bucket, fits)) {
        return Err(
            fmt::format("invalid bucket name in '{}': expected s3://BUCKET/PREFIX, where BUCKET "
                        "has at least three lowercase letters, digits, '-' or '.'",
                        name));
    }

    const aws::Environment environment = aws::process_environment();
    const auto first_of = [&environment](std::string given, const char* first, const char* second) {
        return !given.empty()       ? std::optional(std::move(given))
               : environment(first) ? environment(first)
                                    : environment(second);
    };
    std::string endpoint =
        first_of(options.endpoint, "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL").value_or("");
    while (endpoint.ends_with('/')) {
        endpoint.pop_back();
    }
    if (!endpoint.empty() && !endpoint.starts_with("http://") &&
        !endpoint.starts_with("https://")) {
        return Err(fmt::format(
            "invalid S3 endpoint '{}': expected http://HOST:PORT or https://HOST", endpoint));
    }
    aws::S3Options s3{.bucket = bucket, .endpoint = endpoint, .pause = options.pause};
    const auto region =
        options.region.empty() ? aws::find_region(environment) : std::optional(options.region);
    if (region) {
        s3.region = *region;
    } else if (endpoint.empty()) {
        return Err(
            std::string("the region of the S3 bucket is unknown: pass --region or set AWS_REGION"));
    }
    return std::make_unique<S3Store>(name, folder.empty() ? "" : std::string(folder) + "/",
                                     std::move(s3), options.interrupted);
}

}  // namespace otento::archive
