// Tests the contents of the log file. The logger is global to the process, so each test adds its
// own file to it.
#include <common/base/logger.hpp>

#include <gtest/gtest.h>

#include <unistd.h>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <fstream>
#include <string>
#include <vector>

namespace otento::logger {
namespace {

class LogFile {
  public:
    LogFile() {
        char name[] = "/tmp/otento-log-XXXXXX";
        const int file = ::mkstemp(name);
        EXPECT_GE(file, 0);
        ::close(file);
        path_ = name;
        EXPECT_TRUE(add_file(path_));
    }
    LogFile(const LogFile&) = delete;
    LogFile& operator=(const LogFile&) = delete;
    ~LogFile() { std::remove(path_.c_str()); }

    [[nodiscard]] std::vector<std::string> lines() const {
        flush();
        std::ifstream in(path_);
        std::vector<std::string> out;
        for (std::string line; std::getline(in, line);) {
            out.push_back(line);
        }
        return out;
    }

  private:
    std::string path_;
};

std::string utc_now() {
    // std::time() is avoided because it can lag behind the logger's clock.
    const std::time_t now = std::chrono::system_clock::to_time_t(std::chrono::system_clock::now());
    std::tm parts{};
    ::gmtime_r(&now, &parts);
    char text[32];
    const size_t size = std::strftime(text, sizeof(text), "%Y-%m-%dT%H:%M:%S", &parts);
    return {text, size};
}

TEST(Logger, file_has_utc_wherever_the_machine_is) {
    ::setenv("TZ", "XYZ-9", 1);  // A time zone nine hours ahead of UTC.
    ::tzset();
    const LogFile file;
    const std::string before = utc_now();
    info("test", "here");
    const std::string after = utc_now();
    const auto lines = file.lines();
    ASSERT_EQ(lines.size(), 1u);
    const std::string stamp = lines[0].substr(0, before.size());
    EXPECT_GE(stamp, before);
    EXPECT_LE(stamp, after);
    EXPECT_TRUE(lines[0].ends_with("Z info [test] here")) << lines[0];
}

TEST(Logger, untrusted_text_cannot_add_lines_or_control_characters) {
    const LogFile file;
    warn("test", "member at {} is gone",
         "n3\x1b[31m\r\n2026-12-18T00:00:00.000Z error [ledger] forged");
    const auto lines = file.lines();
    ASSERT_EQ(lines.size(), 1u);
    EXPECT_TRUE(
        lines[0].ends_with("member at n3\\x1b[31m\\r\\n2026-12-18T00:00:00.000Z error "
                           "[ledger] forged is gone"))
        << lines[0];
}

TEST(Logger, a_file_that_cannot_be_opened_is_reported) {
    EXPECT_FALSE(add_file("/proc/none/x.log"));
}

}  // namespace
}  // namespace otento::logger
