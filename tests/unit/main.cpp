// Runs what a test program has. Whoever skips a case says so: that is neither a pass nor a failure.
#include <gtest/gtest.h>

#include <cstdio>
#include <filesystem>
#include <string>
#include <string_view>

namespace {

/// Returns the module of a test, whose file is below src/GROUP/MODULE or apps/MODULE.
std::string module_of(const testing::TestInfo& test) {
    std::filesystem::path folder = std::filesystem::path(test.file()).parent_path();
    while (folder.has_relative_path() && folder.parent_path().filename() != "apps" &&
           folder.parent_path().parent_path().filename() != "src") {
        folder = folder.parent_path();
    }
    return folder.filename();
}

/// Prints MODULE.SUITE for each suite. Fails if two modules use the same name for a suite.
int list_suites() {
    const testing::UnitTest& all = *testing::UnitTest::GetInstance();
    for (int i = 0; i < all.total_test_suite_count(); ++i) {
        const testing::TestSuite& suite = *all.GetTestSuite(i);
        const std::string module = module_of(*suite.GetTestInfo(0));
        const std::string last = module_of(*suite.GetTestInfo(suite.total_test_count() - 1));
        if (module != last) {
            std::fprintf(stderr, "the modules %s and %s both have a suite %s: rename one\n",
                         module.c_str(), last.c_str(), suite.name());
            return 1;
        }
        std::printf("%s.%s\n", module.c_str(), suite.name());
    }
    return 0;
}

}  // namespace

int main(int count, char** words) {
    constexpr int SKIPPED = 77;
    testing::InitGoogleTest(&count, words);
    if (count == 2 && std::string_view(words[1]) == "--list-suites") {
        return list_suites();
    }
    if (RUN_ALL_TESTS() != 0) {
        return 1;
    }
    const int skipped = testing::UnitTest::GetInstance()->skipped_test_count();
    if (skipped != 0) {
        std::printf("%d cases were skipped, the others pass\n", skipped);
        return SKIPPED;
    }
    return 0;
}
