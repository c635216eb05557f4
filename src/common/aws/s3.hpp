// Objects of one bucket, on Amazon S3 or whoever speaks its protocol.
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
    std::string endpoint = {};  ///< "http://host:9000"; empty: Amazon's, of that region.
    uint32_t tries = 6;
    /// Waits between tries; false ends them. Empty: there is but one try.
    std::function<bool(uint32_t ms)> pause = {};
};

using S3Failure = Failure;

/// One thread.
class S3 {
  public:
    /// @param credentials, http, clock  Outlive this.
    S3(S3Options options, CredentialSource& credentials, Http& http, const Clock& clock);

    /// Empty if there is no such object.
    [[nodiscard]] Result<std::optional<Bytes>, S3Failure> get(const std::string& key,
                                                              size_t bytes_max);
    /// Size of an object; empty if there is none.
    [[nodiscard]] Result<std::optional<uint64_t>, S3Failure> head(const std::string& key);
    [[nodiscard]] Result<void, S3Failure> put(const std::string& key, BytesView content);
    /// False if there is such an object, which stays as it is. A service that does not know
    /// conditions replaces it.
    [[nodiscard]] Result<bool, S3Failure> create(const std::string& key, BytesView content);
    /// All whose key begins with `prefix`, in the order of their keys.
    [[nodiscard]] Result<std::vector<S3Object>, S3Failure> list(const std::string& prefix);
    /// Fine if there is none.
    [[nodiscard]] Result<void, S3Failure> remove(const std::string& key);

  private:
    [[nodiscard]] Request request_for(std::string method, const std::string& key) const;
    [[nodiscard]] Result<Response, Failure> exchange(const Request& request,
                                                     size_t response_bytes_max);
    /// Empty: the answer is for the caller.
    [[nodiscard]] std::optional<AttemptError> check_response(const Request& request,
                                                             const Response& response) const;
    [[nodiscard]] std::string explain(const Request& request, const Response& response,
                                      const S3Error& s3_error) const;

    const S3Options options_;
    RetryingClient client_;
    bool conditional_put_supported_ = true;
};

}  // namespace otento::aws
