#include <fleet/cloud/control.hpp>

#include <gtest/gtest.h>

namespace otento::cloud {
namespace {

TEST(Control, documents_survive_a_round_trip) {
    const TaskReport report{1, Phase::no_leader, 2, true, 3, 4, 5, 6, "\"why\"\n", "id", "problem"};
    EXPECT_EQ(*read_report(to_json(report)), report);
    for (const char* survivor : {"", "task"}) {
        const OperatorRequest request{"id", survivor, {7, "0xab", 8, 9}};
        EXPECT_EQ(*read_request(to_json(request)), request);
    }
}

TEST(Control, rejects_documents_that_it_does_not_understand) {
    for (const char* text : {"", "[]", "{}", R"({"id":"1","action":"erase","phase":"new"})",
                             R"({"id":"1","action":"recover"})"}) {
        EXPECT_FALSE(read_request(text).has_value()) << text;
        EXPECT_FALSE(read_report(text).has_value()) << text;
    }
}

TEST(Control, tells_an_absent_archive_from_an_unreadable_one) {
    EXPECT_EQ(*read_archive_head(R"({"number":null,"hash":null,"generation":0})"), std::nullopt);
    EXPECT_EQ(*read_archive_head("warning\n"
                                 R"({"number":0,"hash":"0x1","chainId":5})"
                                 "\n"),
              (ArchiveHead{.hash = "0x1", .chain_id = 5}));
    EXPECT_FALSE(read_archive_head("").has_value());
}

TEST(Control, splits_s3_locations) {
    EXPECT_EQ(read_s3_location("s3://b/a/c").value_or(S3Location{}).key, "a/c");
    for (const char* url : {"", "s3://b", "s3://b/", "s3:///k", "/b/k"}) {
        EXPECT_FALSE(read_s3_location(url).has_value()) << url;
    }
}

}  // namespace
}  // namespace otento::cloud
