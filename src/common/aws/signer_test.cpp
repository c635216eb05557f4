// Checks the signer against the examples in the S3 documentation ("Signature Calculations for the
// Authorization Header"), and against botocore 1.43 for cases that those do not cover.
#include <common/aws/signer.hpp>

#include <gtest/gtest.h>

namespace otento::aws {
namespace {

constexpr uint64_t FRIDAY = 1369353600;  // 2013-05-24T00:00:00Z

struct Expected {
    const char* headers;
    const char* signature;
};

void expect_signature(Request request, const SigningScope& scope, const Expected& expected,
                      const std::string& token = "") {
    sign(request, {"AKIAIOSFODNN7EXAMPLE", "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY", token},
         scope, FRIDAY);
    EXPECT_EQ(request.headers.back().first, "authorization");
    EXPECT_EQ(request.headers.back().second,
              "AWS4-HMAC-SHA256 Credential=AKIAIOSFODNN7EXAMPLE/20130524/" + scope.region + "/" +
                  scope.service + "/aws4_request, SignedHeaders=" + expected.headers +
                  ", Signature=" + expected.signature)
        << url_of(request);
}

constexpr const char* BUCKET = "https://examplebucket.s3.amazonaws.com";
const SigningScope S3 = {.region = "us-east-1", .service = "s3"};

TEST(Signer, agrees_with_the_examples_of_the_documentation) {
    expect_signature({.endpoint = BUCKET, .path = "/test.txt", .headers = {{"range", "bytes=0-9"}}},
                     S3,
                     {"host;range;x-amz-content-sha256;x-amz-date",
                      "f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41"});
    expect_signature({.method = "PUT",
                      .endpoint = BUCKET,
                      .path = "/test$file.text",
                      .headers = {{"date", "Fri, 24 May 2013 00:00:00 GMT"},
                                  {"x-amz-storage-class", "REDUCED_REDUNDANCY"}},
                      .body = bytes_of("Welcome to Amazon S3.")},
                     S3,
                     {"date;host;x-amz-content-sha256;x-amz-date;x-amz-storage-class",
                      "98ad721746da40c64f1a55b78f14c238d841ea1380cd77a1b5971af0ece108bd"});
    expect_signature({.endpoint = BUCKET, .query = {{"lifecycle", ""}}}, S3,
                     {"host;x-amz-content-sha256;x-amz-date",
                      "fea454ca298b7da1c68078a5d1bdbfbbe0d65c699e0f91ac7a200a0136783543"});
    expect_signature({.endpoint = BUCKET, .query = {{"prefix", "J"}, {"max-keys", "2"}}}, S3,
                     {"host;x-amz-content-sha256;x-amz-date",
                      "34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7"});
}

TEST(Signer, agrees_with_botocore_on_odd_names_ports_and_tokens) {
    expect_signature({.method = "PUT",
                      .endpoint = "https://s3.example:9000",
                      .path = "/my.bucket/a b/c+d~e=😀.rlp",
                      .headers = {{"if-none-match", "*"}},
                      .body = bytes_of("Welcome to Amazon S3.")},
                     {.region = "eu-central-1", .service = "s3"},
                     {"host;if-none-match;x-amz-content-sha256;x-amz-date;x-amz-security-token",
                      "b052fc9628880219d9831745dc34fea6a97ea9d4aded288eac202989d2c60f1a"},
                     "TOKEN/+==");
    expect_signature({.endpoint = BUCKET,
                      .query = {{"list-type", "2"},
                                {"start-after", "b/z ä"},
                                {"prefix", "b/"},
                                {"continuation-token", "1+/="}}},
                     S3,
                     {"host;x-amz-content-sha256;x-amz-date",
                      "41dffa5b344d4fd1a9793376930311eaa4f9a3b986e9fb43411542bc528a7b86"});
}

TEST(Signer, agrees_with_botocore_on_other_services) {
    expect_signature({.method = "POST",
                      .endpoint = "https://ecs.us-east-1.amazonaws.com",
                      .headers = {{"content-type", "application/x-amz-json-1.1"},
                                  {"x-amz-target", "AmazonEC2ContainerServiceV20141113.ListTasks"}},
                      .body = bytes_of("{}")},
                     {.region = "us-east-1", .service = "ecs"},
                     {"content-type;host;x-amz-date;x-amz-target",
                      "f0acc589a54fa582bac3de6994fbac2136566de1e709fd959d84e0f3abec3bab"});
    expect_signature(
        {.endpoint = "https://lambda.us-east-1.amazonaws.com",
         .path = "/2015-03-31/functions/arn:aws:lambda/invocations",
         .query = {{"Qualifier", "a b"}, {"A", "1"}}},
        {.region = "us-east-1", .service = "lambda"},
        {"host;x-amz-date", "7c891a171c0d6dd2d3656fe9599a9a9082b7598bdcc7506f0fd3f2ec3536a896"});
}

TEST(Request, names_its_host_as_http_does) {
    EXPECT_EQ(host_of("https://a.example:443/x"), "a.example");
    EXPECT_EQ(host_of("http://a.example:443"), "a.example:443");
    EXPECT_EQ(host_of("http://[::1]:80"), "[::1]");
    EXPECT_EQ(host_of("http://127.0.0.1:9000"), "127.0.0.1:9000");
}

}  // namespace
}  // namespace otento::aws
