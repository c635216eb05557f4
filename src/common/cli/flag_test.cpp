#include <common/cli/flag.hpp>

#include <gtest/gtest.h>

namespace otento::cli {
namespace {

using enum ValueKind;

constexpr Command ITSELF{};
constexpr Command COPY{.name = "copy"};
constexpr Command MAKE{.name = "make", .takes_program_flags = false};

TEST(Flag, a_row_stores_the_value_and_knows_the_default) {
    uint16_t port_number = 8545;
    std::optional<uint64_t> last;
    const Flag flags[] = {{{"port"}, {port, port_number}}, {{"last"}, {number, last}}};
    EXPECT_EQ(flags[0].value.initial, "8545");
    EXPECT_EQ(flags[1].value.initial, "");
    EXPECT_FALSE(flags[0].value.store("1"));
    EXPECT_FALSE(flags[1].value.store("0x10"));
    EXPECT_EQ(port_number, 1);
    EXPECT_EQ(last, 16u);
    EXPECT_EQ(flags[0].value.store("65536"), "must be a number from 0 to 65535");
}

TEST(Flag, times_and_sizes_come_in_the_unit_of_their_kind) {
    uint32_t pause_ms = 0;
    uint64_t cache_mb = 0;
    uint32_t delay_s = 0;
    const Value pause(milliseconds, pause_ms);
    const Value cache(megabytes, cache_mb);
    const Value delay(seconds, delay_s);
    EXPECT_FALSE(pause.store("1m30s"));
    EXPECT_FALSE(cache.store("2gb"));
    EXPECT_FALSE(delay.store("1h"));
    EXPECT_EQ(pause_ms, 90'000u);
    EXPECT_EQ(cache_mb, 2048u);
    EXPECT_EQ(delay_s, 3600u);
    EXPECT_FALSE(pause.store("75"));
    EXPECT_EQ(pause_ms, 75u);
    EXPECT_EQ(pause.store("fast"), "must be a number of milliseconds, or a duration such as 5s");
    EXPECT_EQ(cache.store("512k"), "must be a number of megabytes, or a size such as 2GB");
    EXPECT_EQ(pause.store("4294967296"), "must be a number from 0 to 4294967295");
}

TEST(Flag, a_rejected_value_gets_the_rows_error_message) {
    uint32_t jobs = 1;
    const Value value(number, jobs, [](uint32_t n) { return n >= 1; }, "must be 1 or more");
    EXPECT_EQ(value.store("0"), "must be 1 or more");
    EXPECT_EQ(value.store("x"), "must be a number from 0 to 4294967295");
    EXPECT_FALSE(value.store("4"));
}

TEST(Flag, a_repeated_flag_appends_to_its_list) {
    std::vector<std::string> members;
    std::vector<std::string> files;
    const Value join = each(words, members);
    const Value file = each(path, files);
    EXPECT_TRUE(join.adds);
    EXPECT_FALSE(join.store("a,b"));
    EXPECT_FALSE(join.store("c"));
    EXPECT_FALSE(file.store("a,b.json"));
    EXPECT_EQ(members, (std::vector<std::string>{"a", "b", "c"}));
    EXPECT_EQ(files, std::vector<std::string>{"a,b.json"}) << "a comma in a name is a comma";
}

TEST(Flag, lookup_prefers_the_flag_of_the_current_command) {
    const std::vector<Flag> flags{{.names = {"exec"}, .value = text},
                                  {.names = {"exec", "run"}, .value = script, .commands = {"copy"}},
                                  {.names = {"Node.Port", "port"}, .value = port}};
    EXPECT_EQ(find_flag(flags, "exec", ITSELF), &flags[0]);
    EXPECT_EQ(find_flag(flags, "eXEC", COPY), &flags[1]);
    EXPECT_EQ(find_flag(flags, "run", ITSELF), &flags[1]) << "another's is better than none";
    EXPECT_EQ(find_flag(flags, "none", ITSELF), nullptr);
    EXPECT_EQ(find_flag(flags, "node.port", ITSELF), nullptr) << "a key is no flag";
    EXPECT_EQ(find_flag(flags, "Port", ITSELF), nullptr) << "nor is a flag a key";
    EXPECT_EQ(find_flag(flags, "Node.Port", ITSELF), &flags[2]);
    EXPECT_FALSE(belongs_to(flags[0], MAKE));
    EXPECT_FALSE(belongs_to(flags[1], ITSELF));
}

TEST(Flag, the_nearest_name_is_one_that_the_command_knows) {
    const std::vector<Flag> flags{{.names = {"raftport"}, .value = port},
                                  {.names = {"rules"}, .value = word, .commands = {"copy"}}};
    EXPECT_EQ(nearest_flag(flags, "raftprot", ITSELF), "raftport");
    EXPECT_EQ(nearest_flag(flags, "rulez", COPY), "rules");
    EXPECT_EQ(nearest_flag(flags, "rulez", ITSELF), "");
    EXPECT_EQ(nearest_flag(flags, std::string(100'000, 'r'), ITSELF), "");
}

}  // namespace
}  // namespace otento::cli
