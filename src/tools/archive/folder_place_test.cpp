#include <tools/archive/place.hpp>

#include <gtest/gtest.h>

#include <unistd.h>
#include <filesystem>
#include <fstream>

namespace otento::archive {
namespace {

class FolderPlaceTest : public ::testing::Test {
  protected:
    ~FolderPlaceTest() override { std::filesystem::remove_all(folder); }

    const std::string folder =
        ::testing::TempDir() + "otento_archive_" + std::to_string(::getpid());
    const std::unique_ptr<Place> place = make_folder_place(folder);
};

TEST_F(FolderPlaceTest, keeps_whole_files) {
    EXPECT_EQ(*place->read("a.json"), std::nullopt);
    EXPECT_TRUE(place->list("blocks")->empty());
    EXPECT_FALSE(std::filesystem::exists(folder)) << "who only reads leaves nothing";
    EXPECT_TRUE(*place->create("a.json", bytes_of("one")));
    EXPECT_FALSE(*place->create("a.json", bytes_of("two")));
    EXPECT_EQ(as_text(**place->read("a.json")), "one");
    EXPECT_TRUE(place->replace("a.json", bytes_of("three")).has_value());
    EXPECT_EQ(as_text(**place->read("a.json")), "three");
    EXPECT_TRUE(place->remove("a.json").has_value());
    EXPECT_TRUE(place->remove("a.json").has_value());
    EXPECT_EQ(*place->read("a.json"), std::nullopt);
}

TEST_F(FolderPlaceTest, lists_by_name_and_passes_over_what_a_crash_has_left) {
    ASSERT_TRUE(place->create("blocks/b", bytes_of("22")).has_value());
    ASSERT_TRUE(place->create("blocks/a", bytes_of("1")).has_value());
    std::ofstream(folder + "/blocks/.unfinished-x") << "half";
    const auto files = *place->list("blocks");
    ASSERT_EQ(files.size(), 2);
    EXPECT_EQ(files[0].name, "blocks/a");
    EXPECT_EQ(files[1].name, "blocks/b");
    EXPECT_EQ(files[1].bytes, 2);
}

TEST(OpenPlace, says_what_a_place_is) {
    EXPECT_TRUE(open_place("some/folder", {}).has_value());
    EXPECT_TRUE(open_place("s3://bucket/a/b/", {.region = "eu-west-1"}).has_value());
    for (const char* name : {"", "http://x", "s3://", "s3://B/x", "s3:///x"}) {
        EXPECT_FALSE(open_place(name, {.region = "eu-west-1"}).has_value()) << name;
    }
    EXPECT_FALSE(open_place("s3://bucket", {.endpoint = "host:9000"}).has_value());
}

}  // namespace
}  // namespace otento::archive
