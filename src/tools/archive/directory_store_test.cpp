#include <tools/archive/error_codes.hpp>
#include <tools/archive/object_store.hpp>

#include <gtest/gtest.h>

#include <unistd.h>
#include <filesystem>
#include <fstream>

namespace otento::archive {
namespace {

class DirectoryStoreTest : public ::testing::Test {
  protected:
    ~DirectoryStoreTest() override { std::filesystem::remove_all(folder); }

    const std::string folder =
        ::testing::TempDir() + "otento_archive_" + std::to_string(::getpid());
    const std::unique_ptr<ObjectStore> store = make_directory_store(folder);
};

TEST_F(DirectoryStoreTest, creates_replaces_and_removes_files) {
    EXPECT_EQ(*store->read("a.json"), std::nullopt);
    EXPECT_TRUE(store->list("blocks")->empty());
    EXPECT_FALSE(std::filesystem::exists(folder)) << "reading must not create the directory";
    EXPECT_TRUE(*store->create("a.json", bytes_of("one")));
    EXPECT_FALSE(*store->create("a.json", bytes_of("two")));
    EXPECT_EQ(as_text(**store->read("a.json")), "one");
    EXPECT_TRUE(store->replace("a.json", bytes_of("three")).has_value());
    EXPECT_EQ(as_text(**store->read("a.json")), "three");
    EXPECT_TRUE(store->remove("a.json").has_value());
    EXPECT_TRUE(store->remove("a.json").has_value());
    EXPECT_EQ(*store->read("a.json"), std::nullopt);
}

TEST_F(DirectoryStoreTest, lists_by_name_and_skips_temporary_files) {
    ASSERT_TRUE(store->create("blocks/b", bytes_of("22")).has_value());
    ASSERT_TRUE(store->create("blocks/a", bytes_of("1")).has_value());
    std::ofstream(folder + "/blocks/.unfinished-x") << "half";
    const auto files = *store->list("blocks");
    ASSERT_EQ(files.size(), 2);
    EXPECT_EQ(files[0].name, "blocks/a");
    EXPECT_EQ(files[1].name, "blocks/b");
    EXPECT_EQ(files[1].bytes, 2);
}

TEST(OpenObjectStore, accepts_only_directories_and_s3_locations) {
    EXPECT_TRUE(open_object_store("some/folder", {}).has_value());
    EXPECT_TRUE(open_object_store("s3://bucket/a/b/", {.region = "eu-west-1"}).has_value());
    for (const char* name : {"", "http://x", "s3://", "s3://B/x", "s3:///x"}) {
        EXPECT_FALSE(open_object_store(name, {.region = "eu-west-1"}).has_value()) << name;
    }
    EXPECT_EQ(open_object_store("s3://bucket", {.endpoint = "host:9000"}).error().code,
              ARCHIVE_LOCATION_INVALID);
}

}  // namespace
}  // namespace otento::archive
