#include <common/aws/s3_response.hpp>

#include <gtest/gtest.h>

namespace otento::aws {
namespace {

S3List list_of(std::string_view xml) {
    const auto out = parse_list(bytes_of(xml));
    EXPECT_TRUE(out.has_value()) << out.error();
    return out.value_or(S3List{});
}

// The input follows the example in the ListObjectsV2 documentation.
TEST(S3Response, parses_objects_and_the_continuation_token) {
    const S3List page = list_of(R"(<?xml version="1.0" encoding="UTF-8"?>
<ListBucketResult xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><Name>b</Name><KeyCount>2</KeyCount>
  <IsTruncated>true</IsTruncated><NextContinuationToken>1ueGcx/+=</NextContinuationToken>
  <Contents><Key>a &amp; b/ü.rlp</Key><ETag>"0f"</ETag><Size>434234</Size></Contents>
  <Contents><Key>c</Key><Size>0</Size></Contents>
</ListBucketResult>)");
    EXPECT_EQ(page, (S3List{.objects = {{"a & b/ü.rlp", 434234}, {"c", 0}}, .next = "1ueGcx/+="}));
    EXPECT_EQ(list_of("<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>"),
              S3List{});
}

TEST(S3Response, rejects_a_malformed_list) {
    for (const char* xml :
         {"", "<", "{}", "<Error><Code>SlowDown</Code></Error>",
          "<ListBucketResult><Contents><Key>a</Key></Contents></ListBucketResult>",
          "<ListBucketResult><Contents><Key>a</Key><Size>-1</Size></Contents>"
          "</ListBucketResult>",
          "<ListBucketResult><Contents><Size>1</Size></Contents></ListBucketResult>",
          "<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>"}) {
        EXPECT_FALSE(parse_list(bytes_of(xml)).has_value()) << xml;
    }
}

TEST(S3Response, recognizes_only_error_documents) {
    const auto s3_error = parse_error(bytes_of(
        "<Error><Code>SlowDown</Code><Message>Please reduce your request rate.</Message></Error>"));
    ASSERT_TRUE(s3_error.has_value());
    EXPECT_EQ(s3_error->code, "SlowDown");
    EXPECT_EQ(s3_error->message, "Please reduce your request rate.");
    EXPECT_FALSE(parse_error(bytes_of("")).has_value());
    EXPECT_FALSE(parse_error(bytes_of("<ListBucketResult/>")).has_value());
}

}  // namespace
}  // namespace otento::aws
