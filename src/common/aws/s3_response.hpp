// Parses S3's XML responses: object lists, and errors, which other AWS services format alike.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::aws {

struct S3Object {
    std::string key;
    uint64_t bytes = 0;
    friend bool operator==(const S3Object&, const S3Object&) = default;
};

struct S3List {
    std::vector<S3Object> objects;
    /// Token that requests the next page of an S3 object list. Empty on the last page.
    std::string next = {};
    friend bool operator==(const S3List&, const S3List&) = default;
};

struct S3Error {
    std::string code;  ///< The service's error code, such as "NoSuchKey".
    std::string message = {};
    /// The bucket's actual region if the request went to the wrong one, otherwise empty.
    std::string region = {};
};

/// Parses one page of a ListObjectsV2 response. Returns an error message if it is malformed.
[[nodiscard]] Result<S3List, std::string> parse_list(BytesView xml);
/// Parses an XML error response. Returns nothing if `xml` is not an error document. S3 sends some
/// errors with HTTP status 200.
[[nodiscard]] std::optional<S3Error> parse_error(BytesView xml);

}  // namespace otento::aws
