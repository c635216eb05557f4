#include <server/commands/archive_reader.hpp>

#include <gtest/gtest.h>

namespace otento::commands {
namespace {

TEST(ArchiveReader, the_head_is_the_number_on_the_last_line) {
    EXPECT_EQ(parse_archive_head({.code = 0, .text = "a log line\n42\n"}).value(), 42U);
    EXPECT_EQ(parse_archive_head({.code = 0, .text = "12:00 empty\n"}).value(), std::nullopt);
    EXPECT_EQ(parse_archive_head({.code = 1, .text = "7\nerror: denied\n"}).error(), "denied");
}

TEST(ArchiveReader, the_generation_is_read_from_json) {
    const auto read =
        parse_archived_generation({.code = 0, .text = R"({"generation":2,"members":["ab"]})"});
    ASSERT_TRUE(read);
    EXPECT_EQ(read->generation, 2U);
    EXPECT_EQ(read->members, std::vector<std::string>{"ab"});
    EXPECT_FALSE(parse_archived_generation({.code = 0, .text = "no JSON"}));
}

TEST(ArchiveReader, a_node_without_an_archive_has_no_readers) {
    EXPECT_FALSE(archive_head({}));
    EXPECT_FALSE(archived_generation({}));
}

}  // namespace
}  // namespace otento::commands
