// A client for the objects of one bucket in Amazon S3 or a compatible object store.
// https://docs.aws.amazon.com/AmazonS3/latest/API/API_Operations_Amazon_Simple_Storage_Service.html
#pragma once

#include <common/aws/retrying_client.hpp>
#include <common/aws/s3_response.hpp>

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace otento::aws {

struct S3Options {
    std::string bucket;
    std::string region = "us-east-1";
    /// URL of the object store, such as "http://host:9000". Empty selects Amazon S3 in `region`.
    std::string endpoint = {};
    uint32_t tries = 6;
    /// Sleeps for `ms` milliseconds before a retry, and returns false to stop retrying. If it is
    /// empty, each request is attempted only once.
    std::function<bool(uint32_t ms)> pause = {};
};

using S3Failure = Failure;

/// Reads and writes the objects of one S3 bucket, and retries temporary errors. Not thread-safe.
class S3 {
  public:
    /// Creates a client for one bucket. `credentials`, `http` and `clock` must outlive it.
    S3(S3Options options, CredentialSource& credentials, Http& http, const Clock& clock);

    /// Returns the object's content, or nothing if the object does not exist. Fails if the object
    /// is larger than `bytes_max`.
    [[nodiscard]] Result<std::optional<Bytes>, S3Failure> get(const std::string& key,
                                                              size_t bytes_max);
    /// Returns the object's size in bytes, or nothing if the object does not exist.
    [[nodiscard]] Result<std::optional<uint64_t>, S3Failure> head(const std::string& key);
    [[nodiscard]] Result<void, S3Failure> put(const std::string& key, BytesView content);
    /// Creates the object and returns true. If it already exists, leaves it unchanged and returns
    /// false. An object store that ignores the If-None-Match header overwrites it instead.
    [[nodiscard]] Result<bool, S3Failure> create(const std::string& key, BytesView content);
    /// Returns all objects whose key starts with `prefix`, sorted by key.
    [[nodiscard]] Result<std::vector<S3Object>, S3Failure> list(const std::string& prefix);
    /// Deletes the object. Succeeds if it does not exist.
    [[nodiscard]] Result<void, S3Failure> remove(const std::string& key);

  private:
    [[nodiscard]] Request request_for(std::string method, const std::string& key) const;
    [[nodiscard]] Result<Response, Failure> exchange(const Request& request,
                                                     size_t response_bytes_max);
    /// Returns the error that `response` reports, or nothing if the caller should handle the
    /// response. A missing object and a failed precondition are left to the caller.
    [[nodiscard]] std::optional<AttemptError> check_response(const Request& request,
                                                             const Response& response) const;
    [[nodiscard]] std::string explain(const Request& request, const Response& response,
                                      const S3Error& s3_error) const;

    const S3Options options_;
    RetryingClient client_;
    bool conditional_put_supported_ = true;
};

}  // namespace otento::aws
