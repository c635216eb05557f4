// What S3 says in XML: lists of objects, and errors, which other services say alike.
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
    std::string next = {};  ///< Token for the next page; empty: this was the last one.
    friend bool operator==(const S3List&, const S3List&) = default;
};

struct S3Error {
    std::string code;  ///< "NoSuchKey"
    std::string message = {};
    std::string region = {};  ///< Where the bucket is, if that is what is wrong.
};

/// The answer to ListObjectsV2. The error is a sentence.
[[nodiscard]] Result<S3List, std::string> parse_list(BytesView xml);
/// Empty if it is no error. S3 puts some behind status 200, too.
[[nodiscard]] std::optional<S3Error> parse_error(BytesView xml);

}  // namespace otento::aws
