#include <common/aws/s3.hpp>
#include <common/aws/testing/fake_http.hpp>

#include <gtest/gtest.h>

#include <algorithm>

namespace otento::aws {
namespace {

using testing::FakeClock;
using testing::FakeHttp;

std::string error(const char* code, const char* more = "") {
    return std::string("<Error><Code>") + code + "</Code><Message>why</Message>" + more +
           "</Error>";
}

class S3Test : public ::testing::Test {
  protected:
    S3Test() {
        options.bucket = "ledger";
        options.pause = [this](uint32_t ms) {
            pauses.push_back(ms);
            return true;
        };
    }
    S3 open() { return {options, credentials, http, clock}; }

    FakeClock clock;
    FakeHttp http;
    CredentialSource credentials{
        [](const std::string&) { return std::optional<std::string>("key"); }, clock, http};
    S3Options options;
    std::vector<uint32_t> pauses;
};

TEST_F(S3Test, names_buckets_by_host_or_by_path) {
    const auto requested = [this](const std::string& bucket, const std::string& endpoint) {
        options.bucket = bucket;
        options.endpoint = endpoint;
        http.add_response(404, error("NoSuchKey"));
        EXPECT_EQ(*open().get("a/b c", 10), std::nullopt);
        return http.sent.back();
    };
    EXPECT_EQ(requested("ledger", ""), "GET https://ledger.s3.us-east-1.amazonaws.com/a/b%20c");
    EXPECT_EQ(requested("a.ledger", ""), "GET https://s3.us-east-1.amazonaws.com/a.ledger/a/b%20c");
    EXPECT_EQ(requested("ledger", "http://host:9000"), "GET http://host:9000/ledger/a/b%20c");
}

TEST_F(S3Test, retries_temporary_errors_with_backoff) {
    S3 s3 = open();
    http.add_response(503, error("SlowDown"));
    http.add_response(429, "");
    http.fail();
    http.add_response(500, error("InternalError"));
    http.add_response(200, "blocks");
    const auto got = s3.get("a", 100);
    ASSERT_TRUE(got.has_value()) << got.error().text;
    EXPECT_EQ(as_text(**got), "blocks");
    ASSERT_EQ(pauses.size(), 4);
    for (size_t i = 0; i < pauses.size(); ++i) {
        EXPECT_GE(pauses[i], 100U << i);
        EXPECT_LE(pauses[i], 200U << i);
    }
    http.fail(false);
    EXPECT_FALSE(s3.get("a", 100).error().temporary);
    for (uint32_t i = 0; i < options.tries; ++i) {
        http.add_response(500, "");
    }
    const auto never = s3.get("a", 100);
    ASSERT_FALSE(never.has_value());
    EXPECT_TRUE(never.error().temporary) << "whoever can wait may ask again later";
}

TEST_F(S3Test, detects_an_error_with_status_200) {
    http.add_response(200, error("InternalError"));
    http.add_response(200, "");
    EXPECT_TRUE(open().put("a", {}).has_value());
    EXPECT_EQ(http.sent.size(), 2);
    http.add_response(200, error("InternalError"));
    EXPECT_EQ(as_text(**open().get("a", 1000)), error("InternalError")) << "that is the object";
}

TEST_F(S3Test, does_not_treat_a_foreign_404_as_a_missing_object) {
    http.add_response(404, "<html>nginx</html>");
    EXPECT_FALSE(open().get("a", 1000).has_value());
    http.add_response(501, error("NotImplemented"));
    options.tries = 1;
    EXPECT_FALSE(open().get("a", 1000).has_value());
}

TEST_F(S3Test, creates_an_object_once) {
    S3 s3 = open();
    http.add_response(200, "");
    EXPECT_TRUE(*s3.create("a", {}));
    EXPECT_EQ(http.requests.back().headers.front(), (Pairs::value_type{"if-none-match", "*"}));
    http.add_response(412, error("PreconditionFailed"));
    EXPECT_FALSE(*s3.create("a", {}));
    // If the store does not implement conditional writes, the client checks with HEAD first.
    http.add_response(501, error("NotImplemented"));
    http.add_response(200, "", {{"content-length", "5"}});
    EXPECT_FALSE(*s3.create("a", {}));
    http.add_response(404, "");
    http.add_response(200, "");
    EXPECT_TRUE(*s3.create("a", {}));
    EXPECT_EQ(http.sent.back().substr(0, 4), "PUT ");
}

TEST_F(S3Test, sends_a_checksum_with_every_upload) {
    const auto checksum = [this] {
        const Pairs& headers = http.requests.back().headers;
        const auto found = std::ranges::find(headers, "content-md5", &Pairs::value_type::first);
        return found == headers.end() ? "none" : found->second;
    };
    // The digests of "abc" and "" from RFC 1321, A.5, in base64.
    S3 s3 = open();
    http.add_response(200, "");
    ASSERT_TRUE(s3.put("a", bytes_of("abc")).has_value());
    EXPECT_EQ(checksum(), "kAFQmDzST7DWlj99KOF/cg==");
    http.add_response(200, "");
    ASSERT_TRUE(s3.create("a", {}).has_value());
    EXPECT_EQ(checksum(), "1B2M2Y8AsgTpgAmY7PhCfg==");
}

TEST_F(S3Test, reports_a_rejected_upload_without_a_condition_as_an_error) {
    options.tries = 1;
    for (const long status : {412, 501}) {
        http.add_response(status, error("Rejected"));
        EXPECT_FALSE(open().put("a", bytes_of("abc")).has_value()) << status;
    }
}

TEST_F(S3Test, lists_page_after_page) {
    const auto page = [](const char* key, const std::string& next) {
        return std::string("<ListBucketResult><Contents><Key>") + key +
               "</Key><Size>1</Size></Contents>" +
               (next.empty() ? ""
                             : "<IsTruncated>true</IsTruncated><NextContinuationToken>" + next +
                                   "</NextContinuationToken>") +
               "</ListBucketResult>";
    };
    http.add_response(200, page("a", "t/1"));
    http.add_response(200, page("b", ""));
    const auto all = open().list("x/");
    ASSERT_TRUE(all.has_value());
    EXPECT_EQ(*all, (std::vector<S3Object>{{"a", 1}, {"b", 1}}));
    EXPECT_EQ(http.sent.back(),
              "GET https://ledger.s3.us-east-1.amazonaws.com/"
              "?continuation-token=t%2F1&list-type=2&prefix=x%2F");
    http.add_response(200, page("a", "t"));
    http.add_response(200, page("a", "t"));
    EXPECT_FALSE(open().list("x/").has_value()) << "it would never end";
}

TEST_F(S3Test, errors_name_cause_and_remedy) {
    const auto output = [this](long status, const std::string& body, Pairs headers = {}) {
        http.add_response(status, body, std::move(headers));
        const auto got = open().get("a", 1000);
        EXPECT_FALSE(got.has_value());
        EXPECT_TRUE(pauses.empty());
        return got ? std::string() : got.error().text;
    };
    EXPECT_NE(output(404, error("NoSuchBucket")).find("has no bucket ledger"), std::string::npos);
    EXPECT_NE(
        output(403, error("RequestTimeTooSkewed"), {{"date", "Fri, 24 May 2013 01:00:00 GMT"}})
            .find("this machine's clock is wrong (server time: Fri, 24 May"),
        std::string::npos);
    EXPECT_NE(output(403, error("AccessDenied")).find("s3:ListBucket"), std::string::npos);
    EXPECT_NE(output(403, error("SignatureDoesNotMatch")).find("credentials: why"),
              std::string::npos);
    EXPECT_NE(output(301, "", {{"x-amz-bucket-region", "eu-west-1"}}).find("--region eu-west-1"),
              std::string::npos);
    EXPECT_NE(output(400, error("AuthorizationHeaderMalformed", "<Region>eu-west-1</Region>"))
                  .find("--region eu-west-1"),
              std::string::npos);
}

}  // namespace
}  // namespace otento::aws
